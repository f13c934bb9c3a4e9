package kvstore.cluster.scatter;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import kvstore.net.WatchReceiver;
import kvstore.net.link.Failures;
import kvstore.net.v1.Failure;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.WatchReply;
import kvstore.net.v1.WatchRequest;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A watch merged from several shards that step in any order. The rules are in {@code docs/contracts/cluster.md}. */
@Timeout(600)
class MergedWatchTest {
    private static final WatchRequest ALL = WatchRequest.getDefaultInstance();
    private static final WatchRequest ONLY_NEW =
            WatchRequest.newBuilder().setOnlyNew(true).build();

    private final Random random = new Random(Setting.seed());
    private final List<DrivenGroup> groups =
            IntStream.range(0, 3).mapToObj(i -> new DrivenGroup("g" + i)).toList();

    @Test
    @DisplayName(
            "Rules 12 and 13: each change of each shard is delivered once and in order, despite resets and failures")
    void itLooksLikeTheWatchOfOneStore() {
        for (int i = 0; i < Sample.of(500, 20_000); i++) {
            Random choices = new Random(Setting.seed() + i);
            List<DrivenGroup> some = groups(1 + choices.nextInt(4));
            some.forEach(group -> group.write(choices));
            CheckingClient client = new CheckingClient(some, choices.nextBoolean() ? ALL : ONLY_NEW);

            for (int step = 0; step < 200; step++) {
                disturb(some.get(choices.nextInt(some.size())), choices);
                if (choices.nextInt(3) == 0) {
                    client.read();
                }
            }

            finish(client, some, choices);
            assertThat(client.hasEverything())
                    .as("the client has everything, round %d", i)
                    .isTrue();
            client.close();
            assertThat(some).extracting(DrivenGroup::openWatches).containsOnly(0);
        }
    }

    private static List<DrivenGroup> groups(int count) {
        return IntStream.range(0, count).mapToObj(i -> new DrivenGroup("g" + i)).toList();
    }

    private static void disturb(DrivenGroup group, Random random) {
        switch (random.nextInt(40)) {
            case 0 -> group.forgetChanges();
            case 1 -> group.failWatches();
            case 2, 3, 4, 5, 6, 7 -> group.write(random);
            default -> group.step(random);
        }
    }

    /** Steps the client and the shards until all are idle. */
    private static void finish(CheckingClient client, List<DrivenGroup> groups, Random random) {
        boolean busy = true;
        while (busy) {
            busy = client.read();
            for (DrivenGroup group : groups) {
                busy |= group.step(random);
            }
        }
    }

    @Test
    void groupsMayCallBackAtTheSameMoment() throws Exception {
        CheckingClient client = new CheckingClient(groups, ALL);
        List<CompletableFuture<Void>> threads = new ArrayList<>();
        for (DrivenGroup group : groups) {
            Random choices = new Random(random.nextLong());
            threads.add(CompletableFuture.runAsync(
                    () -> {
                        for (int step = 0; step < Sample.of(5_000, 100_000); step++) {
                            disturb(group, choices);
                        }
                    },
                    work -> new Thread(work, group.group()).start()));
        }
        CompletableFuture<Void> all = CompletableFuture.allOf(threads.toArray(new CompletableFuture<?>[0]));

        while (!all.isDone()) {
            client.read();
        }
        all.get(5, TimeUnit.MINUTES);
        finish(client, groups, random);

        assertThat(client.hasEverything()).isTrue();
    }

    @Test
    void currentEntriesOfSmallGroupsComeInOneMessage() {
        groups.forEach(group -> group.write(random));
        Client client = new Client();
        var _ = MergedWatch.begin(ALL, List.copyOf(groups), client);

        stepAll();

        WatchReply first = client.replies.get(0);
        assertThat(first.getReset()).isTrue();
        assertThat(first.getReady()).isTrue();
        assertThat(first.getCursor().getRevisionsList()).hasSize(3);
    }

    @Test
    @DisplayName("Rule 13: a cursor that lacks a group leads to a reset")
    void aCursorThatLacksAGroupLeadsToAReset() {
        Client client = new Client();
        WatchRequest known =
                WatchRequest.newBuilder().setAfter(DrivenGroup.cursor("g1", 0)).build();
        var _ = MergedWatch.begin(known, List.copyOf(groups), client);

        stepAll();

        assertThat(client.replies.get(0).getReset()).isTrue();
    }

    @Test
    void changesOnlyWatchWaitsUntilAllShardsHaveStarted() {
        Client client = new Client();
        var _ = MergedWatch.begin(ONLY_NEW, List.copyOf(groups), client);

        groups.get(0).step(random);
        groups.get(1).step(random);
        assertThat(client.replies).isEmpty();
        groups.get(2).step(random);

        assertThat(client.replies).hasSize(1);
        assertThat(client.replies.get(0).getEventsList()).isEmpty();
    }

    @Test
    void whenOneGroupFailsTheWatchFailsAndTheOthersEnd() {
        Client client = new Client();
        var _ = MergedWatch.begin(ONLY_NEW, List.copyOf(groups), client);

        groups.get(1).failWatches();

        assertThat(client.failures).containsExactly(Failures.of(Reason.UNAVAILABLE, "g1 has no majority"));
        assertThat(groups).extracting(DrivenGroup::openWatches).containsOnly(0);
    }

    @Test
    void shardRejectionIsPropagated() {
        Client client = new Client();
        MergedWatch.Part picky = new MergedWatch.Part() {
            @Override
            public String group() {
                return "picky";
            }

            @Override
            public WatchReceiver.Source begin(WatchRequest request, WatchReceiver receiver) {
                throw new IllegalArgumentException(
                        "no such key: " + request.getKey().toStringUtf8());
            }
        };
        WatchRequest request =
                WatchRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build();

        var _ = MergedWatch.begin(request, List.of(picky), client);

        assertThat(client.failures).containsExactly(Failures.of(Reason.INVALID, "no such key: k"));
    }

    private void stepAll() {
        boolean busy = true;
        while (busy) {
            busy = false;
            for (DrivenGroup group : groups) {
                busy |= group.step(random);
            }
        }
    }

    /** A client that is always ready. */
    private static final class Client implements WatchReceiver {
        private final List<WatchReply> replies = new ArrayList<>();
        private final List<Failure> failures = new ArrayList<>();

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void send(WatchReply reply) {
            replies.add(reply);
        }

        @Override
        public void fail(Failure failure) {
            failures.add(failure);
        }
    }
}
