package kvstore.cluster.ratis;

import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.util.AutoCloseableLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(600)
@LongTest
class CacheEvictionIT {
    @Test
    void evictionThreadEndsBeforeTheShutdownTakesTheLockOfTheLog(@TempDir Path directory) throws Exception {
        try (TestGroup group = new TestGroup(directory, 1)) {
            group.startAll();
            group.write(TestGroup.put("a", "1"));
            String name = group.nameOf(group.leader());
            RaftServer.Division member = RatisInternals.divisionOf(group.leader());
            Thread eviction = Thread.getAllStackTraces().keySet().stream()
                    .filter(thread -> thread.getName().startsWith(member.getMemberId() + "-cacheEviction"))
                    .findFirst()
                    .orElseThrow();
            FutureTask<Boolean> shutdown = new FutureTask<>(() -> {
                group.stop(name);
                return true;
            });

            AutoCloseableLock lock = ((RaftLogBase) member.getRaftLog()).readLock();
            try (lock) {
                new Thread(shutdown).start();
                Eventually.isTrue(() -> !eviction.isAlive());
            }

            shutdown.get();
        }
    }
}
