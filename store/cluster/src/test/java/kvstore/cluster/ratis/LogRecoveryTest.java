package kvstore.cluster.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import kvstore.CorruptionException;
import kvstore.consensus.LogPosition;
import kvstore.io.RealDisk;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.util.SizeInBytes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogRecoveryTest {
    private static final int PAGE_BYTES = 4096;
    private static final long NONE = -1;

    /** The term of all entries that {@link RatisLog} writes. */
    private static final long TERM = 1;

    @TempDir
    private Path member;

    private Path log;

    @BeforeEach
    void makeDirectory() throws IOException {
        log = Files.createDirectory(member.resolve("current"));
    }

    @Test
    void aTornTailIsCutOff() throws IOException {
        Path newest = log.resolve("log_inprogress_0");
        RatisLog written = RatisLog.write(newest, 0, 100, 3_000, 9_000, 100);
        lose(newest, written, 2 * PAGE_BYTES);

        recover(1, NONE);

        assertThat(entries()).containsExactly(0L, 1L);
    }

    @Test
    void aTornTailIsCutOffThoughNothingIsKnownOfTheLog() throws IOException {
        Path newest = log.resolve("log_inprogress_0");
        RatisLog written = RatisLog.write(newest, 0, 100, 3_000, 9_000, 100);
        lose(newest, written, 2 * PAGE_BYTES);

        recover(Watermark.NONE, NONE);

        assertThat(entries()).containsExactly(0L, 1L);
    }

    /** A disk can lose a page that was durable. The file alone cannot distinguish that from a torn tail. */
    @Test
    void aCommittedEntryIsNeverCutOff() throws IOException {
        Path newest = log.resolve("log_inprogress_0");
        RatisLog written = RatisLog.write(newest, 0, 100, 3_000, 9_000, 100);
        lose(newest, written, 2 * PAGE_BYTES);
        byte[] before = Files.readAllBytes(newest);

        assertThatThrownBy(() -> recover(2, NONE))
                .isInstanceOf(CorruptionException.class)
                .hasMessageContaining(newest + " at offset " + written.ends().get(2))
                .hasMessageContaining("kv cluster replace");

        assertThat(newest).hasBinaryContent(before);
    }

    @Test
    void otherBytesAreDamageAlsoInTheLastEntry() throws IOException {
        Path newest = log.resolve("log_inprogress_0");
        RatisLog written = RatisLog.write(newest, 0, 100, 200);
        byte[] damaged = written.bytes();
        damaged[written.end() - 10] ^= 1;
        Files.write(newest, damaged);

        assertThatThrownBy(() -> recover(NONE, NONE))
                .isInstanceOf(CorruptionException.class)
                .hasMessageContaining(newest + " at offset " + written.ends().get(1));
    }

    @Test
    void onlyTheNewestFileCanBeTorn() throws IOException {
        Path full = log.resolve("log_0-2");
        RatisLog written = RatisLog.write(full, 0, 100, 3_000, 9_000);
        RatisLog.write(log.resolve("log_inprogress_3"), 3, 100);
        lose(full, written, 2 * PAGE_BYTES);

        assertThatThrownBy(() -> recover(NONE, NONE))
                .isInstanceOf(CorruptionException.class)
                .hasMessageContaining(full + " at offset " + written.ends().get(2));
    }

    @Test
    void committedEntriesThatAreMissingAtTheEndAreNoticed() throws IOException {
        RatisLog.write(log.resolve("log_inprogress_0"), 0, 100, 100);

        assertThatThrownBy(() -> recover(2, NONE)).isInstanceOf(CorruptionException.class);

        Files.delete(log.resolve("log_inprogress_0"));
        assertThatThrownBy(() -> recover(2, NONE)).isInstanceOf(CorruptionException.class);
    }

    @Test
    void barelyBegunFileIsDeleted() throws IOException {
        for (String begun : List.of("", "Raft", "RaftLog1", "\0\0\0\0\0\0\0\0\0\0", "RaftLog1\0\0\0\0")) {
            Path newest = log.resolve("log_inprogress_5");
            RatisLog.write(log.resolve("log_0-4"), 0, 1, 2, 3, 4, 5);
            Files.writeString(newest, begun);

            recover(4, NONE);

            assertThat(newest).doesNotExist();
            assertThat(entries()).hasSize(5);
        }
    }

    @Test
    void filesThatWereAboutToGoAreRemoved() throws IOException {
        RatisLog.write(log.resolve("log_0-1"), 0, 1, 2); // log_2-3 has gone already
        RatisLog.write(log.resolve("log_4-5"), 4, 1, 2);
        RatisLog.write(log.resolve("log_inprogress_6"), 6, 1);

        recover(6, 3);

        assertThat(entries()).containsExactly(4L, 5L, 6L);
    }

    @Test
    void storeThatARepairAcceptsReachesTheLastGap() throws IOException {
        RatisLog.write(log.resolve("log_0-1"), 0, 1, 2); // log_2-3 has gone already
        RatisLog.write(log.resolve("log_4-5"), 4, 1, 2);
        RatisLog.write(log.resolve("log_inprogress_6"), 6, 1);

        recover(6, StoreReplacement.indexBeforeLastRun(log).orElseThrow());

        assertThat(entries()).containsExactly(4L, 5L, 6L);
    }

    @Test
    void filesThatAnotherLeaderHasOverruledAreRemoved() throws IOException {
        RatisLog.write(log.resolve("log_0-1"), 0, 1, 2); // log_2-3 has gone already
        RatisLog.write(log.resolve("log_inprogress_4"), 4, 1);

        recover(1, NONE);

        assertThat(entries()).containsExactly(0L, 1L);
    }

    /**
     * After a kill the entries may be only in the page cache, and Ratis assumes that everything it finds was fsynced.
     */
    @Test
    void possiblyUnsyncedEntriesAreRewritten() throws IOException {
        Path newest = log.resolve("log_inprogress_0");
        RatisLog.write(newest, 0, 100, 100, 100);
        Path found = Files.createLink(member.resolve("found"), newest);

        recover(1, NONE);

        assertThat(Files.isSameFile(newest, found))
                .as("whether the file was left as it is")
                .isFalse();
        assertThat(entries()).containsExactly(0L, 1L, 2L);
    }

    @Test
    void aMissingFileIsNoticed() throws IOException {
        RatisLog.write(log.resolve("log_0-1"), 0, 1, 2);
        RatisLog.write(log.resolve("log_inprogress_4"), 4, 1);

        assertThatThrownBy(() -> recover(4, 1)).isInstanceOf(CorruptionException.class);
    }

    @Test
    void logThatEndsBeforeTheStoreIsReset() throws IOException {
        RatisLog.write(log.resolve("log_inprogress_0"), 0, 1, 2);

        recover(1, 7);

        assertThat(entries()).isEmpty();
    }

    /**
     * The crash came after a snapshot was installed and before the log was truncated. As leader, the member would
     * replicate these entries.
     */
    @Test
    void logSupersededByASnapshotIsReset() throws IOException {
        RatisLog.write(log.resolve("log_0-2"), 0, 1, 2, 3);
        RatisLog.write(log.resolve("log_inprogress_3"), 3, 1);

        LogRecovery.run(log, 0, new LogPosition(TERM + 1, 2));

        assertThat(entries()).isEmpty();
    }

    private void recover(long committed, long stored) throws IOException {
        LogRecovery.run(log, committed, new LogPosition(TERM, stored));
    }

    /** Simulates a page that never reached the disk. */
    private static void lose(Path file, RatisLog written, int page) throws IOException {
        byte[] torn = written.bytes();
        Arrays.fill(torn, page, page + PAGE_BYTES, (byte) 0);
        Files.write(file, torn);
    }

    /** Reads the log with Ratis, which must find no errors. */
    private List<Long> entries() throws IOException {
        List<Long> entries = new ArrayList<>();
        for (LogSegment segment : LogSegment.in(log, RealDisk.instance())) {
            org.apache.ratis.server.raftlog.segmented.LogSegment.readSegmentFile(
                    segment.path().toFile(),
                    LogSegmentPath.matchLogSegment(segment.path()).getStartEnd(),
                    SizeInBytes.ONE_MB,
                    CorruptionPolicy.EXCEPTION,
                    null,
                    entry -> entries.add(entry.getIndex()));
        }
        assertThat(entries)
                .isEqualTo(LongStream.range(0, entries.size())
                        .map(i -> entries.get(0) + i)
                        .boxed()
                        .toList());
        return entries;
    }
}
