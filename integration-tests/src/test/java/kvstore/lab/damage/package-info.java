/**
 * Corruption testing of files at rest. {@link kvstore.lab.damage.SampleStores} builds small sample stores, and {@link
 * kvstore.lab.damage.Corruptions} corrupts copies of them: it flips every bit, truncates to every length, zeroes and
 * moves pages, and mixes up files. {@link kvstore.lab.damage.CorruptionLaboratory} opens each copy with the real engine and
 * assigns a {@link kvstore.lab.damage.CorruptionOutcome}.
 *
 * <p><b>Threads.</b> Not thread-safe.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.lab.damage;

import org.jspecify.annotations.NullMarked;
