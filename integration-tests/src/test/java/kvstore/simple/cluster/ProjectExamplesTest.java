package kvstore.simple.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kvstore.simple.check.Fixtures.DATA;
import static kvstore.simple.check.Fixtures.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.docs.WorkedExample;
import kvstore.io.sim.SimulatedDisk;
import kvstore.simple.server.Command;
import kvstore.simple.server.Handler;
import kvstore.simple.server.Reply;
import kvstore.simple.sharding.RemoteScan;
import kvstore.waiting.Eventually;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Checks the worked examples of the final project, with one replica for each group. */
class ProjectExamplesTest {
    @AutoClose
    private final KeyValueStore first = open();

    @AutoClose
    private final KeyValueStore second = open();

    private final List<Delivery> delivered = new CopyOnWriteArrayList<>();

    /** A message that a shard has executed, and the value of {@code visits} afterwards. */
    private record Delivery(int group, String message, String reply, String visits) {}

    ProjectExamplesTest() throws IOException {}

    @Test
    void commandsLeaveTheKeysInTheShownGroups() throws IOException {
        WorkedExample example = WorkedExample.ofProject("routing");
        Handler router = newRouter();
        for (String command : List.of("SET fruit fig", "SET milk oat", "JOIN 2")) {
            example.hasRow(command, call(router, command), keys(first), keys(second));
        }

        router = newRouter();
        example.hasRow(
                "GET fruit, after a restart of the router", call(router, "GET fruit"), keys(first), keys(second));
        example.hasRow("DBSIZE", call(router, "DBSIZE"), keys(first), keys(second));
    }

    @Test
    void retryAndRestartSendTheShownMessages() throws IOException {
        AtomicBoolean isLost = new AtomicBoolean(true);
        Handler router = GroupRouter.create((group, node, command) -> {
            Reply reply = deliver(group, command);
            if (command.name().equals("WRITE") && isLost.getAndSet(false)) {
                throw new IOException("the reply is lost");
            }
            return reply;
        });

        call(router, "INCR visits");
        call(router, "INCR visits");
        call(newRouter(), "GET visits");
        call(router, "INCR visits");

        WorkedExample example = WorkedExample.ofProject("failover");
        assertThat(delivered).hasSize(9);
        delivered.forEach(row -> example.hasRow(row.message(), row.reply(), row.visits()));
    }

    @Test
    void delayedCopyIsRejectedAsShown() throws IOException {
        WorkedExample example = WorkedExample.ofProject("joins");
        List<Command> delayed = new ArrayList<>();
        Handler killed = GroupRouter.create((group, node, command) -> {
            if (group == 2 && command.toString().contains("SET")) {
                delayed.add(command);
                throw new IOException("the request is delayed");
            }
            return deliver(group, command);
        });
        call(killed, "SET fruit fig");
        assertThatIOException().isThrownBy(() -> call(killed, "JOIN 2"));
        assertState(example, "JOIN 2 sends the copy " + delayed.get(0) + ", which is delayed; the router is killed");

        Handler router = newRouter();
        call(router, "DEL fruit");
        assertState(example, "a client sends DEL fruit to the next router");

        delivered.clear();
        call(router, "JOIN 2");
        Delivery fence =
                delivered.stream().filter(row -> row.group() == 2).findFirst().orElseThrow();
        assertState(example, "JOIN 2 fences group 2 with " + fence.message() + ", and has nothing to copy");

        assertThat(deliver(2, delayed.get(0))).isInstanceOf(Reply.Failure.class);
        assertState(example, "the delayed copy arrives, and is rejected");
    }

    @Test
    void concurrentWritesAreSentInTheShownOrder() throws Exception {
        call(newRouter(), "JOIN 2");
        delivered.clear();
        CompletableFuture<Boolean> inFlight = new CompletableFuture<>();
        CompletableFuture<Boolean> timedOut = new CompletableFuture<>();
        Handler router = GroupRouter.create((group, node, command) -> {
            Reply reply = deliver(group, command);
            if (command.name().equals("WRITE") && inFlight.complete(true) && timedOut.join()) {
                throw new IOException("the reply is lost");
            }
            return reply;
        });
        FutureTask<String> a = new FutureTask<>(() -> call(router, "INCR visits"));
        FutureTask<String> b = new FutureTask<>(() -> call(router, "INCR likes"));
        Thread waiting = new Thread(b);

        new Thread(a).start();
        inFlight.join();
        waiting.start();
        Eventually.isTrue(() -> waiting.getState() == Thread.State.BLOCKED);
        call(router, "SET fruit fig");
        timedOut.complete(true);

        assertThat(List.of(a.get(), b.get())).containsExactly("1", "1");
        delivered.removeIf(row -> !row.message().startsWith("WRITE"));
        List<String> clients = List.of("A", "C", "A", "B");
        assertThat(delivered).hasSameSizeAs(clients);
        WorkedExample example = WorkedExample.ofProject("concurrency");
        for (int i = 0; i < clients.size(); i++) {
            example.hasRow(
                    i + 1,
                    clients.get(i),
                    delivered.get(i).group(),
                    delivered.get(i).message());
        }
    }

    private void assertState(WorkedExample example, String event) throws IOException {
        example.hasRow(
                event,
                text(first.get(new byte[] {0, 'g'}), "none"),
                text(first.get(bytes("fruit")), "absent"),
                text(second.get(bytes("fruit")), "absent"));
    }

    private Handler newRouter() {
        return GroupRouter.create((group, node, command) -> deliver(group, command));
    }

    private Reply deliver(int group, Command command) throws IOException {
        Reply reply = Shard.create(group == 1 ? first : second).handle(command);
        delivered.add(new Delivery(group, command.toString(), text(reply), text(first.get(bytes("visits")), "absent")));
        return reply;
    }

    private static String call(Handler router, String command) throws IOException {
        return text(router.handle(Command.of((Object[]) command.split(" ", -1))));
    }

    private static List<String> keys(KeyValueStore store) throws IOException {
        return new RemoteScan(Shard.create(store), new byte[0])
                .toList().stream().map(entry -> new String(entry.key(), UTF_8)).toList();
    }

    private static String text(Reply reply) {
        return switch (reply) {
            case Reply.Status status -> status.text();
            case Reply.Int number -> Long.toString(number.value());
            case Reply.Bulk bulk -> text(bulk.value(), "nil");
            default -> reply instanceof Reply.Failure ? "an error" : reply.toString();
        };
    }

    private static String text(byte @Nullable [] value, String absent) {
        return value == null ? absent : new String(value, UTF_8);
    }

    private static KeyValueStore open() throws IOException {
        return StorageEngine.named("map").open(DATA, StoreOptions.defaults().withDisk(new SimulatedDisk()));
    }
}
