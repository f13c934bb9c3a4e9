package kvstore.cluster.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorage.StartupOption;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.util.SizeInBytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RaftMetadataTest {
    private static final RaftStorageMetadata FIRST = RaftStorageMetadata.valueOf(3, RaftPeerId.valueOf("n2"));
    private static final RaftStorageMetadata SECOND = RaftStorageMetadata.valueOf(4, RaftPeerId.valueOf("n3"));

    @TempDir
    private Path directory;

    @Test
    void aVoteIsKnownAfterTheDiskWasFull() throws Exception {
        try (RaftStorage member = open(StartupOption.FORMAT)) {
            member.getMetadataFile().persist(FIRST);
            notes().vote().keepVote(3, "n2");

            Files.write(vote(), new byte[0]); // what Ratis leaves on a full disk
        }

        assertThat(afterARestart()).isEqualTo(FIRST);
    }

    @Test
    void aTermIsKnownThoughTheMemberHasNotVotedInIt() throws Exception {
        try (RaftStorage member = open(StartupOption.FORMAT)) {
            RaftMetadata notes = notes();
            member.getMetadataFile().persist(FIRST);
            notes.vote().keepVote(3, "n2");
            member.getMetadataFile().persist(RaftStorageMetadata.valueOf(5, null));
            notes.vote().keepTerm(5);

            Files.write(vote(), new byte[0]);
        }

        assertThat(afterARestart().getTerm()).isEqualTo(5);
    }

    @Test
    void storedTermNeverDecreasesAndItsVoteNeverChanges() throws Exception {
        open(StartupOption.FORMAT).close();
        notes().vote().keepVote(4, "n3");
        RaftMetadata restarted = notes();
        restarted.restore();

        restarted.vote().keepTerm(3);
        restarted.vote().keepTerm(4);

        assertThatThrownBy(() -> restarted.vote().keepVote(3, "n2")).hasMessageContaining("has left that term");
        assertThatThrownBy(() -> restarted.vote().keepVote(4, "n2")).hasMessageContaining("has already voted");
        assertThat(afterARestart()).isEqualTo(SECOND);
    }

    @Test
    void stoppedMemberPersistsNoVote() throws Exception {
        try (RaftStorage member = open(StartupOption.FORMAT)) {
            RaftMetadata notes = notes();
            member.getMetadataFile().persist(FIRST);

            notes.vote().close();

            assertThatThrownBy(() -> notes.vote().keepVote(3, "n2")).hasMessageContaining("has stopped");
            assertThat(vote().resolveSibling("raft-meta.forced")).doesNotExist();
        }
    }

    @Test
    void theMembersAreKnownAfterTheDiskWasFull() throws Exception {
        LogEntryProto entry = LogEntryProto.newBuilder().setIndex(7).build();
        Path members = directory.resolve("member/current/raft-meta.conf");
        open(StartupOption.FORMAT).close();
        notes().keepMembers(entry);
        Files.write(members, new byte[0]);

        notes().restore();

        assertThat(LogEntryProto.parseFrom(Files.readAllBytes(members))).isEqualTo(entry);
    }

    @Test
    void latestMetadataWins() throws Exception {
        try (RaftStorage member = open(StartupOption.FORMAT)) {
            member.getMetadataFile().persist(FIRST);
            notes().vote().keepVote(3, "n2");
            member.getMetadataFile().persist(SECOND);
        }

        assertThat(afterARestart()).isEqualTo(SECOND);
    }

    @Test
    void aMemberThatLostItsVoteDoesNotStart() throws Exception {
        open(StartupOption.FORMAT).close();
        Files.write(vote(), new byte[0]);

        assertThatThrownBy(this::afterARestart).hasMessageContaining("it does not know its vote; replace the node");
    }

    private RaftStorageMetadata afterARestart() throws IOException {
        notes().restore();
        try (RaftStorage member = open(StartupOption.RECOVER)) {
            return member.getMetadataFile().getMetadata();
        }
    }

    private RaftStorage open(StartupOption option) throws IOException {
        RaftStorage member = RaftStorage.newBuilder()
                .setDirectory(directory.resolve("member").toFile())
                .setOption(option)
                .setLogCorruptionPolicy(CorruptionPolicy.EXCEPTION)
                .setStorageFreeSpaceMin(SizeInBytes.ONE_MB)
                .build();
        member.initialize();
        return member;
    }

    private RaftMetadata notes() {
        return new RaftMetadata(directory.resolve("member/current"));
    }

    private Path vote() {
        return directory.resolve("member/current/raft-meta");
    }
}
