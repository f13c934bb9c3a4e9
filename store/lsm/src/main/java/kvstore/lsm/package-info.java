/**
 * The {@code lsm} engine: a write-ahead log, memtables and tables. {@link kvstore.lsm.LsmEngine} opens an {@link
 * kvstore.lsm.LsmStore}, which coordinates the other classes: {@link kvstore.lsm.LsmRecovery} recovers after a crash,
 * {@link kvstore.lsm.WritePath} handles writes, {@link kvstore.lsm.ReadView} serves reads, and {@link
 * kvstore.lsm.Flusher} flushes full memtables to tables.
 *
 * <p><b>Threads.</b> Reads are lock-free: they use an immutable view that is replaced atomically. One writer at a time,
 * the leader of the {@link kvstore.wal.Committer}, modifies the active memtable and creates new memtables. One
 * background thread flushes.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.lsm;

import org.jspecify.annotations.NullMarked;
