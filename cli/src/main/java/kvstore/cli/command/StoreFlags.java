package kvstore.cli.command;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.CompactionStrategy;
import kvstore.Compression;
import kvstore.Durability;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.TableOptions;
import kvstore.cli.terminal.ByteSize;
import kvstore.cli.terminal.Environment;
import kvstore.cli.terminal.Escaping;
import kvstore.cli.terminal.Style;
import kvstore.cli.terminal.Suggestion;
import kvstore.net.Login;
import kvstore.net.link.Certificates;
import kvstore.production.node.SecurityWarnings;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/**
 * The global options, accepted before or after the command name. A flag overrides its environment variable, which
 * overrides the default.
 */
public final class StoreFlags {
    private static final List<Durability> DURABILITIES = List.of(
            Durability.SYNC, Durability.INTERVAL, Durability.OS); // without a log, a command's writes would be lost

    @Option(
            names = {"-e", "--engine"},
            scope = ScopeType.INHERIT,
            paramLabel = "NAME",
            completionCandidates = EngineNames.class,
            description =
                    "Engine of a new store: ${COMPLETION-CANDIDATES}. Default leveled, or KV_ENGINE. An existing store "
                            + "is opened with its own engine, and refused if another one is given here.")
    @Nullable
    String engine;

    @Option(
            names = "--mine",
            scope = ScopeType.INHERIT,
            description = "Run your code from 'kv learn'. Without --data, the store is in your working copy.")
    public boolean mine;

    private @Nullable StudentEngine studentEngine;

    @Option(
            names = {"-d", "--data"},
            scope = ScopeType.INHERIT,
            paramLabel = "DIR",
            description = "Directory of the store. Default ./data, or KV_DATA.")
    @Nullable
    public String data;

    @Option(
            names = "--connect",
            scope = ScopeType.INHERIT,
            paramLabel = "ADDRESS",
            description = "Connect to a server, such as 127.0.0.1:7401, instead of opening a directory. Separate"
                    + " several addresses of the same store with commas. Or set KV_CONNECT.")
    @Nullable
    public String connect;

    @Option(
            names = "--certs",
            scope = ScopeType.INHERIT,
            paramLabel = "DIR",
            description = "Use TLS, with a directory created by 'kv certs'. Clients can set KV_CERTS instead.")
    @Nullable
    public String certs;

    /** Accepts {@code --insecure} before the command's name; see {@code PlaintextGuard}. */
    @Option(names = "--insecure", hidden = true)
    public boolean insecure;

    private boolean hasWarnedOfExpiry;

    @Option(
            names = "--user",
            scope = ScopeType.INHERIT,
            paramLabel = "NAME",
            description = "With --certs: log in as this user, with the password in KV_PASSWORD. Or set KV_USER.")
    @Nullable
    String user;

    @Option(
            names = "--sharded",
            scope = ScopeType.INHERIT,
            description = "Treat the servers in --connect as shards: each stores a part of the keys.")
    boolean sharded;

    @Option(
            names = "--create",
            scope = ScopeType.INHERIT,
            description = "Create a store even if the directory has other files.")
    boolean create;

    @Option(
            names = "--durability",
            scope = ScopeType.INHERIT,
            paramLabel = "MODE",
            completionCandidates = DurabilityNames.class,
            description = "When writes are fsynced, and what they survive: sync (before the write returns;"
                    + " power loss), interval (power loss after 1 s) or os (a killed process only). Default"
                    + " sync, or KV_DURABILITY.")
    @Nullable
    String durability;

    @Option(
            names = "--memtable-size",
            scope = ScopeType.INHERIT,
            paramLabel = "SIZE",
            description = "Size at which a memtable is flushed to a table. Default 64MB, or KV_MEMTABLE_SIZE.")
    @Nullable
    public String memtableSize;

    @Option(
            names = "--cache-size",
            scope = ScopeType.INHERIT,
            paramLabel = "SIZE",
            description = "leveled: size of the block cache. Default 256MB, or KV_CACHE_SIZE.")
    @Nullable
    String cacheSize;

    @Option(
            names = "--compression",
            scope = ScopeType.INHERIT,
            paramLabel = "NAME",
            completionCandidates = CompressionNames.class,
            description = "leveled: compression of new tables: none, lz4 or zstd. Default lz4, or KV_COMPRESSION.")
    @Nullable
    public String compression;

