package kvstore.cli.command;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.WrongEngineException;
import kvstore.cli.observe.ObservedEngine;
import kvstore.cli.store.RequiredEngine;
import kvstore.cli.store.ScanIsolation;
import kvstore.cli.store.StoreLocation;
import kvstore.cli.terminal.Environment;
import kvstore.cli.terminal.Escaping;
import kvstore.cli.terminal.Output;
import kvstore.cli.terminal.RootAccess;
import kvstore.cli.terminal.StoreFiles;
import kvstore.directory.ClockMarks;
import kvstore.directory.DataDirectory;
import kvstore.io.Closing;
import kvstore.net.ClusterStore;
import kvstore.net.link.OneShard;
import kvstore.replication.Role;
import kvstore.replication.Standbys;
import org.jspecify.annotations.Nullable;

/** The context of one command: its standard streams, its flags, and access to the store that the flags select. */
public final class CommandContext {
    /** Number of directory levels, from a store upwards, that are checked for a node's marker file. */
    private static final int LEVELS_OF_A_NODE = 4;

    private final Environment environment;
    private final StoreFlags flags;
    private final Output out;
    private @Nullable StorageEngine engine;

    public CommandContext(Environment environment, StoreFlags flags) {
        this.environment = environment;
        this.flags = flags;
        this.out = Output.standard(environment);
    }

    public Environment environment() {
        return environment;
    }

    public StoreFlags flags() {
        return flags;
    }

    /** Returns the stream for data output, which is flushed after the command. */
    public Output out() {
        return out;
    }

    /** Prints a success message to standard output, in the style that the flags select. */
    public void printDone(String text) throws IOException {
        out.println(flags.style().done(text));
    }

    /** Prints a diagnostic message to standard error. */
    public void note(String text) {
        environment.err().println(Escaping.visible(text));
    }

    /** Prints a confirmation to standard error if that is a terminal. Scripts use the exit status instead. */
    public void noteDone(String text) {
        if (environment.terminals().err()) {
            environment.err().println(Escaping.visibleLines(text));
        }
    }

    /**
     * Opens the store, or connects to its server. Creates a store if the directory is missing or empty.
     *
     * @throws IOException if the directory contains other files and {@code --create} was not given
     * @throws IllegalArgumentException if it holds only one shard
     */
    public KeyValueStore open() throws IOException {
        return requireWhole(openStoreOrShard());
    }

    /** Like {@link #open}, but accepts the directory of one sharded server. */
    public KeyValueStore openStoreOrShard() throws IOException {
        Optional<String> server = flags.server();
        if (server.isPresent()) {
            return RemoteStores.open(server.get(), flags.login(), flags.sharded, this::note);
        }
        Standbys.requireLeader(flags.directoryPath(), flags.storeOptions().disk());
        return openHere();
    }

    /** A learner's engine is not read, because its get may be unfinished. */
    private KeyValueStore requireWhole(KeyValueStore store) throws IOException {
        try {
            if (flags.server().isEmpty()
                    && !flags.mine
                    && ObservedEngine.unobserved(store).get(OneShard.LIST.toByteArray()) != null) {
                throw new IllegalArgumentException(flags.directoryPath() + " holds only one shard; serve it, and use"
                        + " --sharded --connect with all servers, or add --per-server to scan, count or export it");
            }
            return store;
        } catch (IOException | RuntimeException e) {
            Closing.after(e, store);
            throw e;
        }
    }

    /** Opens the store in the local directory, even if it is a standby. */
    public KeyValueStore openHere() throws IOException {
        Path directory = flags.directoryPath();
        RootAccess.checkData(directory); // a script opens its store long after the command has started
        requireNoNode(directory);
        if (place() == StoreLocation.TAKEN && !flags.create) {
            throw new IOException(directory + " holds files, but no store; give --data a store,"
                    + " or a directory that is new or empty; --create creates one there anyway");
        }
        flags.tuning.requireSettingsOf(engine());
        KeyValueStore store = observedEngine().open(directory, flags.storeOptions());
        try {
            RootAccess.checkData(directory); // from now on, the store itself notices if its directory is replaced
        } catch (IOException e) {
            Closing.after(e, store);
            throw e;
        }
        return reportTornTail(store, "truncated");
    }

