package kvstore.net;

/**
 * Converts between exceptions and protocol failures.
 *
 * @deprecated An implementation detail, kept as an alias for existing programs. Use the builder and getters of
 *     {@link kvstore.net.v1.Failure}.
 */
@Deprecated
public final class Failures extends kvstore.net.link.Failures {
    private Failures() {}
}
