package kvstore.net;

/**
 * Helpers for callbacks on futures.
 *
 * @deprecated An implementation detail, kept as an alias for existing programs. Use
 *     {@link java.util.concurrent.CompletableFuture} directly.
 */
@Deprecated
public final class Callbacks extends kvstore.net.link.Callbacks {
    private Callbacks() {}
}
