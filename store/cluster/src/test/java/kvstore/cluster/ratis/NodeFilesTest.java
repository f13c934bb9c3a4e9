package kvstore.cluster.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import kvstore.CorruptionException;
import kvstore.UnsupportedFormatException;
import kvstore.cluster.members.NodeIdentity;
import kvstore.cluster.node.SettingFile;
import kvstore.cluster.state.Directories;
import kvstore.cluster.state.MirroredFile;
import kvstore.cluster.state.StateDirectories;
import kvstore.cluster.v1.Member;
import kvstore.directory.CheckedText;
import kvstore.io.Disk;
import kvstore.io.RealDisk;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.RaftPeer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Corruption of the small files in a node's directory, and their compatibility with earlier releases. */
class NodeFilesTest {
    private static final Disk DISK = RealDisk.instance();
    private static final String GROUP = "c9f0f895-0000-4000-8000-000000000000";
    private static final String SETTINGS = GROUP + "/data/settings.part";
    private static final StoredVote VOTE = new StoredVote(17, "n2-b81e07");
    private static final NodeIdentity IDENTITY = new NodeIdentity(
            new UUID(1, 1),
            UUID.fromString(GROUP),
            Member.newBuilder()
                    .setId("n1")
                    .setAddress("127.0.0.1:1")
                    .setLogAddress("127.0.0.1:2")
                    .build(),
            List.of());

    @TempDir
    private Path node;

