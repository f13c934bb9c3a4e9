package kvstore.replication;

import static kvstore.replication.Machine.bytes;
import static kvstore.replication.Machine.catchUp;
import static kvstore.replication.Machine.entries;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.replication.v1.FetchReply;
import kvstore.replication.v1.FetchRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the promotion of a standby that lacks the last write of its primary. */
class SwitchoverTest {
    private final Machine first = new Machine();
    private final Machine second = new Machine();
    private final Machine third = new Machine();
    private final LeadingStore primary = first.lead();
    private final DirectLink link = new DirectLink(primary);
    private final List<String> notes = new ArrayList<>();

    SwitchoverTest() throws IOException {
        primary.put(bytes("a"), bytes("old"));
        for (Machine machine : List.of(second, third)) {
            try (Standby standby = machine.follow(link)) {
                catchUp(standby, link);
            }
        }
        primary.put(bytes("a"), bytes("new"));
    }

    @AfterEach
    void close() throws IOException {
        primary.close();
    }

    @Test
    void runningPrimaryIsFencedAndLosesNoWrite() throws IOException {
        LeaderLink racing = through(request -> {
            if (request.getFence()) {
                primary.put(bytes("last"), bytes("1"));
            }
            return link.fetch(request);
        });

        assertThat(promote(second, racing).fenced()).isTrue();

        assertThat(notes).singleElement().asString().startsWith("fencing");
        assertThatThrownBy(() -> primary.put(bytes("b"), bytes("2"))).isInstanceOf(NotLeaderException.class);
        try (LeadingStore promoted = second.lead()) {
            assertThat(entries(promoted)).isEqualTo(Map.of("a", "new", "last", "1"));
        }
    }

    @Test
    void fencedPrimaryLearnsItsSuccessorAndFollowsIt() throws IOException {
        promote(second, link);

        try (LeadingStore promoted = second.lead()) {
            assertThat(Succession.isReplaced(link, promoted.role().announcement("here:2")))
                    .isTrue();
            assertThatThrownBy(() -> primary.get(bytes("a"))).hasMessageContaining("here:2 leads since");
            primary.close();
            promoted.put(bytes("b"), bytes("2"));
            try (Standby old = first.follow(new DirectLink(promoted))) {
                catchUp(old, new DirectLink(promoted));
                assertThat(entries(old.store())).isEqualTo(entries(promoted));
            }
        }
    }

    @Test
    void unreachablePrimaryIsLeftBehindWithANote() throws IOException {
        link.leader = null;

        assertThat(promote(second, link).fenced()).isFalse();

        assertThat(notes).singleElement().asString().contains("without the writes");
        second.lead().close();
    }

    @Test
    void promotionThatLosesTheResponseToItsFenceIsCompletedOnlyByTheSameStandby() throws IOException {
        LeaderLink breaking = through(request -> {
            FetchReply reply = link.fetch(request);
            if (reply.getFenced()) {
                throw new LeaderAwayException("connection lost", new IOException());
            }
            return reply;
        });

        assertRemainsStandby(second, breaking, "run the same command again");
        assertRemainsStandby(third, link, "was replaced");
        assertThat(promote(second, link).fenced()).isTrue();
    }

    @Test
    void cloneOfAPromotedStandbyIsNotPromotedToo() throws IOException {
        Machine clone = new Machine(second.disk
                .history()
                .state("after " + second.disk.operationCount() + ": none")
                .disk());

        assertThat(promote(second, link).fenced()).isTrue();

        assertRemainsStandby(clone, link, "was replaced");
    }

    @Test
    void primaryThatIgnoresTheFenceIsNotAbandoned() {
        assertRemainsStandby(
                second,
                through(request -> link.fetch(request.toBuilder().clearFence().build())),
                "cannot be fenced");
    }

    @Test
    void primaryThatRejectsTheCertificateIsNotTakenForUnreachable() {
        LeaderLink denied = through(request -> {
            throw new LeaderAwayException("it refuses", new IOException(), true);
        });

        assertRemainsStandby(second, denied, "--certs");
        assertRemainsStandby(second, denied, "stop the server first");
    }

    @Test
    void refusalSaysWhatToDoIfThePrimaryHasBecomeAStandby() {
        LeaderLink standby = through(request -> {
            throw new IOException("name a primary that runs kv serve");
        });

        assertRemainsStandby(second, standby, "stop the server first");
    }

    @Test
    void otherStoreAtTheAddressIsNotFenced() throws IOException {
        try (LeadingStore other = new Machine().lead()) {
            assertRemainsStandby(second, new DirectLink(other), "stop the server first");

            other.put(bytes("b"), bytes("2"));
        }
    }

    private void assertRemainsStandby(Machine machine, LeaderLink leader, String advice) {
        assertThatThrownBy(() -> promote(machine, leader)).hasMessageContaining(advice);
        assertThatThrownBy(machine::lead).isInstanceOf(NotLeaderException.class);
    }

    private Promotion.Result promote(Machine machine, LeaderLink leader) throws IOException {
        return Promotion.run(
                machine.open(), Machine.DIRECTORY, machine.options(), address -> leader, Machine::nextId, notes::add);
    }

    private interface Fetch {
        FetchReply send(FetchRequest request) throws IOException;
    }

    private LeaderLink through(Fetch fetch) {
        return new LeaderLink() {
            @Override
            public FetchReply fetch(FetchRequest request) throws IOException {
                return fetch.send(request);
            }

            @Override
            public Cursor scan(KeyRange range) throws IOException {
                return link.scan(range);
            }

            @Override
            public String address() {
                return link.address();
            }

            @Override
            public void close() {}
        };
    }
}
