/**
 * The public networking API: {@link kvstore.net.KvClient} is the client, {@code KvServer} the server, and
 * {@link kvstore.net.StoreService} the server's backend. {@code ServedStore} implements that backend for a
 * local store.
 *
 * <p>The packages {@code link}, {@code client}, {@code server}, {@code store} and {@code watches} hold the
 * implementation. They are public only for the other modules of this project, and may change.
 *
 * <p><b>Internal</b>, except for the types that {@code docs/program/api.md} lists.
 */
@NullMarked
package kvstore.net;

import org.jspecify.annotations.NullMarked;
