package kvstore.net.link;

import java.time.Duration;

/** Connect, handshake and keepalive timeouts. Request timeouts are set by the callers. */
public final class Timeouts {
    /** The connect timeout of clients and standbys. */
    public static final Duration CONNECT = Duration.ofSeconds(3);

    /** The connect timeout for calls to a node. Short, because other nodes can be tried. */
    public static final Duration CONNECT_TO_NODE = Duration.ofSeconds(1);

    /** The connect timeout of the Raft transport, which must fit within an election, and of port probes. */
    public static final Duration CONNECT_AT_ONCE = Duration.ofMillis(500);

    /** The timeout of a name's first lookup. Long enough for the system to try several DNS servers. */
    static final Duration DNS = Duration.ofSeconds(30);

    /** How long a lookup may delay a client or standby that knows an earlier address. */
    static final Duration DNS_FALLBACK = Duration.ofSeconds(1);

    /** The same between nodes, where it delays votes and heartbeats, and a wrong receiver rejects the request. */
    static final Duration DNS_FALLBACK_TO_NODE = Duration.ofMillis(20);

    /**
     * The read timeout in TLS handshakes between nodes. A process's first handshakes take a second on a busy machine.
     */
    static final Duration HANDSHAKE = Duration.ofSeconds(2);

    /** The idle time after which a gRPC client pings its server. The ping times out after half as long. */
    public static final Duration PING_SERVER = Duration.ofSeconds(10);

    /**
     * The idle time after which a gRPC server pings a client. If the ping times out after half as long, the client's
     * calls are closed.
     */
    public static final Duration PING_CLIENT = Duration.ofSeconds(20);

    /** The idle time before TCP keepalive starts, as in Redis. Three probes follow within the same period. */
    public static final Duration PING_REDIS_CLIENT = Duration.ofMinutes(5);

    private Timeouts() {}
}
