package kvstore.net.store;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import kvstore.Durability;
import kvstore.ForwardingStore;
import kvstore.Limits;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.WriteBatch;
import kvstore.io.sim.SimulatedDisk;
import kvstore.net.link.Failures;
import kvstore.net.link.NetworkThread;
import kvstore.net.v1.Change;
import kvstore.net.v1.Condition;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.Write;
import kvstore.repeat.LongTest;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Batching of writes that arrive together. They run in the test thread, so the test never waits. */
class GroupedWritesTest {
    /** Records how many writes were acknowledged when a batch arrives, and writes the batch if the disk is healthy. */
    private static final class Disk extends ForwardingStore {
        private final List<Reply> replies;
        private final List<Integer> answeredBefore = new ArrayList<>();
        private boolean isFull;
        private Runnable beforeWrite = () -> {};

        Disk(List<Reply> replies) throws IOException {
            super(StorageEngine.named("map")
                    .open(Path.of("/data"), StoreOptions.defaults().withDisk(new SimulatedDisk())));
            this.replies = replies;
        }

        @Override
        public void write(WriteBatch batch) throws IOException {
            answeredBefore.add(replies.size());
            beforeWrite.run();
            if (isFull) {
                throw new IOException("the disk is full");
            }
            super.write(batch);
        }
    }

    private final List<Reply> replies = new ArrayList<>();
    private final Disk store = new Disk(replies);

    GroupedWritesTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        store.close();
    }

    @Test
    void writesThatArriveTogetherShareAnFsync() throws IOException {
        ask(IntStream.range(0, 500).mapToObj(i -> put(i, "key", "value" + i)).toList());

        assertThat(store.answeredBefore)
                .as("batches for 500 writes; each of them costs an fsync")
                .hasSize(1);
        assertThat(store.get("key".getBytes(UTF_8)))
                .asString(UTF_8)
                .as("what the last write has put")
                .isEqualTo("value499");
    }

    @Test
    void theWritesThatAnEventLoopReadsInOneTurnShareAGroupAndItsFailure() throws Exception {
        GroupedWrites writes = new GroupedWrites(store, new ServedChanges(store), Durability.SYNC, Runnable::run);
        store.isFull = true;
        EventLoopGroup loop = NetworkThread.group(1, "test");
        try {
            loop.submit(() -> {
                        for (int connection = 0; connection < 3; connection++) {
                            writes.add(put(connection, "key", "value"), replies::add);
                            writes.begin();
                        }
                    })
                    .get();
        } finally {
            var _ = loop.shutdownGracefully(0, 1, TimeUnit.MINUTES).await();
        }

        assertThat(store.answeredBefore).as("batches for three connections").hasSize(1);
        assertThat(replies).hasSize(3).allMatch(Reply::hasFailure);
    }

    @Test
    void aLargeGroupDoesNotHideAnFsyncOnTheCallingThread() {
        int groups = 500;
        List<Runnable> handoffs = new ArrayList<>();
        GroupedWrites writes = new GroupedWrites(store, new ServedChanges(store), Durability.SYNC, task -> {
            handoffs.add(task);
            task.run();
        });
        store.beforeWrite = () -> {
            for (long began = System.nanoTime(); System.nanoTime() - began < 150_000; ) {
                Thread.onSpinWait(); // the fsync of a fast disk
            }
        };

        for (int group = 0; group < groups; group++) {
            IntStream.range(0, 100).forEach(i -> writes.add(put(i, "key", ""), _ -> {}));
            writes.begin();
        }

        assertThat(handoffs).hasSize(groups);
    }

    @Test
    void aWriteIsAnsweredOnceItIsOnTheDisk() {
        ask(List.of(put(1, "fig", "ripe"), put(2, "pear", "green")));

        assertThat(store.answeredBefore)
                .as("writes that were answered before their batch was written; a crash would lose them (P1)")
                .containsExactly(0);
    }

    @Test
    void aGroupEndsAtOneMebibyte() {
        String large = "x".repeat(600 << 10);

        ask(List.of(put(1, "a", large), put(2, "b", large), put(3, "c", large + large), put(4, "d", "small")));

        assertThat(store.answeredBefore)
                .as("writes that were answered before each batch; 3 is larger than a group, and so a group of its own")
                .containsExactly(0, 1, 2, 3);
    }

    @Test
    void aGroupMayHaveExactlyOneMebibyte() {
        int half = 1 << 19;
        int overhead = put(1, "a", "x".repeat(half)).getSerializedSize() - half;
        String value = "x".repeat(half - overhead);

        ask(List.of(put(1, "a", value), put(2, "b", value), put(3, "c", "")));

        assertThat(store.answeredBefore).as("the first write of each group").containsExactly(0, 2);
    }

    @Test
    void ifTheDiskFailsEachWriteOfTheGroupHasFailed() {
        store.isFull = true;

        ask(List.of(put(1, "fig", "ripe"), put(2, "", "no key"), put(3, "pear", "green")));

        assertThat(replies)
                .extracting(reply ->
                        reply.hasFailure() ? reply.getFailure().getReason().name() : "done")
                .as("what each client is told; the second write is wrong, whatever the disk does")
                .containsExactly("FAILED", "INVALID", "FAILED");
    }

    @Test
    void uncheckedExceptionOfTheStoreIsReportedToEachWrite() {
        RuntimeException thrown = new UnsupportedOperationException("the store is read-only");
        store.beforeWrite = () -> {
            throw thrown;
        };

        ask(List.of(put(1, "fig", "ripe"), put(2, "pear", "green")));

        assertThat(replies).extracting(Reply::getFailure).containsOnly(Failures.of(thrown));
    }

    @Test
    void errorOfTheStoreFailsEachWrite() {
        store.beforeWrite = () -> {
            throw new StackOverflowError("thrown by the test's store");
        };

        ask(List.of(put(1, "fig", "ripe"), put(2, "pear", "green")));

        assertThat(replies).allMatch(Reply::hasFailure);
    }

    @Test
    void refusedConditionFailsWithItsGroup() {
        store.isFull = true;
        Condition.Builder absent = Condition.newBuilder().setAbsent(true);

        ask(List.of(put(1, absent, "first"), put(2, absent, "second")));

        assertThat(replies).allMatch(Reply::hasFailure);
    }

    @Test
    void aWrongWriteFailsAloneAndEntirely() throws IOException {
        Request halfWrong = Request.newBuilder()
                .setId(2)
                .setWrite(Write.newBuilder()
                        .addChanges(Change.newBuilder().setKey(copyFromUtf8("half")))
                        .addChanges(Change.newBuilder().setKey(ByteString.EMPTY)))
                .build();

        ask(List.of(put(1, "a", ""), halfWrong, put(3, "b", "")));

        assertThat(replies)
                .filteredOn(Reply::hasFailure)
                .singleElement()
                .satisfies(reply -> assertThat(reply.getId()).isEqualTo(2))
                .satisfies(reply -> assertThat(reply.getFailure().getReason()).isEqualTo(Reason.INVALID));
        assertThat(store.get("half".getBytes(UTF_8))).isNull();
        assertThat(store.get("b".getBytes(UTF_8))).isNotNull();
    }

    /** The writes arrive together, so their conditions are evaluated before any of them is in the store. */
    @Test
    void aConditionSeesTheWritesBeforeIt() throws IOException {
        Condition.Builder absent = Condition.newBuilder().setAbsent(true);
        List<Request> requests = new ArrayList<>(
                IntStream.range(0, 100).mapToObj(i -> put(i, "other" + i, "")).toList());
        requests.add(put(100, absent, "first"));
        requests.add(put(101, absent, "second"));
        requests.add(put(102, Condition.newBuilder().setValue(copyFromUtf8("first")), "third"));

        ask(requests);

        assertThat(replies.get(100).getWritten().getRefusedCondition()).isZero();
        assertThat(replies.get(101).getWritten().getRefusedCondition()).isEqualTo(1);
        assertThat(replies.get(101).getWritten().getCurrent().getValue()).isEqualTo(copyFromUtf8("first"));
        assertThat(replies.get(102).getWritten().getRefusedCondition()).isZero();
        assertThat(store.get("key".getBytes(UTF_8))).isEqualTo("third".getBytes(UTF_8));
    }

    @Test
    void aRefusedWriteChangesNothing() throws IOException {
        Write.Builder write = Write.newBuilder()
                .addConditions(Condition.newBuilder().setKey(copyFromUtf8("a")).setAbsent(true))
                .addConditions(Condition.newBuilder().setKey(copyFromUtf8("b")).setAbsent(false))
                .addChanges(Change.newBuilder().setKey(copyFromUtf8("a")));

        ask(List.of(Request.newBuilder().setWrite(write).build()));

        assertThat(replies.get(0).getWritten().getRefusedCondition()).isEqualTo(2);
        assertThat(replies.get(0).getWritten().getCurrent().hasValue()).isFalse();
        assertThat(store.get("a".getBytes(UTF_8))).isNull();
    }

    @Test
    void writesOfRandomSizesFormFullGroupsInOrder() {
        Random random = new Random(Setting.seed());
        List<Request> requests = IntStream.range(0, 40)
                .mapToObj(i -> put(i, "key", "x".repeat(random.nextInt(random.nextInt(12) == 0 ? 1_500_000 : 300_000))))
                .toList();
        List<Integer> groupStarts = new ArrayList<>();
        int bytes = 0;
        for (int i = 0; i < requests.size(); i++) {
            bytes += requests.get(i).getSerializedSize();
            if (i == 0 || bytes > 1 << 20) {
                groupStarts.add(i);
                bytes = requests.get(i).getSerializedSize();
            }
        }

        ask(requests);

        assertThat(store.answeredBefore)
                .as("the first write of each group; a group takes writes as long as they fit into 1 MiB")
                .isEqualTo(groupStarts);
    }

    @Test
    void touchesOfLargeValuesMoveToLaterGroupsInsteadOfFailing() throws IOException {
        store.put("key".getBytes(UTF_8), new byte[1 << 20]);
        store.answeredBefore.clear();

        ask(IntStream.range(0, 6)
                .mapToObj(i ->
                        write(i, Change.newBuilder().setKind(Change.Kind.TOUCH).setTtlMillis(100_000L * (i + 1))))
                .toList());

        assertThat(replies).allMatch(Reply::hasWritten);
        assertThat(store.answeredBefore).containsExactly(0, 2, 4);
    }

    @Test
    @LongTest
    void keepingTheTtlLimitsTheValueOnlyIfTheKeyExpires() throws IOException {
        Change.Builder largest =
                Change.newBuilder().setKeepTtl(true).setValue(ByteString.copyFrom(new byte[Limits.MAX_VALUE_BYTES]));
        store.put("key".getBytes(UTF_8), new byte[1], Duration.ofHours(1));

        ask(List.of(write(1, largest), put(2, "key", "for ever"), write(3, largest)));

        assertThat(replies.get(0).getFailure().getMessage()).contains("a value that expires");
        assertThat(replies.get(2).hasWritten()).as("%s", replies.get(2)).isTrue();
    }

    private static Request write(long id, Change.Builder change) {
        return Request.newBuilder()
                .setId(id)
                .setWrite(Write.newBuilder().addChanges(change.setKey(copyFromUtf8("key"))))
                .build();
    }

    private static Request put(long id, Condition.Builder condition, String value) {
        Change.Builder change = Change.newBuilder().setKey(copyFromUtf8("key")).setValue(copyFromUtf8(value));
        return Request.newBuilder()
                .setId(id)
                .setWrite(Write.newBuilder()
                        .addConditions(condition.setKey(copyFromUtf8("key")))
                        .addChanges(change))
                .build();
    }

    private void ask(List<Request> requests) {
        GroupedWrites writes = new GroupedWrites(store, new ServedChanges(store), Durability.SYNC, Runnable::run);
        requests.forEach(request -> writes.add(request, reply -> {
            assertThat(replies)
                    .as("replies; there are more than writes, so a write was not taken out of the queue")
                    .hasSizeLessThan(requests.size());
            replies.add(reply);
        }));
        writes.begin();
        assertThat(replies)
                .extracting(Reply::getId)
                .as("numbers of the replies; each write gets one, with its own number")
                .containsExactlyElementsOf(requests.stream().map(Request::getId).toList());
    }

    private static Request put(long id, String key, String value) {
        Change.Builder change = Change.newBuilder().setKey(copyFromUtf8(key)).setValue(copyFromUtf8(value));
        return Request.newBuilder()
                .setId(id)
                .setWrite(Write.newBuilder().addChanges(change))
                .build();
    }
}