    @Option(
            names = "--compaction",
            scope = ScopeType.INHERIT,
            paramLabel = "NAME",
            completionCandidates = CompactionNames.class,
            description = "leveled: compaction strategy: leveled or tiered. Default leveled, or KV_COMPACTION.")
    @Nullable
    public String compaction;

    @Option(names = "--plain", scope = ScopeType.INHERIT, description = "Print words instead of emoji.")
    boolean plain;

    @Option(
            names = {"-v", "--verbose"},
            scope = ScopeType.INHERIT,
            description = "Print stack traces with errors.")
    public boolean verbose;

    private final Environment environment;

    public StoreFlags(Environment environment) {
        this.environment = environment;
    }

    /** The engine of a new store. */
    public StorageEngine engineOfNewStore() {
        return chosenEngine().orElseGet(() -> Engines.named("leveled"));
    }

    /** Returns the engine that {@code --engine} names. KV_ENGINE applies only to new stores. */
    public Optional<StorageEngine> requiredEngine() {
        return Optional.ofNullable(engine).map(Engines::named);
    }

    /**
     * Validates the engine-specific flags. Environment variables are not checked, because they may be meant for other
     * engines.
     *
     * @throws IllegalArgumentException for an option that the engine would ignore
     */
    void requireSettingsOf(StorageEngine opened) {
        requireSetting(opened, "cache", cacheSize);
        requireSetting(opened, "compression", compression);
        requireSetting(opened, "compaction", compaction);
    }

    private static void requireSetting(StorageEngine engine, String name, @Nullable String given) {
        if (given != null) {
            EngineSettings.require(engine, name);
        }
    }

    /** Returns the engine selected by flag or environment variable. */
    public Optional<StorageEngine> chosenEngine() {
        return Optional.ofNullable(engine == null ? environment.variable("KV_ENGINE") : engine)
                .map(Engines::named);
    }

    /** Returns the engine of {@code --mine}. KV_ENGINE and KV_DATA do not apply, because they describe a real store. */
    StudentEngine studentEngine() {
        if (studentEngine == null) {
            studentEngine = StudentEngine.load(engine, environment);
        }
        return studentEngine;
    }

    /** The directory as it was given. */
    public String directory() {
        return mine && data == null ? studentEngine().directory().toString() : chosen(data, "KV_DATA", "./data");
    }

    /**
     * Returns the server address, if a server is used instead of a directory. Flags override the environment, so {@code
     * --data} overrides KV_CONNECT.
     */
    public Optional<String> server() {
        if (mine) {
            if (connect != null || sharded) {
                throw new IllegalArgumentException(
                        "--mine runs your engine locally; leave out --connect and --sharded");
            }
            return Optional.empty();
        }
        if (connect != null && data != null) {
            throw new IllegalArgumentException("--connect and --data name two stores; use only one");
        }
        if (sharded && connect == null && (data != null || environment.variable("KV_CONNECT") == null)) {
            throw new IllegalArgumentException(
                    "--sharded needs the servers that share the entries; name them with --connect");
        }
        return connect == null && data != null
                ? Optional.empty()
                : Optional.ofNullable(connect == null ? environment.variable("KV_CONNECT") : connect)
                        .map(DefaultPort::addedTo);
    }

    /** Returns the directory of the client's certificates, if any. */
    Optional<Path> certificates() {
        return Optional.of(chosen(certs, "KV_CERTS", ""))
                .filter(path -> !path.isEmpty())
                .map(Path::of);
    }

    /**
     * Returns the client's credentials. There is no password flag, because other local users can read command lines.
     */
    public Login login() throws IOException {
        Optional<Path> certificates = certificates();
        Login login = certificates.isPresent() ? Login.certificates(certificates.get()) : Login.NONE;
        String name = chosen(user, "KV_USER", "");
        String password = chosen(null, "KV_PASSWORD", "");
        if (name.isEmpty() != password.isEmpty()) {
            throw new IllegalArgumentException(
                    name.isEmpty()
                            ? "KV_PASSWORD is set, but no user; name one with --user or KV_USER"
                            : "the user " + name + " needs a password; set KV_PASSWORD");
        }
        warnOfExpiry(login);
        return name.isEmpty() ? login : login.withPassword(name, password.strip());
    }

    /** Prints a warning, at most once, if the login uses an admin certificate that expires soon. */
    public void warnOfExpiry(Login login) {
        Optional<Certificates> certificates = login.encryption().certificates();
        if (certificates.isPresent() && !hasWarnedOfExpiry) {
            SecurityWarnings.ofAdminCertificate(certificates.get(), Instant.now())
                    .ifPresent(warning -> {
                        environment.err().println("kv: " + Escaping.visible(warning));
                        hasWarnedOfExpiry = true;
                    });
        }
    }

