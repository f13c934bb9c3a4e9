package kvstore.cluster.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.junit.jupiter.api.Test;

class ApplyBacklogTest {
    /** Ten empty entries. */
    private static final long LIMIT = 10 << 10;

    private final ApplyBacklog backlog = new ApplyBacklog();

    @Test
    void backlogIsFullUntilEnoughEntriesAreApplied() {
        backlog.add(entries(1, 8));
        backlog.add(entries(9, 16));

        assertThat(backlog.isFull(7, 16, LIMIT)).isTrue();
        assertThat(backlog.isFull(8, 16, LIMIT)).isFalse();
    }

    @Test
    void uncommittedEntriesNeverBlockTheEntryThatCommitsThem() {
        backlog.add(entries(1, 100));

        assertThat(backlog.isFull(0, 0, LIMIT)).isFalse();
    }

    @Test
    void overwrittenEntriesNoLongerCount() {
        backlog.add(entries(1, 2));
        backlog.add(entries(3, 100));
        backlog.add(entries(3, 4));

        assertThat(backlog.isFull(0, 4, LIMIT)).isFalse();
    }

    private static List<LogEntryProto> entries(long first, long last) {
        return LongStream.rangeClosed(first, last)
                .mapToObj(index -> LogEntryProto.newBuilder().setIndex(index).build())
                .toList();
    }
}
