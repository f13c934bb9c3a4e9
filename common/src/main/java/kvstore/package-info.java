/**
 * The API of the key-value store. All engines implement it.
 *
 * <p>Start with {@link kvstore.StorageEngine#named}, which finds an engine and opens a {@link kvstore.KeyValueStore};
 * read with {@link kvstore.Reader}, write with {@link kvstore.WriteBatch}, and do both atomically with {@link
 * kvstore.StoreTransaction}.
 *
 * <p><b>Errors.</b> Environmental failures, such as a full disk, a corrupt file or a locked directory, throw {@link
 * java.io.IOException}. Caller errors throw {@link IllegalArgumentException}, {@link IllegalStateException} (the store
 * is closed) or {@link NullPointerException} before anything is written.
 *
 * <p><b>Threads.</b> Stores and snapshots are thread-safe. Cursors, batches and transactions are not.
 */
@NullMarked
package kvstore;

import org.jspecify.annotations.NullMarked;
