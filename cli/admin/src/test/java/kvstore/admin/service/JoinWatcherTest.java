package kvstore.admin.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import kvstore.cluster.v1.JoinStatus;
import kvstore.cluster.v1.NodeStatus;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;

@LongTest
class JoinWatcherTest {
    @Test
    void reportsABrokenLinkOnceAfterTheNodeHasStarted() throws Exception {
        NodeStatus blocked = NodeStatus.newBuilder()
                .setJoin(JoinStatus.newBuilder().setBrokenLinks("n1 cannot reach it"))
                .build();
        AtomicInteger queries = new AtomicInteger();
        List<String> notes = new CopyOnWriteArrayList<>();

        JoinWatcher watcher = new JoinWatcher(
                () -> {
                    if (queries.incrementAndGet() == 1) {
                        throw new IOException("not listening yet");
                    }
                    return blocked;
                },
                notes::add);
        try (watcher) {
            Eventually.isTrue(() -> queries.get() > 3);
        }

        assertThat(notes).containsExactly("kv: n1 cannot reach it");
    }
}
