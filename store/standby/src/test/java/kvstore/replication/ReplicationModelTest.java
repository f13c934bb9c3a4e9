package kvstore.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.WriteBatch;
import kvstore.internal.WriteBatchInternal;
import kvstore.repeat.Setting;
import kvstore.replication.v1.Batch;
import kvstore.replication.v1.FetchRequest;
import kvstore.replication.v1.Refusal;
import kvstore.replication.v1.Refusal.Reason;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Compares the decisions of replication with simple models, on random histories. */
class ReplicationModelTest {
    private static final long STORE = 7;

    private final Random random = new Random(Setting.seed());

    /** A replica that records, for each of its operations, the ID of the timeline in which it was written. */
    private static final class Replica {
        private final List<Long> operations = new ArrayList<>();
        private Lineage lineage = Lineage.begin(STORE, 1);
        private int epoch = 1;

        /** The timeline that this replica leads, or 0 for a standby. */
        private long leads;
    }

    /** A read that waits for a confirmation round. */
    private record Read(long round, long position, CompletableFuture<@Nullable Void> done) {}

    @Test
    void aStandbyIsServedExactlyIfItsHistoryIsAPrefixOfAnUndeposedLeaders() {
        for (int run = 0; run < 100; run++) {
            List<Replica> replicas = Stream.generate(Replica::new).limit(4).toList();
            replicas.get(0).leads = 1;
            for (int step = 0; step < 60; step++) {
                Replica one = replicas.get(random.nextInt(replicas.size()));
                Replica other = replicas.get(random.nextInt(replicas.size()));
                long timeline = (1 + random.nextLong(1L << 40)) * (random.nextBoolean() ? 2 : -2);
                int action = random.nextInt(10);
                if (action == 0) {
                    promote(one, timeline);
                } else if (action == 1 && one.leads != 0) {
                    restart(one, timeline);
                } else if (action < 5 && one.leads != 0) {
                    one.operations.add(one.leads);
                } else if (one != other && other.leads != 0) {
                    fetch(one, other);
                }
                for (int i = 0; i < one.operations.size(); i++) {
                    assertThat(one.lineage.of(i + 1L).id())
                            .as("the timeline of operation %d in %s", i + 1, one.lineage)
                            .isEqualTo(one.operations.get(i));
                }
            }
        }
    }

    private static void promote(Replica replica, long timeline) {
        replica.lineage = replica.lineage.promoted(timeline, replica.operations.size());
        replica.leads = timeline;
        replica.epoch++;
        assertThat(replica.lineage.newest())
                .as("the timeline that a promotion begins")
                .isEqualTo(new Lineage.Timeline(timeline, replica.epoch, replica.operations.size()));
    }

    private static void restart(Replica leader, long timeline) {
        leader.lineage = leader.lineage.with(new Lineage.Timeline(timeline, leader.epoch, leader.operations.size()));
        leader.leads = timeline;
    }

    /** Checks the leader's decision. If it serves the standby, copies some of the missing operations. */
    private void fetch(Replica standby, Replica leader) {
        int after = standby.operations.size();
        int last = leader.operations.size();
        FetchRequest request = FetchRequest.newBuilder()
                .setFormat(DivergenceCheck.FIRST_FORMAT)
                .setStore(STORE)
                .setReign(standby.lineage.of(after).id())
                .setEpoch(standby.epoch)
                .setAfter(after)
                .build();
        boolean isPrefix = after <= last && leader.operations.subList(0, after).equals(standby.operations);
        Optional<Reason> expected = standby.epoch > leader.epoch
                ? Optional.of(Reason.REPLACED)
                : Optional.of(Reason.DIVERGED).filter(reason -> !isPrefix);

        assertThat(DivergenceCheck.refusal(request, DivergenceCheck.FIRST_FORMAT, leader.lineage, last)
                        .map(Refusal::getReason))
                .as(
                        "the refusal of a standby with epoch %d, timeline %d and %d operations, by a leader with %d operations and %s",
                        standby.epoch, request.getReign(), after, last, leader.lineage)
                .isEqualTo(expected);

        if (expected.isEmpty()) {
            standby.operations.addAll(leader.operations.subList(after, random.nextInt(after, last + 1)));
            standby.lineage = leader.lineage;
            standby.epoch = leader.epoch;
            standby.leads = 0;
        }
    }

