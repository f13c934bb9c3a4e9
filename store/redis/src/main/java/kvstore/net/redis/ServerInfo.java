package kvstore.net.redis;

import java.lang.management.ManagementFactory;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;

/** The server statistics and sessions that {@code INFO} and {@code CLIENT LIST} report. Thread-safe. */
final class ServerInfo {
    private final long startedNanos = System.nanoTime();
    private final NavigableMap<Long, Session> sessions = new ConcurrentSkipListMap<>();
    private final AtomicLong connections = new AtomicLong();
    private final AtomicLong commands = new AtomicLong();
    private final KeyCount keys;
    private volatile int port;

    ServerInfo(KeyCount keys) {
        this.keys = keys;
    }

    void listening(int onPort) {
        port = onPort;
    }

    /** Registers a new connection, and returns its session. */
    Session connected(String address, AuthState access) {
        Session session = new Session(connections.incrementAndGet(), address, access);
        sessions.put(session.id(), session);
        return session;
    }

    void disconnected(Session session) {
        sessions.remove(session.id());
    }

    /** Returns the sessions of all open connections, oldest first. */
    List<Session> sessions() {
        return List.copyOf(sessions.values());
    }

    void executed(int count) {
        commands.addAndGet(count);
    }

    /** @param sections lowercase section names; empty means all */
    String text(Set<String> sections) {
        StringBuilder text = new StringBuilder();
        all().forEach((section, fields) -> {
            if (sections.isEmpty()
                    || sections.contains(section.toLowerCase(java.util.Locale.ROOT))
                    || sections.contains("all")
                    || sections.contains("default")
                    || sections.contains("everything")) {
                text.append(text.length() == 0 ? "" : "\r\n")
                        .append("# ")
                        .append(section)
                        .append("\r\n");
                fields.forEach((name, value) ->
                        text.append(name).append(':').append(value).append("\r\n"));
            }
        });
        return text.toString();
    }

    private Map<String, Map<String, Object>> all() {
        Map<String, Map<String, Object>> sections = new LinkedHashMap<>();
        Map<String, Object> server = new LinkedHashMap<>();
        server.put("redis_version", ServerCommands.REDIS_VERSION);
        server.put("redis_mode", "standalone");
        server.put("os", System.getProperty("os.name"));
        server.put("arch_bits", Integer.getInteger("sun.arch.data.model", Long.SIZE));
        server.put("process_id", ProcessHandle.current().pid());
        server.put("tcp_port", port);
        server.put("uptime_in_seconds", (System.nanoTime() - startedNanos) / 1_000_000_000L);
        sections.put("Server", server);
        Map<String, Object> connected = new LinkedHashMap<>();
        connected.put("connected_clients", sessions.size());
        connected.put("blocked_clients", 0);
        sections.put("Clients", connected);
        sections.put(
                "Memory",
                Map.of(
                        "used_memory",
                        ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed()));
        Map<String, Object> persistence = new LinkedHashMap<>();
        persistence.put("loading", 0);
        persistence.put("rdb_bgsave_in_progress", 0);
        persistence.put("aof_rewrite_in_progress", 0);
        sections.put("Persistence", persistence);
        Map<String, Object> stats = new LinkedHashMap<>();
        stats.put("total_connections_received", connections.get());
        stats.put("total_commands_processed", commands.get());
        sections.put("Stats", stats);
        sections.put("Replication", Map.of("role", "master"));
        sections.put("Cluster", Map.of("cluster_enabled", 0)); // clients need no Redis Cluster protocol
        KeyCount.Keyspace count = keys.latest();
        String database = "keys=" + count.keys() + ",expires=" + count.expiring() + ",avg_ttl=" + count.meanTtlMillis();
        sections.put("Keyspace", count.keys() > 0 ? Map.of("db0", database) : Map.of());
        return sections;
    }
}
