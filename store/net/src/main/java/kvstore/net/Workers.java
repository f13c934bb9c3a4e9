package kvstore.net;

/**
 * Thread pools for servers.
 *
 * @deprecated An implementation detail, kept as an alias for existing programs. Use
 *     {@link java.util.concurrent.Executors}.
 */
@Deprecated
public final class Workers extends kvstore.net.link.Workers {
    private Workers() {}
}