    /** A learner's engine may write anywhere during recovery, so it opens its store normally, without compaction. */
    private KeyValueStore openReadOnly() throws IOException {
        Path directory = flags.directoryPath();
        StoreOptions options = flags.storeOptions();
        if (flags.mine) {
            return reportTornTail(observedEngine().open(directory, options.withoutCompaction()), "truncated");
        }
        StoreOptions reading = Files.isWritable(directory) ? ClockMarks.leftIn(directory, options) : options;
        return reportTornTail(observedEngine().openReadOnly(directory, reading), "ignored");
    }

    private StorageEngine observedEngine() throws IOException {
        return Engines.observed(engine(), _ -> {});
    }

    private KeyValueStore reportTornTail(KeyValueStore store, String treatment) {
        long cutOff = store.stats().value("torn_tail").orElse(0);
        if (cutOff > 0) {
            note("kv: the log ended in " + cutOff + " bytes of an incomplete record, which were " + treatment
                    + ": either a crash interrupted a write, or the last record was corrupt");
        }
        return store;
    }

    /** Rejects a cluster node's store: it also contains metadata, and must be changed only through the Raft log. */
    private void requireNoNode(Path directory) throws IOException {
        Path node = null;
        Path above = directory.toAbsolutePath().normalize();
        for (int level = 0; level < LEVELS_OF_A_NODE && above != null; level++) {
            node = StoreFiles.isNode(above, flags.storeOptions().disk()) ? above : node;
            above = above.getParent();
        }
        if (node != null) {
            throw new IOException(directory + " belongs to a cluster node; name the cluster with --connect, or, if a"
                    + " majority of its nodes is lost, see 'kv cluster recover --from " + node + "'");
        }
    }

    /**
     * Connects to a server or cluster, for operations that an embedded store does not support.
     *
     * @param what the operation, for the error message
     */
    public ClusterStore openCluster(String what) throws IOException {
        String address = flags.server()
                .orElseThrow(() -> new IllegalArgumentException(
                        what + " needs a server or a cluster; name it with --connect, as in --connect 127.0.0.1:7401"));
        return RemoteStores.openWithVersions(address, flags.login(), flags.sharded);
    }

    /**
     * Opens an existing store read-only, beside any other readers. A missing store is an error, because an empty result
     * would hide a mistyped path.
     */
    public KeyValueStore openToRead() throws IOException {
        return requireWhole(openStoreOrShardToRead());
    }

    /** Like {@link #openToRead}, but accepts the directory of one sharded server. */
    public KeyValueStore openStoreOrShardToRead() throws IOException {
        return openExisting("read", true);
    }

    /**
     * Opens an existing store or shard for maintenance.
     *
     * @param what the operation, for the error message, such as {@code flush}
     */
    public KeyValueStore openExisting(String what) throws IOException {
        return openExisting(what, false);
    }

    private KeyValueStore openExisting(String what, boolean readOnly) throws IOException {
        Optional<String> server = flags.server();
        if (server.isPresent()) {
            return RemoteStores.open(server.get(), flags.login(), flags.sharded, this::note);
        }
        requireExisting(what);
        checkRole();
        return readOnly ? openReadOnly() : openHere();
    }

    private void requireExisting(String what) throws IOException {
        requireNoNode(flags.directoryPath());
        flags.tuning.requireSettingsOf(engine()); // a mistyped option is reported before a missing store
        requireStore(what);
    }

    /** Rejects an unfinished copy. If the local store is not the primary, warns that its data may be stale. */
    private void checkRole() throws IOException {
        Path directory = flags.directoryPath();
        Optional<Role> role = Standbys.roleOf(directory, flags.storeOptions().disk());
        if (role.isEmpty() || role.get() == Role.LEADER) {
            return;
        }
        if (role.get() == Role.COPYING) {
            throw new IOException(directory + " is an unfinished copy, which lacks keys; resume it with 'kv follow'");
        }
        String what = role.get() == Role.REPLACED ? "was replaced by a standby" : "is a standby";
        note("kv: " + directory + " " + what + ": reads may be stale");
    }

