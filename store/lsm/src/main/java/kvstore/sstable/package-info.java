/**
 * Sorted string tables (SSTables) in format 1: immutable files that are written once, in key order.
 *
 * <p>{@link kvstore.sstable.SsTableWriter} writes a table, {@link kvstore.sstable.SsTable} reads it, and {@link
 * kvstore.sstable.SsTableVerifier} verifies it. {@link kvstore.sstable.SsTableInspector} dumps even a corrupt table as
 * text, and {@link kvstore.sstable.SsTableFields} labels every byte. The format is defined in {@link
 * kvstore.sstable.SsTableFormat} and explained with an example in {@code docs/formats/sstable.md}.
 *
 * <p><b>Threads.</b> An {@code SsTable} is immutable, and threads read it concurrently without blocking each other.
 * Writers and cursors are not thread-safe.
 *
 * <p><b>Errors.</b> Invalid data causes a {@link kvstore.CorruptionException} with the file and offset before any of
 * that data is returned. Any other {@link java.io.IOException} comes from the disk.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.sstable;

import org.jspecify.annotations.NullMarked;
