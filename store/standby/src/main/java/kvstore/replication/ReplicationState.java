package kvstore.replication;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kvstore.CorruptionException;
import kvstore.UnsupportedFormatException;
import kvstore.directory.CheckedText;
import kvstore.directory.DataDirectory;
import kvstore.io.Disk;

/**
 * The persistent replication role and lineage of a store, kept in the file {@code replication/STATE} in the store's
 * directory. The file is replaced atomically.
 *
 * <pre>
 * kvstore replication format 1
 * role standby
 * copy 5f0c2a9be1d84c37
 * offset 4996
 * whole-at 5300
 * leader 127.0.0.1:7401
 * store 9a1be33ce0f5d2aa
 * reign 41d09b7720aa6c1e epoch 1 after 0
 * crc32c 0x1A2B3C4D
 * </pre>
 *
 * @param copy the replica ID, by which the leader distinguishes its standbys
 * @param offset the leader's operation number minus the local engine's; during the initial copy, the leader's last
 *     operation when the copy started
 * @param wholeAt the operation from which the replica is consistent, meaning that it equals a past state of the leader
 * @param leader the last known address of another leader; empty if there was none, or once a predecessor is fenced
 */
record ReplicationState(Role role, long copy, long offset, long wholeAt, String leader, Lineage lineage) {
    static final int FORMAT_VERSION = 1;

    private static final String DIRECTORY = "replication";
    private static final String FILE = "STATE";
    private static final String FENCED_BY = "standby-";
    private static final int MAX_BYTES = 256 << 10;
    private static final Pattern TEXT =
            Pattern.compile("kvstore replication format ([0-9]{1,9})\n(.*)", Pattern.DOTALL);
    private static final Pattern LINES = Pattern.compile("""
            role (leader|copying|standby|replaced)
            copy ([0-9a-f]{16})
            offset (-?[0-9]{1,18})
            whole-at ([0-9]{1,18})
            leader ([!-~]{0,300})
            store ([0-9a-f]{16})
            ((?:reign [0-9a-f]{16} epoch [0-9]{1,9} after [0-9]{1,18}
            )+)""");
    private static final Pattern REIGN =
            Pattern.compile("reign ([0-9a-f]{16}) epoch ([0-9]{1,9}) after ([0-9]{1,18})\n");

    /** Returns the directory that holds a store's replication files. */
    static Path directoryIn(Path store) {
        return store.resolve(DIRECTORY);
    }

    /** Reads the state of the store in a directory. Returns empty if the store has never had or been a standby. */
    static Optional<ReplicationState> read(Path store, Disk disk) throws IOException {
        Path file = directoryIn(store).resolve(FILE);
        if (!disk.exists(file)) {
            return Optional.empty();
        }
        return Optional.of(decode(file, CheckedText.read(disk, file, MAX_BYTES)));
    }

    /** Atomically replaces the file: a crash leaves either the old or the new state. */
    void write(Path store, Disk disk) throws IOException {
        byte[] text = encode();
        disk.createDirectories(directoryIn(store));
        DataDirectory.publish(directoryIn(store), disk, FILE, file -> file.append(text, 0, text.length));
    }

    ReplicationState as(Role changed) {
        return new ReplicationState(changed, copy, offset, wholeAt, leader, lineage);
    }

    /** Returns the state of a leader that a standby has fenced. The standby has no address yet, so its ID is recorded. */
    ReplicationState fencedBy(long standby) {
        return as(Role.REPLACED).at(FENCED_BY + hex(standby));
    }

    boolean isFenced() {
        return role == Role.REPLACED && leader.startsWith(FENCED_BY) && !leader.contains(":");
    }

    boolean isFencedBy(long standby) {
        return equals(fencedBy(standby));
    }

    ReplicationState withCopy(long id) {
        return new ReplicationState(role, id, offset, wholeAt, leader, lineage);
    }

    ReplicationState with(Lineage changed) {
        return new ReplicationState(role, copy, offset, wholeAt, leader, changed);
    }

    ReplicationState at(String address) {
        return new ReplicationState(role, copy, offset, wholeAt, address, lineage);
    }

    byte[] encode() {
        StringBuilder text = new StringBuilder("kvstore replication format " + FORMAT_VERSION + "\n")
                .append("role " + role + "\n")
                .append("copy " + hex(copy) + "\n")
                .append("offset " + offset + "\n")
                .append("whole-at " + wholeAt + "\n")
                .append("leader " + leader + "\n")
                .append("store " + hex(lineage.store()) + "\n");
        lineage.timelines()
                .forEach(timeline -> text.append("reign " + hex(timeline.id()) + " epoch " + timeline.epoch()
                        + " after " + timeline.after() + "\n"));
        return CheckedText.encode(text.toString());
    }

    static ReplicationState decode(Path file, String text) throws IOException {
        Matcher whole = CheckedText.parts(file, text, TEXT, "a format version, lines and a checksum");
        int version = Integer.parseInt(whole.group(1));
        if (version > FORMAT_VERSION) {
            throw new UnsupportedFormatException(file, "replication format", version, FORMAT_VERSION);
        }
        Matcher lines = LINES.matcher(whole.group(2));
        if (!lines.matches()) {
            throw new CorruptionException(file, whole.start(2), "the lines of format " + FORMAT_VERSION, "others");
        }
        List<Lineage.Timeline> timelines = new ArrayList<>();
        Matcher timeline = REIGN.matcher(lines.group(7));
        while (timeline.find()) {
            timelines.add(new Lineage.Timeline(
                    number(timeline.group(1)), Integer.parseInt(timeline.group(2)), Long.parseLong(timeline.group(3))));
        }
        return new ReplicationState(
                Role.valueOf(lines.group(1).toUpperCase(Locale.ROOT)),
                number(lines.group(2)),
                Long.parseLong(lines.group(3)),
                Long.parseLong(lines.group(4)),
                lines.group(5),
                new Lineage(number(lines.group(6)), timelines));
    }

    private static String hex(long id) {
        return String.format(Locale.ROOT, "%016x", id);
    }

    private static long number(String hex) {
        return Long.parseUnsignedLong(hex, 16);
    }
}
