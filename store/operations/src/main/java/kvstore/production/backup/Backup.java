package kvstore.production.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.CorruptionException;
import kvstore.UnsupportedFormatException;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.state.Settings;
import kvstore.directory.CheckedText;
import kvstore.directory.FileNames;
import kvstore.io.Disk;
import kvstore.net.Slots;

/**
 * The manifest of a backup: its shards and their files. The text format is:
 *
 * <pre>
 * kvstore backup format 1
 * cluster 8f14e45f-…
 * software 0.8.0+at1797904804000                      the version, and when the backup started
 * group c9f0f895-… 0 16384 48120 7200000 n2-b81e07    id, first slot, number of slots, revision, clock, source node
 * file MANIFEST 213 9f86d081884c7d65…                 of this group: name, size, SHA-256
 * file sstable_7.db 4194304 60303ae22b998861…
 * group …
 * crc32c 0x1A2B3C4D                                   of all preceding lines
 * </pre>
 *
 * @param cluster the id of the cluster that was backed up
 * @param software the software version of the cluster's nodes, followed by attributes that older releases ignore
 * @param groups the shards, starting with the cluster's first Raft group
 * @param format 1, or with the etcd API 2 or 3, depending on its layout. The lines are the same; the number makes an
 *     older release refuse a backup that it would restore incorrectly
 * @param usedTls whether the cluster had certificates. It is stored as a suffix of the software version, because
 *     0.7.0 rejects unknown lines
 */
record Backup(UUID cluster, String software, List<Group> groups, int format, boolean usedTls) {
    private static final String TLS = "+tls";
    private static final int WITH_ETCD = 2;
    private static final int WITH_UPGRADED_ETCD = 3;
    private static final int FORMAT_VERSION = WITH_UPGRADED_ETCD;
    private static final int MAX_BYTES = 256 << 20;
    private static final Pattern FORMAT = Pattern.compile("kvstore backup format ([0-9]{1,9})\n.*", Pattern.DOTALL);
    private static final String UUID_FORM = "[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}";
    private static final String NUMBER = "([0-9]{1,18})";
    private static final Pattern FORM = Pattern.compile(
            "kvstore backup format ([123])\ncluster (" + UUID_FORM + ")\nsoftware (\\S*)\n(.*)", Pattern.DOTALL);
    private static final Pattern STARTED = Pattern.compile("\\+at([0-9]{1,15})");
    private static final Pattern GROUP =
            Pattern.compile("group (" + UUID_FORM + ") ([0-9]{1,5}) ([0-9]{1,5}) " + NUMBER + " " + NUMBER + " (\\S+)");
    private static final Pattern FILE = Pattern.compile("file ([A-Za-z0-9_.-]+) " + NUMBER + " ([0-9a-f]{64})");

    /**
     * The checkpoint of one shard.
     *
     * @param revision the shard's revision, plus that of the etcd API; it orders the backups of a cluster
     * @param clockMillis the shard's clock at the checkpoint
     * @param node the id of the source node
     */
    record Group(
            String id, int firstSlot, int slots, long revision, long clockMillis, String node, List<StoredFile> files) {
        /** Describes the store that these files contain. */
        static Group of(String id, GroupStore store, String node, List<StoredFile> files) {
            return new Group(
                    id,
                    store.slots().getFirstSlot(),
                    store.slots().getSlots(),
                    store.progress().getRevision() + store.extension().revision(),
                    store.progress().getClockMillis(),
                    node,
                    files);
        }
    }

    /**
     * A file of a shard's store.
     *
     * @param sha256 in hexadecimal; also the file's name in the backup target
     */
    record StoredFile(String name, long size, String sha256) {
        boolean isTable() {
            return FileNames.tableNumber(name).isPresent();
        }
    }

    Backup(UUID cluster, String software, List<Group> groups) {
        this(cluster, software, groups, 1, false);
    }

    /** Returns the format that a backup of a group needs. */
    static int formatFor(GroupStore group) {
        if (!group.extension().isActive()) {
            return 1;
        }
        return Settings.hasUpgradedExtension(group.settings()) ? WITH_UPGRADED_ETCD : WITH_ETCD;
    }

    /** Returns the attribute of {@link #software} that records when a backup started. */
    static String startedAt(Instant time) {
        return "+at" + time.toEpochMilli();
    }