    /**
     * Returns the engine that created the store. If there is no store yet, returns the engine for a new one.
     *
     * @throws IOException if the flags select an engine that cannot open the store
     */
    public StorageEngine engine() throws IOException {
        if (engine == null) {
            Path directory = flags.directoryPath();
            Optional<String> owner =
                    DataDirectory.engineOf(directory, flags.storeOptions().disk());
            StorageEngine chosen =
                    flags.mine ? flags.studentEngine().engine() : engineIn(directory, owner.flatMap(Engines::find));
            if (owner.isPresent() && !owner.get().equals(chosen.name())) {
                throw wrongEngine(directory, owner.get(), chosen);
            }
            flags.displacedEngine()
                    .ifPresent(name -> note("kv: the store of " + name + " is " + directory + ", not ./data"));
            engine = chosen;
        }
        return engine;
    }

    private IOException wrongEngine(Path directory, String owner, StorageEngine chosen) {
        String label = Engines.label(owner);
        if (Engines.isOwnDesign(owner)) {
            return new IOException(directory + " is a store of your own design; open it with --mine --engine " + owner
                    + " --data " + directory);
        }
        if (flags.mine && Engines.find(owner).filter(Engines::isSimple).isPresent()) {
            // The week's name alone would select the student's own design.
            return new IOException(directory + " is a store of the guided engine of " + label
                    + "; open it with --mine --engine " + Engines.MINE + label + " --data " + directory);
        }
        return new WrongEngineException(directory, label, Engines.label(chosen));
    }

    private StorageEngine engineIn(Path directory, Optional<StorageEngine> owner) {
        Optional<StorageEngine> required = flags.requiredEngine();
        if (owner.isEmpty()) {
            return flags.engineOfNewStore();
        }
        String name = required.orElse(owner.get()).name();
        if (name.equals(owner.get().name())) {
            return owner.get();
        }
        if (!RequiredEngine.accepts(name, owner.get().name())) {
            return required.orElseThrow();
        }
        note("kv: " + directory + " is a store of the engine " + owner.get().name()
                + ", and is opened with it; leave out --engine " + name);
        return owner.get();
    }

    /** Returns whether the store deletes ranges with range tombstones, as an embedded {@code leveled} store does. */
    public boolean hasRangeTombstones() throws IOException {
        return flags.server().isEmpty() && engine().name().equals("leveled");
    }

    /** Returns how a scan of the selected store is made to show one instant. */
    public ScanIsolation scanIsolation() {
        if (flags.server().isEmpty()) {
            return ScanIsolation.DIRECT;
        }
        return flags.sharded ? ScanIsolation.DOUBLE_COLLECT : ScanIsolation.SNAPSHOT;
    }

    /** Like {@link #openToRead}, but only for a local store, because a server does not report its steps. */
    public KeyValueStore openToExplain() throws IOException {
        requireStore("explain");
        return openStoreOrShardToRead();
    }

    /**
     * Like {@link #open}, but creates a store only with {@code --create}: success in a new one would hide a mistyped path.
     *
     * @param what the operation, for the error message, such as {@code delete}
     */
    public KeyValueStore openToChange(String what) throws IOException {
        if (flags.server().isEmpty() && !flags.create) {
            requireExisting(what);
        }
        return open();
    }

    /** Returns whether {@link #open} would create a store that the user has not asked for with {@code --create}. */
    public boolean lacksStore() throws IOException {
        if (flags.server().isPresent() || flags.create) {
            return false;
        }
        flags.tuning.requireSettingsOf(engine());
        return place() == StoreLocation.FREE;
    }

    /** Returns whether the store is in a directory that this process cannot write. */
    public boolean isWriteProtected() throws IOException {
        return flags.server().isEmpty() && place() == StoreLocation.STORE && !Files.isWritable(flags.directoryPath());
    }

    /**
     * Checks that the directory contains a store.
     *
     * @param what the operation, for the error message, such as {@code verify}
     */
    public void requireStore(String what) throws IOException {
        if (place() != StoreLocation.STORE) {
            throw StoreLocation.nothingTo(what, flags.directoryPath());
        }
    }

    private StoreLocation place() throws IOException {
        return StoreLocation.of(flags.directoryPath(), flags.storeOptions().disk());
    }

    /** Encodes a key argument as UTF-8; returns {@code null} if the argument is absent. */
    public static byte @Nullable [] keyOrNull(@Nullable String argument) {
        return argument == null ? null : bytes(argument);
    }

    /** Encodes a key or value argument as UTF-8. */
    public static byte[] bytes(String argument) {
        return argument.getBytes(StandardCharsets.UTF_8);
    }
}
