package kvstore.simple.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.NavigableMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import kvstore.KeyValueStore;
import kvstore.StoreOptions;
import kvstore.io.sim.SimulatedDisk;
import kvstore.simple.map.SimpleMapEngine;
import kvstore.simple.server.Command;
import kvstore.simple.server.Commands;
import kvstore.simple.server.Reply;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;

/** Tests the given lock of {@link Backups}, which no exercise changes. */
class ConcurrentRestoreTest {
    @Test
    void writeAfterTheSearchForConflictsIsNotOverwritten() throws Exception {
        SimulatedDisk disk = new SimulatedDisk();
        BackupFolder folder = new BackupFolder(disk, Path.of("/backups"));
        NavigableMap<byte[], byte[]> pairs = BackupFile.newPairs();
        pairs.put("a".getBytes(UTF_8), "old".getBytes(UTF_8));
        folder.write("monday", BackupFile.encode(pairs));
        CompletableFuture<Boolean> searched = new CompletableFuture<>();
        CompletableFuture<NavigableMap<byte[], byte[]>> copy = new CompletableFuture<>();
        try (KeyValueStore store = new SimpleMapEngine()
                .open(Path.of("/data"), StoreOptions.defaults().withDisk(disk))) {
            Backups backups = new Backups(
                    new Commands(store),
                    () -> {
                        searched.complete(true);
                        return copy.join();
                    },
                    folder);
            FutureTask<Reply> restore = new FutureTask<>(() -> backups.handle(Command.of("RESTORE", "monday")));
            Thread.ofPlatform().start(restore);
            searched.join();
            FutureTask<Reply> write = new FutureTask<>(() -> backups.handle(Command.of("SET", "a", "new")));
            Thread writer = Thread.ofPlatform().start(write);
            Eventually.isTrue(() -> write.isDone() || writer.getState() == Thread.State.WAITING);

            copy.complete(BackupFile.newPairs());

            assertThat(restore.get()).isEqualTo(new Reply.Int(1));
            assertThat(write.get()).isEqualTo(Reply.ok());
            assertThat(store.get("a".getBytes(UTF_8))).asString(UTF_8).isEqualTo("new");
        }
    }
}
