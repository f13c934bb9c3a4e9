package kvstore.cluster.node;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import kvstore.CorruptionException;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.StoreOptions;
import kvstore.cluster.contacts.VoterSet;
import kvstore.cluster.members.NodeIdentity;
import kvstore.cluster.ratis.StoppedLog;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.state.StateDirectories;
import kvstore.cluster.state.StoreIntegrity;
import kvstore.cluster.v1.LogEntry;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.Placement;
import kvstore.cluster.v1.Progress;
import kvstore.consensus.LogPosition;
import kvstore.io.Disk;

/** Read-only access to the directory of a stopped node. */
public final class StoppedNode {
    private final Path directory;
    private final Disk disk;
    private final NodeIdentity identity;

    private StoppedNode(Path directory, Disk disk) throws IOException {
        this.directory = directory;
        this.disk = disk;
        this.identity = NodeIdentity.read(directory, disk);
    }

    /**
     * Opens the node in a directory.
     *
     * @throws IOException if there is no node, or if it is running
     */
    public static StoppedNode in(Path directory, Disk disk) throws IOException {
        if (!ClusterNode.isNode(directory, disk)) {
            throw new FileSystemException(directory.toString(), null, "there is no node of a cluster");
        }
        OptionalLong process = ClusterNode.processOf(directory, disk);
        if (process.isPresent()) {
            throw new IOException("the node in " + directory + " runs, in process " + process.getAsLong()
                    + "; stop it first, or back up the cluster that runs");
        }
        return new StoppedNode(directory, disk);
    }

    public String name() {
        return NodeName.of(identity.self().getId());
    }

    /** Returns the node's id. Unlike the name, it differs from that of a node that this one has replaced. */
    public String id() {
        return identity.self().getId();
    }

    public UUID cluster() {
        return identity.cluster();
    }

    /** Returns the ID of the cluster's first group, which every node replicates. */
    public String firstGroup() {
        return identity.group().toString();
    }

    /** Returns the names of all members, as last recorded by this node. */
    public List<String> members() throws IOException {
        return ClusterNode.membersOf(directory, disk).stream()
                .map(Member::getId)
                .map(NodeName::of)
                .sorted()
                .toList();
    }

    /** Returns the voters of one of this node's {@link #groups}, according to this node's log. */
    public VoterSet votersOf(String group) throws IOException {
        Optional<VoterSet> logged = log(group).voters();
        if (logged.isPresent()) {
            return logged.get();
        }
        NodeIdentity replica =
                group.equals(firstGroup()) ? identity : NodeIdentity.read(directory.resolve(group), disk);
        return new VoterSet(replica.firstMembers().stream().map(Member::getId).collect(Collectors.toSet()), Set.of());
    }

    /** Returns the IDs of the groups with a replica on this node. */
    public List<String> groups() throws IOException {
        List<String> groups = new ArrayList<>(List.of(firstGroup()));
        for (String name : disk.list(directory)) {
            if (!name.equals(firstGroup()) && ClusterNode.isNode(directory.resolve(name), disk)) {
                groups.add(name);
            }
        }
        return groups;
    }

    /** Returns the newest segment of a group's log. */
    public Optional<Path> newestLogOf(String group) throws IOException {
        return log(group).newestFile();
    }

    /** Returns whether a group's log ends at or before an entry; false if it is empty or corrupt. Opens no store. */
    public boolean logEndsBy(String group, long term, long index) throws IOException {
        return log(group)
                .end()
                .filter(end -> end.term() < term || (end.term() == term && end.index() <= index))
                .isPresent();
    }

    /** As {@link StoppedLog#forEachPosition}. Opens no store. */
    public void forEachPosition(String group, Consumer<LogPosition> consumer) throws IOException {
        log(group).forEachPosition(consumer);
    }

    /** Applies a range of a group's log, with both ends, to a store of any node that has the preceding entries. */
    public void replay(String group, long first, long last, GroupStore store, DivisionListener listener)
            throws IOException {
        LogPosition reached = log(group).readAfter(new LogPosition(0, first - 1), (term, index, bytes) -> {
            if (index <= last) {
                apply(term, index, bytes, store, listener);
            }
        });
        if (reached.index() < last) {
            throw new IOException("the log of " + name() + " can no longer be read after entry " + reached.index()
                    + "; copy its directory to another disk, and try again");
        }
    }