    @Test
    void writesAndReadsCompleteExactlyWhenEnoughStandbysHaveAcknowledged() {
        for (int run = 0; run < 60; run++) {
            int needed = random.nextInt(4);
            StandbyProgress progress = new StandbyProgress(needed);
            long[] positions = {-1, -1, -1, -1}; // -1 until a standby connects
            long[] rounds = {-1, -1, -1, -1};
            List<Read> reads = new ArrayList<>();
            for (int last = 1; last < 25; last++) {
                if (random.nextInt(3) == 0) {
                    CompletableFuture<@Nullable Void> done = progress.beginRound(last);
                    reads.add(new Read(progress.lastRound(), last, done));
                }
                int standby = random.nextInt(positions.length);
                positions[standby] = random.nextLong(Math.max(0, positions[standby]), last + 1L);
                rounds[standby] = progress.lastRound();
                progress.heard(standby, positions[standby], rounds[standby]);
                String state = needed + " standbys needed, positions " + Arrays.toString(positions) + ", rounds "
                        + Arrays.toString(rounds);
                long write = 1L + random.nextInt(last);
                assertThat(progress.confirmed(write))
                        .as("whether write %d is confirmed; %s", write, state)
                        .isEqualTo(reached(positions, write) >= needed);
                for (Read read : reads) {
                    assertThat(read.done().isDone())
                            .as(
                                    "whether the read of round %d at position %d is done; %s",
                                    read.round(), read.position(), state)
                            .isEqualTo(needed == 0
                                    || Math.min(reached(rounds, read.round()), reached(positions, read.position()))
                                            >= needed);
                }
            }
        }
    }

    private static long reached(long[] values, long least) {
        return Arrays.stream(values).filter(value -> value >= least).count();
    }

    @Test
    void receivedBatchesKeepTheirOperationsAndAnyGapIsRejected() throws IOException {
        for (int run = 0; run < 100; run++) {
            long first = 1 + random.nextLong(1L << 40);
            List<Batch> messages = new ArrayList<>();
            long next = first;
            for (int count = random.nextInt(6); count > 0; count--) {
                WriteBatch batch = new WriteBatch();
                random.ints(1 + random.nextInt(4)).forEach(value -> batch.put(randomKey(), new byte[] {(byte) value}));
                messages.add(Batch.newBuilder()
                        .setFirst(next)
                        .setCount(batch.size())
                        .setOperations(bytes(batch))
                        .build());
                next += batch.size();
            }

            ReceivedBatches received = ReceivedBatches.of(messages, first);

            List<ByteString> sent = messages.stream().map(Batch::getOperations).toList();
            assertThat(received.each())
                    .map(ReplicationModelTest::bytes)
                    .as("each")
                    .isEqualTo(sent);
            assertThat(bytes(received.all())).as("all").isEqualTo(ByteString.copyFrom(sent));
            if (messages.size() > 1) {
                messages.remove(random.nextInt(messages.size() - 1));
                assertThatThrownBy(() -> ReceivedBatches.of(messages, first), "a batch is missing")
                        .isInstanceOf(IOException.class)
                        .satisfies(e -> assertThat(e).hasMessageContaining(" instead of "));
            }
        }
    }

    private static ByteString bytes(WriteBatch batch) {
        return ByteString.copyFrom(
                WriteBatchInternal.operations(batch).array(),
                0,
                WriteBatchInternal.operations(batch).byteSize());
    }

    @Test
    void anInterruptedCopyResumesWithExactlyTheLargerKeys() throws IOException {
        List<byte[]> keys = Stream.generate(this::randomKey)
                .limit(60)
                .sorted(Arrays::compareUnsigned)
                .toList();
        try (KeyValueStore copy = new Machine().open()) {
            for (byte[] last : keys) {
                copy.put(last, last);
                KeyRange rest = InitialCopy.rest(copy);
                for (byte[] key : keys) {
                    assertThat(rest.contains(key))
                            .as(
                                    "whether key 0x%s is copied after 0x%s",
                                    HexFormat.of().formatHex(key),
                                    HexFormat.of().formatHex(last))
                            .isEqualTo(Arrays.compareUnsigned(key, last) > 0);
                }
            }
        }
    }

    /** Returns a short key of boundary bytes, so that keys are often prefixes of each other. */
    private byte[] randomKey() {
        byte[] alphabet = {0, 1, 'a', (byte) 0x80, (byte) 0xff};
        byte[] key = new byte[1 + random.nextInt(3)];
        for (int i = 0; i < key.length; i++) {
            key[i] = alphabet[random.nextInt(alphabet.length)];
        }
        return key;
    }
}
