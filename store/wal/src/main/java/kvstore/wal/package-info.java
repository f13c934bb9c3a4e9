/**
 * The write-ahead log, which makes writes durable. {@link kvstore.wal.LogFormat} defines the layout that {@link
 * kvstore.wal.LogWriter} writes and {@link kvstore.wal.LogReader} reads. {@link kvstore.wal.Committer} implements group
 * commit, so that concurrent writers share one write and one fsync. {@link kvstore.wal.FailureLatch} stops all writes
 * after the first failure. {@link kvstore.wal.LogInspector} dumps a log as text, and {@link kvstore.wal.LogFields}
 * labels every byte of it.
 *
 * <p><b>Threads.</b> The committer ensures that one thread at a time uses a log writer. Only the fsync may be called
 * concurrently from another thread.
 *
 * <p><b>Internal</b>, except for the types that {@code docs/program/api.md} lists.
 */
@NullMarked
package kvstore.wal;

import org.jspecify.annotations.NullMarked;