    private static void apply(long term, long index, ByteBuffer bytes, GroupStore store, DivisionListener listener)
            throws IOException {
        LogEntry entry = LogEntry.parseFrom(bytes);
        if (store.isDividedBy(entry)) {
            listener.dividing(store, entry.getPlacement());
        }
        store.apply(term, index, entry);
    }

    private StoppedLog log(String group) throws IOException {
        return StoppedLog.of(directory.resolve(group), UUID.fromString(group), disk);
    }

    private static LogPosition position(GroupStore store) {
        Progress progress = store.progress();
        return progress.getTerm() == 0 ? LogPosition.NONE : new LogPosition(progress.getTerm(), progress.getIndex());
    }

    /**
     * A group's store with the whole local log applied.
     *
     * @param flushed the position of the store before the log was applied
     * @param lastTerm the term of the last entry. Among a quorum of replicas, the one with the highest term, and then
     *     the highest index, has every acknowledged write
     * @param damage the corrupt file or directory, if the log could not be read to its end
     */
    public record Data(GroupStore store, LogPosition flushed, long lastTerm, long lastIndex, Optional<Path> damage)
            implements Closeable {
        @Override
        public void close() throws IOException {
            store.close();
        }
    }

    /** Notified just before a group splits keys off to new shards, while the store still has them. */
    @FunctionalInterface
    public interface DivisionListener {
        void dividing(GroupStore store, Placement next) throws IOException;
    }

    /**
     * Opens a group's store and replays its whole log.
     *
     * @param scratch a directory that does not exist yet; the caller deletes it after closing the store
     */
    public Data open(String group, Path scratch, StoreOptions options, DivisionListener listener) throws IOException {
        return replay(group, openFlushed(group, scratch, options), listener);
    }

    /** Like {@link #open}, but applies no log entries. */
    public GroupStore openFlushed(String group, Path scratch, StoreOptions options) throws IOException {
        return openStore(state(group), scratch, options);
    }

    /**
     * Like {@link #open}, but first reads the whole store.
     *
     * @throws CorruptionException if the store is corrupt; names the file in the node's directory
     */
    public Data openVerified(String group, Path scratch, StoreOptions options) throws IOException {
        return replay(group, openVerifiedStore(state(group), scratch, options), (store, next) -> {});
    }

    private Data replay(String group, GroupStore store, DivisionListener listener) throws IOException {
        try {
            StoppedLog log = log(group);
            LogPosition flushed = position(store);
            LogPosition last =
                    log.readAfter(flushed, (term, index, bytes) -> apply(term, index, bytes, store, listener));
            return new Data(store, flushed, last.term(), last.index(), log.damageAfter(last));
        } catch (IOException | RuntimeException | Error e) {
            try (store) {
                throw e;
            }
        }
    }

    /**
     * Opens the checkpoint from which a placement version's shards start. It exists only until their local replicas are
     * created.
     */
    public Optional<GroupStore> openDivided(long placement, Path scratch, StoreOptions options) throws IOException {
        Path divided = states(firstGroup()).divided(placement);
        return disk.isDirectory(divided) ? Optional.of(openVerifiedStore(divided, scratch, options)) : Optional.empty();
    }

    private StateDirectories states(String group) throws IOException {
        return new StateDirectories(directory.resolve(group).resolve("data"), disk);
    }

    private Path state(String group) throws IOException {
        return states(group).current();
    }

    private GroupStore openVerifiedStore(Path state, Path scratch, StoreOptions options) throws IOException {
        try {
            GroupStore store = openStore(state, scratch, options);
            try (Snapshot all = store.everything();
                    Cursor cursor = all.scan(KeyRange.all())) {
                while (cursor.next()) {
                    // Reading a block verifies its checksum.
                }
                StoreIntegrity.of(store).verifyTables(); // a scan reads no filter
                return store;
            } catch (IOException | RuntimeException | Error e) {
                try (store) {
                    throw e;
                }
            }
        } catch (CorruptionException e) {
            Path file =
                    disk.isDirectory(e.file()) ? state : state.resolve(e.file().getFileName());
            CorruptionException original =
                    new CorruptionException(file, e.offset(), e.expected(), e.found(), e.remedy());
            original.initCause(e);
            throw original;
        }
    }

    private GroupStore openStore(Path state, Path scratch, StoreOptions options) throws IOException {
        Map<String, Path> files = new LinkedHashMap<>();
        for (String name : disk.isDirectory(state) ? disk.list(state) : List.<String>of()) {
            files.put(name, state.resolve(name));
        }
        return GroupStore.open(files, scratch, options);
    }
}
