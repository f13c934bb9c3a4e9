package kvstore.net;

/**
 * Converts key ranges to and from protocol messages.
 *
 * @deprecated An implementation detail, kept as an alias for existing programs. Use the builder and getters of
 *     {@link kvstore.net.v1.Range}.
 */
@Deprecated
public final class Ranges extends kvstore.net.link.Ranges {
    private Ranges() {}
}