    /** Starts from the files of 0.5.0. */
    @BeforeEach
    void upgrade() throws IOException {
        Files.createDirectory(node.resolve("log"));
        IDENTITY.write(node, DISK);
        Files.delete(node.resolve("NODE.copy"));
        Files.writeString(node.resolve("ZONE"), "north\n");
        Files.writeString(node.resolve("log.vote"), "term=3\nvotedFor=\n");
        writeAsEarlierRelease(VOTE, members(140));
        start();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "NODE",
                "NODE.copy",
                "ZONE",
                SETTINGS + "/ZONE",
                "log.vote",
                "log.vote.copy",
                "log/raft-meta",
                "log/raft-meta.forced",
                "log/raft-meta.conf",
                "log/raft-meta.conf.forced",
                "log/raft-meta.conf.forced.copy"
            })
    void corruptOrDeletedFileIsRepaired(String name) throws IOException {
        Path file = node.resolve(name);
        byte[] intact = name.equals("log/raft-meta") ? VOTE.encode() : Files.readAllBytes(file);
        byte[] flipped = intact.clone();
        flipped[4] ^= 0x40; // raises the index of a configuration
        for (byte[] corrupt : List.of(flipped, new byte[intact.length], Arrays.copyOf(intact, 5), new byte[0])) {
            Files.write(file, corrupt);
            start();
            assertThat(file).hasBinaryContent(intact);
        }
        Files.delete(file);
        start();
        assertThat(file).hasBinaryContent(intact);
    }

    @ParameterizedTest
    @CsvSource({"NODE, .copy", "log.vote, .copy", "log/raft-meta, .forced", "log/raft-meta.conf.forced, .copy"})
    void corruptionWithoutAnIntactCopyNamesTheFileAndTheRemedy(String name, String copy) throws IOException {
        Files.write(node.resolve(name), new byte[30]);
        Files.delete(node.resolve(name + copy));

        assertThatThrownBy(this::start)
                .hasMessageContaining("kv cluster replace")
                .isInstanceOfSatisfying(
                        CorruptionException.class, e -> assertThat(e.file()).isEqualTo(node.resolve(name)));
    }

    @Test
    void noFlippedBitOrTruncationPassesForAFileWithoutChecksum() throws IOException {
        assertNeverDecodedDifferently(VOTE.encode(), StoredVote::decode);
        assertNeverDecodedDifferently(new StoredVote(1, "").encode(), StoredVote::decode);
        for (long index : List.of(0L, 140L, 1L << 40)) {
            assertNeverDecodedDifferently(StoredMembers.encode(members(index)), StoredMembers::decode);
        }
    }

    @Test
    void changesAfterARollbackWinOverTheCopies() throws IOException {
        writeAsEarlierRelease(new StoredVote(18, "n3"), members(200));
        Directories.remove(DISK, node.resolve(SETTINGS));
        Files.delete(node.resolve("ZONE"));

        start();

        assertThat(vote()).isEqualTo(new StoredVote(18, "n3"));
        assertThat(metadata().members()).isEqualTo(members(200));
        assertThat(node.resolve("ZONE")).doesNotExist();
    }

    @Test
    void changedOrRemovedSettingDoesNotReturn() throws IOException {
        zone().write("south\n");
        assertThat(zone().read()).hasValue("south\n");
        zone().remove();
        assertThat(zone().read()).isEmpty();
    }

    @Test
    void replicaThatLostItsVoteIsRecreatedInTheTermOfItsGroup() throws IOException {
        Files.delete(node.resolve("log/raft-meta"));
        Files.delete(node.resolve("log/raft-meta.forced"));
        assertThatThrownBy(this::start).isInstanceOf(CorruptionException.class);

        metadata().leaveVote(node.resolve("log.vote"), 20);
        Directories.remove(DISK, node.resolve("log"));
        Files.createDirectory(node.resolve("log"));
        start();

        assertThat(vote().term()).isEqualTo(20);
        assertThat(vote().votedFor()).isNotEmpty();
    }

    @Test
    void newerFormatIsNotCorruption() throws IOException {
        Files.write(node.resolve("NODE"), CheckedText.encode("kvstore node format 99\n"));
        Files.write(node.resolve("log.watermark"), CheckedText.encode("kvstore watermark format 2\n"));

        assertThatThrownBy(this::start).isInstanceOf(UnsupportedFormatException.class);
        assertThatThrownBy(() -> Watermark.of(node.resolve("log"), DISK))
                .isInstanceOf(UnsupportedFormatException.class);
    }

    @Test
    void fileThatCannotBeOpenedIsNotCorruption() throws IOException {
        Files.delete(node.resolve("log/raft-meta.conf.forced"));
        Files.createDirectory(node.resolve("log/raft-meta.conf.forced")); // unlike missing rights, this also stops root

        assertThatThrownBy(this::start).isInstanceOf(IOException.class).isNotInstanceOf(CorruptionException.class);
    }

    @Test
    void corruptWatermarkFailsOnlyItsOwnReplica() throws IOException {
        Files.write(node.resolve("log.watermark"), new byte[50]);

        MemberFiles.requireAll(node, DISK);

        assertThatThrownBy(() -> Watermark.of(node.resolve("log"), DISK)).isInstanceOf(CorruptionException.class);
    }

    private void assertNeverDecodedDifferently(byte[] intact, MirroredFile.Decoder<?> decoder) throws IOException {
        Object expected = decoder.decode(node, intact);
        List<byte[]> variants = new ArrayList<>();
        for (int at = 0; at < intact.length; at++) {
            variants.add(Arrays.copyOf(intact, at));
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                byte[] flipped = intact.clone();
                flipped[at] ^= (byte) (1 << bit);
                variants.add(flipped);
            }
        }
        for (byte[] variant : variants) {
            try {
                assertThat((Object) decoder.decode(node, variant)).isEqualTo(expected);
            } catch (CorruptionException detected) {
                assertThat(detected.file()).isEqualTo(node);
            }
        }
    }

    private void start() throws IOException {
        assertThat(NodeIdentity.readAndRepair(node, DISK)).isEqualTo(IDENTITY);
        new StateDirectories(node.resolve(GROUP + "/data"), DISK).removeOthers();
        metadata().restore(node.resolve("log.vote"));
        String zone = zone().read().orElse(null);
        if (zone != null) {
            zone().write(zone);
        }
    }

    private void writeAsEarlierRelease(StoredVote vote, LogEntryProto members) throws IOException {
        for (String suffix : List.of("", ".forced")) {
            Files.writeString(
                    node.resolve("log/raft-meta" + suffix),
                    "term=" + vote.term() + "\nvotedFor=" + vote.votedFor() + "\n");
            Files.write(node.resolve("log/raft-meta.conf" + suffix), members.toByteArray());
        }
    }

    private StoredVote vote() throws IOException {
        return StoredVote.decode(node, Files.readAllBytes(node.resolve("log/raft-meta")));
    }

    private SettingFile zone() {
        return new SettingFile(node, "ZONE", DISK);
    }

    private RaftMetadata metadata() {
        return new RaftMetadata(node.resolve("log"));
    }

    private static LogEntryProto members(long index) {
        RaftConfigurationProto.Builder voters = RaftConfigurationProto.newBuilder();
        for (String id : List.of("n1", "n2", "n3")) {
            voters.addPeers(RaftPeer.newBuilder()
                    .setId(id)
                    .setAddress("127.0.0.1:2")
                    .build()
                    .getRaftPeerProto());
        }
        return LogEntryProto.newBuilder()
                .setTerm(4)
                .setIndex(index)
                .setConfigurationEntry(voters)
                .build();
    }
}