    /** Returns when the backup started, if its manifest records that. */
    Optional<Instant> started() {
        Matcher millis = STARTED.matcher(software);
        return millis.find() ? Optional.of(Instant.ofEpochMilli(Long.parseLong(millis.group(1)))) : Optional.empty();
    }

    /** Returns the number of slots that no group covers. Only a recovery that has lost shards writes such a backup. */
    int missingSlots() {
        BitSet covered = new BitSet();
        groups.forEach(group -> covered.set(group.firstSlot(), group.firstSlot() + group.slots()));
        return Slots.COUNT - covered.get(0, Slots.COUNT).cardinality();
    }

    boolean isPartial() {
        return missingSlots() > 0;
    }

    boolean hasEtcd() {
        return format >= WITH_ETCD;
    }

    Stream<StoredFile> files() {
        return groups.stream().flatMap(group -> group.files().stream());
    }

    /** Returns whether any shard has a higher revision here than in another backup of the same cluster. */
    boolean isAheadOf(Backup other) {
        return groups.stream()
                .anyMatch(own -> other.groups.stream()
                        .anyMatch(theirs -> theirs.id().equals(own.id()) && theirs.revision() < own.revision()));
    }

    /** Returns the distinct files, keyed by SHA-256. */
    Map<String, StoredFile> distinctFiles() {
        return files().collect(Collectors.toMap(StoredFile::sha256, Function.identity(), (one, same) -> one));
    }

    /** Returns the total size of the distinct files. */
    long bytes() {
        return distinctFiles().values().stream().mapToLong(StoredFile::size).sum();
    }

    byte[] encode() {
        StringBuilder lines = new StringBuilder("kvstore backup format " + format + "\ncluster " + cluster
                + "\nsoftware " + software + (usedTls ? TLS : "") + "\n");
        for (Group group : groups) {
            lines.append("group ")
                    .append(group.id)
                    .append(' ')
                    .append(group.firstSlot)
                    .append(' ')
                    .append(group.slots)
                    .append(' ')
                    .append(group.revision)
                    .append(' ')
                    .append(group.clockMillis)
                    .append(' ')
                    .append(group.node)
                    .append('\n');
            for (StoredFile file : group.files) {
                lines.append("file ")
                        .append(file.name)
                        .append(' ')
                        .append(file.size)
                        .append(' ')
                        .append(file.sha256)
                        .append('\n');
            }
        }
        return CheckedText.encode(lines.toString());
    }

    /** @throws CorruptionException if the manifest is corrupt */
    static Backup read(Path path, Disk disk) throws IOException {
        String text = CheckedText.read(disk, path, MAX_BYTES);
        Matcher format = FORMAT.matcher(text);
        if (format.matches() && Integer.parseInt(format.group(1)) > FORMAT_VERSION) {
            throw new UnsupportedFormatException(
                    path, "backup format", Integer.parseInt(format.group(1)), FORMAT_VERSION);
        }
        Matcher parts = CheckedText.parts(path, text, FORM, "a backup manifest");
        String software = parts.group(3);
        boolean usedTls = software.endsWith(TLS);
        return new Backup(
                UUID.fromString(parts.group(2)),
                usedTls ? software.substring(0, software.length() - TLS.length()) : software,
                groups(path, parts.group(4)),
                Integer.parseInt(parts.group(1)),
                usedTls);
    }

    private static List<Group> groups(Path path, String lines) throws CorruptionException {
        List<Group> groups = new ArrayList<>();
        for (String line : lines.lines().toList()) {
            Matcher group = GROUP.matcher(line);
            Matcher file = FILE.matcher(line);
            if (group.matches()) {
                groups.add(new Group(
                        group.group(1),
                        Integer.parseInt(group.group(2)),
                        Integer.parseInt(group.group(3)),
                        Long.parseLong(group.group(4)),
                        Long.parseLong(group.group(5)),
                        group.group(6),
                        new ArrayList<>()));
            } else if (file.matches() && !groups.isEmpty()) {
                groups.getLast()
                        .files()
                        .add(new StoredFile(file.group(1), Long.parseLong(file.group(2)), file.group(3)));
            } else {
                throw new CorruptionException(path, 0, "a group or a file", line);
            }
        }
        return groups;
    }
}
