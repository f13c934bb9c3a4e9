package kvstore.cluster.ratis;

import static kvstore.cluster.ratis.TestGroup.put;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.state.Outcome;
import kvstore.ports.TcpProxy;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A group whose members are a round trip of 10 ms apart. */
@LongTest
@Timeout(600)
class PipeliningIT {
    private static final int WRITES = 2_000;
    private static final int IN_FLIGHT = 16;
    private static final int WRITES_BETWEEN_CUTS = 400;

    @Test
    void pipelinedWritesKeepTheirOrderAcrossBrokenConnections(@TempDir Path directory) throws Exception {
        try (TcpProxy proxy = new TcpProxy(Duration.ofMillis(10));
                TestGroup group = new TestGroup(directory, 3)) {
            group.startBehind(proxy);
            GroupMember leader = group.leader();
            List<CompletableFuture<Outcome>> writes = new ArrayList<>();

            for (int i = 0; i < WRITES; i++) {
                if (i % WRITES_BETWEEN_CUTS == 0) {
                    Eventually.isTrue(() -> pipelines(leader));
                }
                writes.add(leader.write(put("key", Integer.toString(i))));
                if (i >= IN_FLIGHT) {
                    writes.get(i - IN_FLIGHT).join();
                }
                if (i % WRITES_BETWEEN_CUTS == WRITES_BETWEEN_CUTS / 2) {
                    proxy.cut();
                }
            }

            assertThat(writes.stream().map(write -> write.join().version()).toList())
                    .isSorted();
            assertThat(TestGroup.get(leader, "key")).isEqualTo(Integer.toString(WRITES - 1));
            assertThat(group.checksums(leader.takeChecksum().join())).hasSize(1);
        }
    }

    /** The new connections never see a fast fsync, so they keep pipelining for longer than the election timeout. */
    @Test
    void slowDisksCauseNoElection(@TempDir Path directory) throws Exception {
        try (TcpProxy proxy = new TcpProxy(Duration.ofMillis(10));
                TestGroup group = new TestGroup(directory, 3);
                FollowerDisks disks = new FollowerDisks()) {
            group.startBehind(proxy);
            GroupMember leader = group.leader();
            writeToAll(group, leader);
            long term = leader.term();
            disks.slowDown(leader.timing().maxElectionTimeout().multipliedBy(2));
            proxy.cut();

            for (int i = 0; i < 3; i++) {
                writeToAll(group, leader);
            }

            assertThat(disks.hasDelayed()).isTrue();
            assertThat(group.leader().term()).isEqualTo(term);
        }
    }

    /** The followers learn of the commit from a heartbeat, by which the leader also measures the round trip. */
    private static void writeToAll(TestGroup group, GroupMember leader) {
        leader.write(put("key", "value")).join();
        long written = leader.committed();
        group.running().forEach(member -> member.reach(written).join());
    }

    /** Returns whether three writes in a row get a log entry each. Batching would need at most two entries. */
    private static boolean pipelines(GroupMember leader) {
        long before = leader.write(put("probe", ""))
                .thenApply(done -> leader.lastIndex())
                .join();
        IntStream.range(0, 3)
                .mapToObj(i -> leader.write(put("probe", "")))
                .toList()
                .forEach(CompletableFuture::join);
        return leader.lastIndex() >= before + 3;
    }
}