    /**
     * Returns the store's directory.
     *
     * @throws IllegalArgumentException if a server was named, because its directory is remote or in use
     */
    public Path directoryPath() {
        server().ifPresent(address -> {
            throw new IllegalArgumentException("this needs the files of a store, and " + address
                    + " is a server; run it on the server's machine with --data DIR, when the server is stopped");
        });
        if (directory().isEmpty()) {
            throw new IllegalArgumentException("--data needs the name of a directory");
        }
        return Path.of(directory());
    }

    public StoreOptions storeOptions() {
        return StoreOptions.defaults()
                .withDurability(durabilityOr("sync"))
                .withMemtableBytes(memtableBytes())
                .withBlockCacheBytes(
                        cacheBytesOr(String.valueOf(StoreOptions.defaults().blockCacheBytes())))
                .withTables(TableOptions.DEFAULTS.withCompression(
                        compressionNamed(chosen(compression, "KV_COMPRESSION", "lz4"))))
                .withCompaction(compactionNamed(chosen(compaction, "KV_COMPACTION", "leveled")));
    }

    public static Compression compressionNamed(String name) {
        return named("compression", Compression.values(), name);
    }

    public static CompactionStrategy compactionNamed(String name) {
        return named("compaction", CompactionStrategy.values(), name);
    }

    private static <E extends Enum<E>> E named(String what, E[] values, String name) {
        List<String> names = Stream.of(values).map(StoreFlags::lowerCase).toList();
        int index = names.indexOf(name.toLowerCase(Locale.ROOT));
        if (index < 0) {
            throw new IllegalArgumentException("there is no " + what + " '" + name + "', only "
                    + String.join(", ", names) + Suggestion.phrase(name, names));
        }
        return values[index];
    }

    /** Returns the durability mode from the flag, the environment, or the given default. */
    public Durability durabilityOr(String fallback) {
        String name = chosen(durability, "KV_DURABILITY", fallback);
        return DURABILITIES.stream()
                .filter(mode -> lowerCase(mode).equals(name.toLowerCase(Locale.ROOT)))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no durability '" + name
                        + "', only sync, interval and os"
                        + Suggestion.phrase(name, List.of("sync", "interval", "os"))));
    }

    public long memtableBytes() {
        return memtableBytesOr(String.valueOf(StoreOptions.defaults().memtableBytes()));
    }

    /** Returns the memtable size from the flag, the environment, or the given default. */
    public long memtableBytesOr(String fallback) {
        return memtableBytes(chosen(memtableSize, "KV_MEMTABLE_SIZE", fallback));
    }

    /** Returns the block cache size from the flag, the environment, or the given default. */
    public long cacheBytesOr(String fallback) {
        return ByteSize.parse(chosen(cacheSize, "KV_CACHE_SIZE", fallback));
    }

    /** Parses and validates a memtable size. */
    public static long memtableBytes(String text) {
        long bytes = ByteSize.parse(text);
        if (bytes < StoreOptions.MIN_MEMTABLE_BYTES || bytes > StoreOptions.MAX_MEMTABLE_BYTES) {
            throw new IllegalArgumentException("a memtable has " + ByteSize.exact(StoreOptions.MIN_MEMTABLE_BYTES)
                    + " to " + ByteSize.exact(StoreOptions.MAX_MEMTABLE_BYTES) + ", not " + ByteSize.exact(bytes));
        }
        return bytes;
    }

    public Style style() {
        return Style.of(plain, environment.terminals());
    }

    private String chosen(@Nullable String flag, String variable, String fallback) {
        if (flag != null) {
            return flag;
        }
        String set = environment.variable(variable);
        return set == null ? fallback : set;
    }

    private static String lowerCase(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    /** For help and completion. */
    static final class CompressionNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Stream.of(Compression.values()).map(StoreFlags::lowerCase).iterator();
        }
    }

    /** For help and completion. */
    static final class CompactionNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Stream.of(CompactionStrategy.values())
                    .map(StoreFlags::lowerCase)
                    .iterator();
        }
    }

    /** For help and completion. */
    static final class EngineNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Engines.all().stream().map(StorageEngine::name).iterator();
        }
    }

    /** For help and completion. */
    static final class DurabilityNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return DURABILITIES.stream()
                    .map(StoreFlags::lowerCase)
                    .collect(Collectors.toList())
                    .iterator();
        }
    }
}
