/**
 * The {@code map} engine: an in-memory sorted map backed by a write-ahead log. {@link kvstore.map.MapEngine} opens a
 * {@link kvstore.map.MapStore}, which keeps its data in a {@link kvstore.map.VersionedMap}. {@link
 * kvstore.map.RewriteScheduler} compacts the log to bound its size.
 *
 * <p><b>Threads.</b> Reads are lock-free. Writes go through the {@link kvstore.wal.Committer}, so only one thread at a
 * time modifies the map.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.map;

import org.jspecify.annotations.NullMarked;
