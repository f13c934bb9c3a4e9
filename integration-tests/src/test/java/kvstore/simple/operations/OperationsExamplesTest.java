package kvstore.simple.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kvstore.simple.check.Fixtures.DATA;
import static kvstore.simple.check.Fixtures.bytes;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import kvstore.StoreOptions;
import kvstore.docs.WorkedExample;
import kvstore.io.sim.SimulatedDisk;
import kvstore.simple.map.SimpleMapEngine;
import kvstore.simple.server.Command;
import kvstore.simple.server.Handler;
import kvstore.simple.server.Reply;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;

/** Checks the worked examples of week 10. It is outside the week's module, because a working copy has no chapters. */
class OperationsExamplesTest {
    @Test
    void saltsGiveTheShownHashes() throws IOException {
        WorkedExample example = WorkedExample.of("simple-auth");
        for (String salt : List.of("salt one", "salt two")) {
            for (String password : List.of("open-sesame", "open-sesamE")) {
                byte[] hash = PasswordHash.derive(password, bytes(salt), 1000);
                example.hasRow(password, salt, WorkedExample.hex(hash, 0, 4));
            }
        }
    }

    @Test
    void connectionGetsTheShownReplies() throws IOException {
        WorkedExample example = WorkedExample.of("simple-auth");
        Login login = new Login(PasswordHash.of("open-sesame", 1), newStore().commands());

        List<String> rows = new ArrayList<>();
        for (String line : List.of("SET a 1", "AUTH open-sesame", "SET a 1", "AUTH guess", "GET a")) {
            rows.add("| " + line + " | " + send(login, line) + " |");
        }
        example.contains(String.join(" ", rows));
    }

    @Test
    void histogramHasTheShownCounts() throws IOException {
        WorkedExample example = WorkedExample.of("simple-metrics");
        long[] values = {40, 60, 70, 80, 90, 100, 300, 450, 700, 9000};
        long[] bounds = {100, 1000, 10_000, Histogram.INFINITE};
        Histogram histogram = new Histogram(bounds);
        LongStream.of(values).forEach(histogram::record);

        example.contains(LongStream.of(values).mapToObj(Long::toString).collect(Collectors.joining(", ")));
        long before = 0;
        for (long bound : bounds) {
            long count = histogram.countUpTo(bound);
            example.hasRow(bound == Histogram.INFINITE ? "INFINITE" : bound, count - before, count);
            before = count;
        }
        for (int percent : new int[] {50, 90, 99}) {
            example.hasRow(percent, (percent * values.length + 99) / 100, histogram.percentile(percent));
        }
        example.contains("sum is " + histogram.sum());
    }

    @Test
    void backupHasTheShownBytesAndRestores() throws IOException {
        WorkedExample example = WorkedExample.of("simple-backup");
        NavigableMap<byte[], byte[]> pairs = BackupFile.newPairs();
        pairs.put(bytes("a"), bytes("1"));
        pairs.put(bytes("b"), bytes("2"));
        byte[] file = BackupFile.encode(pairs);
        int[] offsets = {0, 16, 43, 70, file.length};
        for (int part = 0; part + 1 < offsets.length; part++) {
            String text = new String(Arrays.copyOfRange(file, offsets[part], offsets[part + 1]), UTF_8);
            example.hasRow(offsets[part], text.replace("\r", "\\r").replace("\n", "\\n"));
        }
        example.contains(file.length + " bytes");

        BackupFolder folder = new BackupFolder(new SimulatedDisk(), DATA);
        folder.write("example", file);
        for (String before : List.of("empty", "a=1", "a=7", "c=3")) {
            Backend store = newStore();
            Backups backups = new Backups(store.commands(), store.source(), folder);
            if (before.contains("=")) {
                send(backups, "SET " + before.replace('=', ' '));
            }
            String result;
            try {
                result = send(backups, "RESTORE example");
            } catch (IllegalArgumentException e) {
                result = "conflict";
            }
            List<String> after = new ArrayList<>();
            store.source().copy().forEach((k, v) -> after.add(new String(k, UTF_8) + "=" + new String(v, UTF_8)));
            example.hasRow(before, result, String.join(", ", after));
        }
    }

    @Test
    void shutdownHasTheShownResults() throws Exception {
        WorkedExample example = WorkedExample.of("simple-shutdown");
        Semaphore disk = new Semaphore(0);
        Handler store = newStore().commands();
        Shutdown shutdown = new Shutdown(command -> {
            disk.acquireUninterruptibly();
            return store.handle(command);
        });
        FutureTask<String> first = new FutureTask<>(() -> send(shutdown, "INCR visits"));
        new Thread(first).start();
        Eventually.isTrue(disk::hasQueuedThreads);
        FutureTask<Boolean> drained = new FutureTask<>(() -> shutdown.drain(Duration.ofMinutes(1)));
        Thread hook = new Thread(drained);
        hook.start();
        Eventually.isTrue(() -> hook.getState() == Thread.State.TIMED_WAITING);

        String second = send(shutdown, "INCR visits");
        disk.release();

        example.hasRow("B sends INCR visits", "B gets " + second);
        example.hasRow("the fsync of A's write ends", "A gets " + first.get());
        example.hasRow("the hook wakes up", "drain returns " + drained.get());
    }

    private static Backend newStore() throws IOException {
        return Backend.of(
                new SimpleMapEngine().open(DATA, StoreOptions.defaults().withDisk(new SimulatedDisk())));
    }

    /** Returns a reply as the chapters show it: of a failure, only the code. */
    private static String send(Handler handler, String line) throws IOException {
        Reply reply = handler.handle(Command.of((Object[]) line.split(" ", -1)));
        if (reply instanceof Reply.Failure failure) {
            return failure.message().split(" ", 2)[0];
        }
        return reply instanceof Reply.Int number
                ? Long.toString(number.value())
                : reply.as(Reply.Status.class).text();
    }
}
