package kvstore.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import kvstore.io.AppendFile;
import kvstore.io.Disk;
import kvstore.io.sim.SimulatedDisk;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;

class DiskUseTest {
    @Test
    void sizeOfAReplicaOmitsItsRaftLog() throws Exception {
        SimulatedDisk disk = new SimulatedDisk();
        for (Path file : List.of(Path.of("/node/shard/data/table"), Path.of("/node/shard/raft/segment"))) {
            disk.createDirectories(Objects.requireNonNull(file.getParent()));
            try (AppendFile written = disk.create(file)) {
                written.append(new byte[100], 0, 100);
            }
        }
        DiskUse use = new DiskUse(Path.of("/node"), disk);

        Eventually.isTrue(() -> use.usage().bytes() == 200);

        assertThat(use.usage().byName()).containsEntry("shard", 100L);
    }

    @Test
    @LongTest
    void measurementThatTimedOutIsReportedByALaterCall() throws Exception {
        SimulatedDisk disk = new SimulatedDisk();
        Path node = Path.of("/node");
        disk.createDirectories(node);
        try (AppendFile file = disk.create(node.resolve("table"))) {
            file.append(new byte[100], 0, 100);
        }
        Semaphore listings = new Semaphore(0);
        CompletableFuture<Thread> measuring = new CompletableFuture<>();
        DiskUse use = new DiskUse(node, (Disk) Proxy.newProxyInstance(
                Disk.class.getClassLoader(), new Class<?>[] {Disk.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("list")) {
                        listings.acquire();
                        measuring.complete(Thread.currentThread());
                    }
                    return method.invoke(disk, arguments);
                }));
        assertThat(use.usage().bytes()).isZero();

        listings.release();
        Eventually.isTrue(() -> measuring.join().getState() != Thread.State.RUNNABLE);

        Eventually.isTrue(() -> use.usage().bytes() == 100);
        listings.release();
    }

    @Test
    void hardLinksToAFileCountOnce() throws Exception {
        SimulatedDisk disk = new SimulatedDisk();
        Path node = Path.of("/node");
        disk.createDirectories(node.resolve("shard"));
        for (String name : List.of("table", "log")) {
            try (AppendFile file = disk.create(node.resolve(name))) {
                file.append(new byte[100], 0, 100);
            }
        }
        disk.link(node.resolve("table"), node.resolve("shard/table"));
        DiskUse use = new DiskUse(node, disk);

        Eventually.isTrue(() -> use.usage().bytes() > 0); // a slow first measurement is reported as 0

        assertThat(use.usage().bytes()).isEqualTo(200);
        assertThat(use.usage().byName()).containsEntry("shard", 100L).containsEntry("table", 100L);
    }
}
