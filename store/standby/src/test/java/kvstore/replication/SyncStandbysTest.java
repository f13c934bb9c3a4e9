package kvstore.replication;

import static kvstore.replication.Machine.bytes;
import static kvstore.replication.Machine.catchUp;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import kvstore.ForwardingStore;
import kvstore.KeyValueStore;
import kvstore.WriteBatch;
import kvstore.net.ServedStore;
import kvstore.net.memory.Leases;
import kvstore.net.memory.MemoryBudget;
import kvstore.net.server.QuorumReads;
import kvstore.net.v1.Change;
import kvstore.net.v1.Condition;
import kvstore.net.v1.Get;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.Write;
import kvstore.waiting.Eventually;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests synchronous replication, in which a write waits for standbys. */
class SyncStandbysTest {
    private final Machine here = new Machine();
    private final Machine there = new Machine();

    @Test
    void writeIsConfirmedAfterTheStandbyAcks() throws IOException {
        try (LeadingStore leader = here.lead(LeaderOptions.defaults().withConfirmations(1))) {
            DirectLink link = new DirectLink(leader);
            try (Standby standby = there.follow(link)) {
                catchUp(standby, link);
                long operation = leader.writeHere(new WriteBatch().put(bytes("a"), bytes("1")));

                standby.apply(leader.fetch(standby.request(0)));
                assertThat(leader.isConfirmed(operation)).isFalse();
                leader.fetch(standby.request(0));

                assertThat(leader.isConfirmed(operation)).isTrue();
                leader.write(new WriteBatch()); // has nothing left to wait for
            }
        }
    }

    @Test
    void standbyThatHasNotCopiedTheEntriesYetConfirmsNothing() throws IOException {
        try (LeadingStore leader = here.lead(LeaderOptions.defaults().withConfirmations(1))) {
            long operation = leader.writeHere(new WriteBatch().put(bytes("a"), bytes("1")));
            DirectLink link = new DirectLink(leader);
            try (Standby standby = there.follow(link)) {

                leader.fetch(standby.request(0));
                assertThat(leader.isConfirmed(operation)).isFalse();

                catchUp(standby, link);
                assertThat(leader.isConfirmed(operation)).isTrue();
            }
        }
    }

    @Test
    void standbyThatComesFromAnotherLeaderDoesNotConfirmAReadAtOnce() throws IOException {
        LeaderOptions one = LeaderOptions.defaults().withConfirmations(1);
        LeadingStore first = here.lead(one);
        DirectLink link = new DirectLink(first);
        try (Standby standby = there.follow(link)) {
            catchUp(standby, link);
            CompletableFuture<@Nullable Void> earlier = first.confirmLead();
            catchUp(standby, link);
            assertThat(earlier).isCompleted();
            first.close();

            try (LeadingStore second = here.lead(one)) {
                link.leader = second;
                CompletableFuture<@Nullable Void> read = second.confirmLead();

                second.fetch(standby.request(0)); // still refers to the first primary's round
                assertThat(read).isNotDone();
                catchUp(standby, link);

                assertThat(read).isCompleted();
            }
        }
    }

    @Test
    void readOfAWriteInFlightIsConfirmedOnlyOnceTheStandbyHasThatWrite() throws IOException {
        Queue<Runnable> onceVisible = new ArrayDeque<>();
        KeyValueStore engine = new ForwardingStore(here.open()) {
            @Override
            public void write(WriteBatch batch) throws IOException {
                super.write(batch);
                onceVisible.remove().run();
            }
        };
        LeaderOptions one = LeaderOptions.defaults().withConfirmations(1);
        try (LeadingStore leader = LeadingStore.open(engine, Machine.DIRECTORY, here.options(), one);
                Standby standby = there.follow(new DirectLink(leader))) {
            catchUp(standby, new DirectLink(leader));
            Queue<CompletableFuture<@Nullable Void>> reads = new ArrayDeque<>();
            onceVisible.add(() -> reads.add(leader.confirmLead()));
            leader.writeHere(new WriteBatch().put(bytes("a"), bytes("1")));

            leader.fetch(standby.request(0).toBuilder().setRound(1).build()); // acknowledges only the round
            assertThat(reads.element()).isNotDone();

            catchUp(standby, new DirectLink(leader));
            assertThat(reads.element()).isCompleted();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void conditionThatWritesNothingIsAQuorumRead(boolean holds) throws IOException {
        Write.Builder write = Write.newBuilder()
                .addConditions(Condition.newBuilder()
                        .setKey(ByteString.copyFromUtf8("a"))
                        .setAbsent(holds));
        if (!holds) {
            write.addChanges(Change.newBuilder().setKey(ByteString.copyFromUtf8("a")));
        }
        try (LeadingStore leader = here.lead(LeaderOptions.defaults().withConfirmations(1));
                Standby standby = there.follow(new DirectLink(leader))) {
            catchUp(standby, new DirectLink(leader));
            CompletableFuture<Reply> reply = new CompletableFuture<>();
            try (ServedStore served = new ServedStore(leader, "map")) { // closing waits for the evaluation
                new QuorumReads(served, leader::confirmLead)
                        .ask(List.of(Request.newBuilder().setWrite(write).build()), reply::complete);
            }
            assertThat(reply).isNotDone();

            catchUp(standby, new DirectLink(leader));
            assertThat(reply.join().hasWritten()).isTrue();
        }
    }

    @Test
    void valuesBeyondTheMemoryForUnconfirmedReadsAreReadAgain() throws Exception {
        byte[] value = new byte[200_000];
        MemoryBudget budget = new MemoryBudget(500_000);
        try (LeadingStore leader = here.lead(LeaderOptions.defaults())) {
            leader.put(bytes("a"), value);
        }
        try (LeadingStore leader = here.lead(LeaderOptions.defaults().withConfirmations(1));
                Standby standby = there.follow(new DirectLink(leader));
                ServedStore served = new ServedStore(leader, "map")) {
            catchUp(standby, new DirectLink(leader));
            QuorumReads reads = new QuorumReads(served, leader::confirmLead, new Leases(budget));
            Request get = Request.newBuilder()
                    .setGet(Get.newBuilder().setKey(ByteString.copyFromUtf8("a")))
                    .build();
            List<CompletableFuture<Reply>> replies = new ArrayList<>();

            for (int i = 0; i < 6; i++) {
                replies.add(new CompletableFuture<>());
                reads.ask(List.of(get), replies.getLast()::complete);
            }

            Eventually.isTrue(() -> budget.usedBytes() > value.length);
            Eventually.isTrue(() -> {
                assertThat(budget.usedBytes()).isLessThanOrEqualTo(budget.limit());
                catchUp(standby, new DirectLink(leader));
                return replies.stream().allMatch(CompletableFuture::isDone);
            });
            assertThat(replies)
                    .allMatch(reply -> reply.join().getFound().getValue().size() == value.length);
            Eventually.isTrue(() -> budget.usedBytes() == 0);
        }
    }

    @Test
    void writeWithoutAStandbyFailsAndSaysWhatIsMissing() throws IOException {
        LeaderOptions impatient = LeaderOptions.defaults().withConfirmations(1).withPatience(Duration.ofMillis(1));
        try (LeadingStore leader = here.lead(impatient)) {
            assertThatThrownBy(() -> leader.put(bytes("a"), bytes("1")))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("0 of 1 standbys");
        }
    }
}
