package kvstore.cluster.members;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import kvstore.CorruptionException;
import kvstore.UnsupportedFormatException;
import kvstore.cluster.state.ClusterFeature;
import kvstore.cluster.v1.Member;
import kvstore.codec.Crc32c;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.io.Disk;
import kvstore.io.ReadFile;

/**
 * The text file {@code NODE} in a node's directory, which identifies the node, its cluster and its group.
 *
 * <pre>
 * kvstore node format 1
 * cluster 8f14e45f-…                                   the same on all nodes
 * group c9f0f895-…                                     the Raft group whose data the directory holds
 * node n1-5f3a21 127.0.0.1:7401 127.0.0.1:7601         ID, address for clients and nodes, Raft address
 * member n1-5f3a21 127.0.0.1:7401 127.0.0.1:7601       an initial member; none if the node joined later
 * crc32c 0x1A2B3C4D                                    checksum of all preceding lines
 * </pre>
 *
 * @param firstMembers the initial members; the current ones are in the log
 * @param format 1, or the {@link ClusterFeature#nodeFormat} of the newest enabled feature. The lines are the same, but
 *     a release without that feature refuses to start
 */
public record NodeIdentity(UUID cluster, UUID group, Member self, List<Member> firstMembers, int format) {
    private static final String FILE = "NODE";

    /** The file that an interrupted {@link #write} may leave behind. */
    public static final String TEMPORARY_FILE = FileNames.temporary(FILE);

    private static final int FORMAT_VERSION = ClusterFeature.newest().nodeFormat();
    private static final String FIRST_LINE = "kvstore node format ";
    private static final int MAX_BYTES = 64 << 10;

    public NodeIdentity {
        firstMembers = List.copyOf(firstMembers);
    }

    /** Creates an identity in format 1, which all releases accept. */
    public NodeIdentity(UUID cluster, UUID group, Member self, List<Member> firstMembers) {
        this(cluster, group, self, firstMembers, 1);
    }

    /** Returns this identity in another format. */
    public NodeIdentity withFormat(int raised) {
        return new NodeIdentity(cluster, group, self, firstMembers, raised);
    }

    /** Whether a directory has the file. */
    public static boolean isIn(Path directory, Disk disk) throws IOException {
        return disk.exists(directory.resolve(FILE));
    }

    /** Returns this identity with new addresses. */
    public NodeIdentity at(String address, String logAddress) {
        Member moved =
                self.toBuilder().setAddress(address).setLogAddress(logAddress).build();
        List<Member> first = firstMembers.stream()
                .map(member -> member.getId().equals(self.getId()) ? moved : member)
                .toList();
        return new NodeIdentity(cluster, group, moved, first, format);
    }

    public void write(Path directory, Disk disk) throws IOException {
        BindAddress.requireReachable(self.getAddress());
        BindAddress.requireReachable(self.getLogAddress());
        byte[] text = encode();
        DataDirectory.publish(directory, disk, FILE, file -> file.append(text, 0, text.length));
    }

    /** Durably deletes the file, which marks the directory's data as abandoned. */
    public static void remove(Path directory, Disk disk) throws IOException {
        disk.delete(directory.resolve(FILE));
        disk.forceDirectory(directory);
    }

    private byte[] encode() {
        String lines = FIRST_LINE + format + "\ncluster " + cluster + "\ngroup " + group + "\nnode "
                + line(self)
                + firstMembers.stream().map(member -> "member " + line(member)).collect(Collectors.joining());
        return (lines + "crc32c " + checksum(lines) + "\n").getBytes(StandardCharsets.UTF_8);
    }

    private static String line(Member member) {
        return member.getId() + " " + member.getAddress() + " " + member.getLogAddress() + "\n";
    }

    private static String checksum(String lines) {
        byte[] bytes = lines.getBytes(StandardCharsets.UTF_8);
        return Crc32c.toString(new Crc32c().of(bytes, 0, bytes.length));
    }

    public static NodeIdentity read(Path directory, Disk disk) throws IOException {
        Path path = directory.resolve(FILE);
        byte[] bytes = new byte[(int) Math.min(disk.size(path), MAX_BYTES)];
        try (ReadFile file = disk.openRead(path)) {
            file.read(0, bytes, 0, bytes.length);
        }
        String text = new String(bytes, StandardCharsets.UTF_8);
        int last = text.lastIndexOf("crc32c ");
        if (last < 0 || !text.substring(last).equals("crc32c " + checksum(text.substring(0, last)) + "\n")) {
            throw new CorruptionException(path, Math.max(0, last), "a checksum of the lines before", "something else");
        }
        return parse(path, text.substring(0, last).lines().toList());
    }

    private static NodeIdentity parse(Path path, List<String> lines) throws IOException {
        int version = Integer.parseInt(lines.get(0).substring(FIRST_LINE.length()));
        if (version > FORMAT_VERSION) {
            throw new UnsupportedFormatException(path, "node format", version, FORMAT_VERSION);
        }
        List<Member> members = new ArrayList<>();
        lines.stream().skip(4).forEach(line -> members.add(member(line)));
        return new NodeIdentity(
                UUID.fromString(lines.get(1).split(" ", -1)[1]),
                UUID.fromString(lines.get(2).split(" ", -1)[1]),
                member(lines.get(3)),
                members,
                version);
    }

    private static Member member(String line) {
        String[] words = line.split(" ", -1);
        return Member.newBuilder()
                .setId(words[1])
                .setAddress(words[2])
                .setLogAddress(words[3])
                .build();
    }
}
