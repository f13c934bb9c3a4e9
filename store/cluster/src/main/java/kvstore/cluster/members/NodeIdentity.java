package kvstore.cluster.members;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import kvstore.UnsupportedFormatException;
import kvstore.cluster.state.ClusterVersion;
import kvstore.cluster.state.MirroredFile;
import kvstore.cluster.state.SmallFile;
import kvstore.cluster.v1.Member;
import kvstore.directory.CheckedText;
import kvstore.directory.FileNames;
import kvstore.io.Disk;

/**
 * The text file {@code NODE} in a node's directory, which identifies the node, its cluster and its group. It is
 * {@linkplain MirroredFile mirrored}.
 *
 * <pre>
 * kvstore node format 8
 * cluster 8f14e45f-…                                   the same on all nodes
 * group c9f0f895-…                                     the Raft group whose data the directory holds
 * node n1-5f3a21 127.0.0.1:7401 127.0.0.1:7601         ID, address for clients and nodes, Raft address
 * member n1-5f3a21 127.0.0.1:7401 127.0.0.1:7601       an initial member; none if the node joined later
 * crc32c 0x1A2B3C4D                                    checksum of all preceding lines
 * </pre>
 *
 * @param firstMembers the initial members; the current ones are in the log
 * @param format the lines are the same in all formats, but a release refuses to start with a higher one than its own
 */
public record NodeIdentity(UUID cluster, UUID group, Member self, List<Member> firstMembers, int format) {
    private static final String FILE = "NODE";

    /** The file that an interrupted {@link #write} may leave behind. */
    public static final String TEMPORARY_FILE = FileNames.temporary(FILE);

    /** The format of {@link ClusterVersion#OLDEST}, which older releases refuse. */
    public static final int FORMAT = 8;

    /** The format once the cluster has reached {@link ClusterVersion#NEWEST}. */
    public static final int NEWEST_FORMAT = 9;

    private static final String FIRST_LINE = "kvstore node format ";

    public NodeIdentity {
        firstMembers = List.copyOf(firstMembers);
    }

    /** Creates an identity in the oldest supported format. */
    public NodeIdentity(UUID cluster, UUID group, Member self, List<Member> firstMembers) {
        this(cluster, group, self, firstMembers, FORMAT);
    }

    /** Returns this identity in another format. */
    public NodeIdentity withFormat(int raised) {
        return new NodeIdentity(cluster, group, self, firstMembers, raised);
    }

    /** Whether a directory has the file. */
    public static boolean isIn(Path directory, Disk disk) throws IOException {
        return file(directory, disk).exists();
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
        file(directory, disk).write(this);
    }

    /** Durably deletes the file, which marks the directory's data as abandoned. */
    public static void remove(Path directory, Disk disk) throws IOException {
        file(directory, disk).remove();
    }

    private byte[] encode() {
        String lines = FIRST_LINE + format + "\ncluster " + cluster + "\ngroup " + group + "\nnode "
                + line(self)
                + firstMembers.stream().map(member -> "member " + line(member)).collect(Collectors.joining());
        return CheckedText.encodeUtf8(lines);
    }

    private static String line(Member member) {
        return member.getId() + " " + member.getAddress() + " " + member.getLogAddress() + "\n";
    }

    /** Reads the file or its intact copy. Writes nothing. */
    public static NodeIdentity read(Path directory, Disk disk) throws IOException {
        return file(directory, disk)
                .read()
                .orElseThrow(
                        () -> new NoSuchFileException(directory.resolve(FILE).toString()));
    }

    /** Like {@link #read}, but also rewrites a corrupt or missing file. The caller must hold the node's lock. */
    public static NodeIdentity readAndRepair(Path directory, Disk disk) throws IOException {
        NodeIdentity identity = read(directory, disk);
        file(directory, disk).repair(identity);
        return identity;
    }

    private static MirroredFile<NodeIdentity> file(Path directory, Disk disk) {
        return new MirroredFile<>(directory.resolve(FILE), disk, NodeIdentity::encode, NodeIdentity::decode);
    }

    private static NodeIdentity decode(Path path, byte[] content) throws IOException {
        List<String> lines =
                CheckedText.decodeUtf8(path, content, SmallFile.REPLACE).lines().toList();
        int version = Integer.parseInt(lines.get(0).substring(FIRST_LINE.length()));
        if (version > NEWEST_FORMAT) {
            throw new UnsupportedFormatException(path, "node format", version, NEWEST_FORMAT);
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
