package kvstore.cli.command;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import kvstore.Durability;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.cli.terminal.Environment;
import kvstore.cli.terminal.Escaping;
import kvstore.cli.terminal.HomePath;
import kvstore.cli.terminal.Style;
import kvstore.cli.terminal.Suggestion;
import kvstore.directory.DataDirectory;
import kvstore.io.Disk;
import kvstore.io.RealDisk;
import kvstore.net.Login;
import kvstore.net.link.Certificates;
import kvstore.net.link.ExpiryWarnings;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/**
 * The global options, accepted before or after the command name. A flag overrides its environment variable, which
 * overrides the default. Each option belongs to a {@link FlagGroup}.
 */
public final class StoreFlags {
    private static final String DATA = "./data";
    private static final String WEEK = "week[123]";
    private static final List<Durability> DURABILITIES = List.of(
            Durability.SYNC, Durability.INTERVAL, Durability.OS); // without a log, a command's writes would be lost

    @Option(
            names = {"-e", "--engine"},
            scope = ScopeType.INHERIT,
            paramLabel = "NAME",
            completionCandidates = EngineNames.class,
            description =
                    "Engine of a new store: ${COMPLETION-CANDIDATES}. Default leveled, or KV_ENGINE. An existing store "
                            + "is opened with its own engine, and refused if another one is given here. A week's engine takes"
                            + " settings, as in week3:filter=0.")
    void selectEngine(@Nullable String text) {
        List<String> parts = text == null ? List.of() : List.of(text.split(":", -1));
        engine = parts.isEmpty() ? null : parts.getFirst();
        engineSettings = parts.stream().skip(1).toList();
    }

    public @Nullable String engine;

    private List<String> engineSettings = List.of();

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
            converter = HomePath.class,
            description =
                    "Directory of the store. Default ./data, or KV_DATA. If ./data has another engine, -e week2 uses ./data-week2.")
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
            converter = HomePath.class,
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

    @Mixin
    public final TuningFlags tuning;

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
        this.tuning = new TuningFlags(environment);
    }

    /** The engine of a new store. */
    public StorageEngine engineOfNewStore() {
        return mine ? studentEngine().engine() : chosenEngine().orElseGet(() -> Engines.named("leveled"));
    }

    /** Returns the engine that {@code --engine} names. KV_ENGINE applies only to new stores. */
    public Optional<StorageEngine> requiredEngine() {
        return Optional.ofNullable(engine).map(Engines::named);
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
        return mine && data == null
                ? studentEngine().directory().toString()
                : HomePath.expand(environment.setting(
                        data,
                        "KV_DATA",
                        displacedEngine().map(name -> DATA + "-" + name).orElse(DATA)));
    }

    /**
     * Returns the engine that {@code --engine} names if its store is next to the default directory: a week's, if another
     * engine has taken that directory, or once had; a production engine's, if a week has, or once had. A student can thus go
     * from engine to engine without naming directories.
     */
    Optional<String> displacedEngine() {
        if (mine || data != null || environment.variable("KV_DATA") != null || engine == null) {
            return Optional.empty();
        }
        try {
            Disk disk = RealDisk.instance();
            Optional<String> owner = DataDirectory.engineOf(Path.of(DATA), disk).map(Engines::label);
            boolean exists = disk.exists(Path.of(DATA + "-" + engine));
            boolean isDisplaced = engine.matches(WEEK)
                    ? exists || !owner.orElse(engine).equals(engine)
                    : !engine.startsWith("week")
                            && owner.map(name -> name.matches(WEEK)).orElse(exists);
            return isDisplaced ? Optional.of(engine) : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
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
        return Optional.of(environment.setting(certs, "KV_CERTS", ""))
                .filter(path -> !path.isEmpty())
                .map(HomePath::expand)
                .map(Path::of);
    }

    /**
     * Returns the client's credentials. There is no password flag, because other local users can read command lines.
     */
    public Login login() throws IOException {
        Optional<Path> certificates = certificates();
        Login login = certificates.isPresent() ? Login.certificates(certificates.get()) : Login.NONE;
        String name = environment.setting(user, "KV_USER", "");
        String password = environment.setting(null, "KV_PASSWORD", "");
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
            ExpiryWarnings.ofAdminCertificate(certificates.get(), Instant.now()).ifPresent(warning -> {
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
        return storeOptions(selectsSimpleEngine());
    }

    /** Returns the options for a week's engine if {@code isSimple} is set, and otherwise for a production engine. */
    public StoreOptions storeOptions(boolean isSimple) {
        StoreOptions options = tuning.applyTo(StoreOptions.defaults().withDurability(durabilityOr("sync")), isSimple);
        for (String setting : engineSettings) {
            StorageEngine chosen = engineOfNewStore();
            if (!isSimple) { // nodes and clusters remember only options
                throw new IllegalArgumentException("--engine takes settings only for the weeks' engines; tune "
                        + chosen.name() + " with options such as --compression");
            }
            options = EngineSettings.with(options, chosen, setting);
        }
        return options;
    }

    /** Without {@code --engine}, the store's own engine decides which algorithms the tuning flags may name. */
    private boolean selectsSimpleEngine() {
        Optional<String> name = Optional.ofNullable(engine);
        if (!mine && engine == null && (tuning.compression != null || tuning.compaction != null)) {
            try {
                name = DataDirectory.engineOf(Path.of(directory()), RealDisk.instance());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return mine || name.flatMap(Engines::find).filter(Engines::isSimple).isPresent();
    }

    /** Returns the durability mode from the flag, the environment, or the given default. */
    public Durability durabilityOr(String fallback) {
        return durabilityNamed(environment.setting(durability, "KV_DURABILITY", fallback));
    }

    static Durability durabilityNamed(String name) {
        return DURABILITIES.stream()
                .filter(mode -> TuningFlags.lowerCase(mode).equals(name.toLowerCase(Locale.ROOT)))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no durability '" + name
                        + "', only sync, interval and os"
                        + Suggestion.phrase(name, List.of("sync", "interval", "os"))));
    }

    public Style style() {
        return Style.of(plain, environment.terminals());
    }

    /** For help and completion. */
    static final class EngineNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Engines.all().stream().map(Engines::label).iterator();
        }
    }

    /** For help and completion. */
    static final class DurabilityNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return DURABILITIES.stream()
                    .map(TuningFlags::lowerCase)
                    .collect(Collectors.toList())
                    .iterator();
        }
    }
}
