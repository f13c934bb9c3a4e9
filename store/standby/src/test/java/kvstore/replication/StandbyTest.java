package kvstore.replication;

import static kvstore.replication.Machine.bytes;
import static kvstore.replication.Machine.catchUp;
import static kvstore.replication.Machine.entries;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import kvstore.Durability;
import kvstore.Entry;
import kvstore.KeyValueStore;
import kvstore.WriteBatch;
import kvstore.io.sim.CrashState;
import kvstore.replication.v1.FetchRequest;
import kvstore.replication.v1.Refusal.Reason;
import org.junit.jupiter.api.Test;

/** Tests what a standby replicates, and from which interruptions it can resume. */
class StandbyTest {
    private final Machine here = new Machine();
    private final Machine there = new Machine();

    @Test
    void standbyMatchesItsLeader() throws IOException {
        try (LeadingStore leader = here.lead()) {
            leader.put(bytes("a"), bytes("1"));
            DirectLink link = new DirectLink(leader);
            try (Standby standby = there.follow(link)) {
                catchUp(standby, link);
                leader.put(bytes("b"), bytes("2"));
                leader.delete(bytes("a"));

                catchUp(standby, link);

                assertThat(entries(standby.store())).isEqualTo(Map.of("b", "2"));
                assertThat(standby.isWhole()).isTrue();
            }
        }
    }

    @Test
    void copyHasTheDeadlinesOfItsLeader() throws IOException {
        try (LeadingStore leader = here.lead()) {
            leader.put(bytes("first"), bytes("1"), Duration.ofHours(1));
            DirectLink link = new DirectLink(leader);
            try (Standby standby = there.follow(link)) {
                catchUp(standby, link);
                leader.put(bytes("later"), bytes("2"), Duration.ofHours(1));
                leader.put(bytes("stays"), bytes("3"));
                catchUp(standby, link);

                for (String key : List.of("first", "later", "stays")) {
                    Entry entry = Objects.requireNonNull(standby.store().find(bytes(key)));
                    Entry original = Objects.requireNonNull(leader.find(bytes(key)));
                    assertThat(entry.value()).isEqualTo(original.value());
                    assertThat(entry.expiry()).isEqualTo(original.expiry());
                    assertThat(entry.expiry().isEmpty()).isEqualTo(key.equals("stays"));
                }
            }
        }
    }

    @Test
    void standbyOfAnOlderVersionIsRefusedWhenTheFirstEntryExpires() throws IOException {
        try (LeadingStore leader = here.lead()) {
            DirectLink link = new DirectLink(leader);
            try (Standby standby = there.follow(link)) {
                catchUp(standby, link);
                FetchRequest old = standby.request(0).toBuilder().setFormat(1).build();
                assertThat(leader.fetch(old).hasRefusal()).isFalse();

                leader.put(bytes("a"), bytes("1"), Duration.ofHours(1));

                assertThat(leader.fetch(old).getRefusal().getReason()).isEqualTo(Reason.OLD_FORMAT);
                assertThat(leader.fetch(standby.request(0)).hasRefusal()).isFalse();
            }
        }
    }

    @Test
    void changesDuringTheFirstCopyAreInIt() throws IOException {
        try (LeadingStore leader = here.lead()) {
            for (String key : List.of("a", "b", "c", "d")) {
                leader.put(bytes(key), bytes("old"));
            }
            DirectLink link = new DirectLink(leader);
            List<String> left = new ArrayList<>(List.of("d", "c", "b", "a"));
            link.beforeEntry = () -> {
                if (!left.isEmpty()) {
                    String key = left.remove(0);
                    leader.write(new WriteBatch().delete(bytes(key)).put(bytes("new " + key), bytes("new")));
                }
            };
            try (Standby standby = there.follow(link)) {
                standby.copy(link, entries -> {});
                assertThat(standby.isWhole()).isFalse();

                catchUp(standby, link);

                assertThat(entries(standby.store())).isEqualTo(entries(leader));
                assertThat(standby.isWhole()).isTrue();
            }
        }
    }

    @Test
    void interruptedCopyResumesAfterItsLastKey() throws IOException {
        try (LeadingStore leader = here.lead()) {
            byte[] large = new byte[600 << 10];
            for (String key : List.of("a", "b", "c", "d", "e")) {
                leader.put(bytes(key), large);
            }
            DirectLink link = new DirectLink(leader);
            int[] entriesLeft = {3};
            link.beforeEntry = () -> {
                if (entriesLeft[0]-- == 0) {
                    link.leader = null;
                }
            };
            Standby interrupted = there.follow(link);
            assertThatThrownBy(() -> interrupted.copy(link, entries -> {})).isInstanceOf(LeaderAwayException.class);
            there.kill();
            link.leader = leader;
            List<Long> copied = new ArrayList<>();

            try (Standby standby = there.follow(link)) {
                standby.copy(link, copied::add);
                catchUp(standby, link);

                assertThat(copied.getLast()).isEqualTo(3);
                assertThat(entries(standby.store())).isEqualTo(entries(leader));
            }
        }
    }

    @Test
    void copyIsAStateOfItsLeaderAfterAPowerCutAtAnyMoment() throws IOException {
        try (LeadingStore leader = here.lead()) {
            DirectLink link = new DirectLink(leader);
            List<Map<String, String>> states = new ArrayList<>();
            states.add(entries(leader));
            int followedFrom;
            try (Standby standby = there.follow(link)) {
                catchUp(standby, link);
                followedFrom = there.disk.operationCount();
                for (int i = 0; i < 4; i++) {
                    leader.write(new WriteBatch()
                            .put(bytes("k" + i % 2), bytes("v" + i))
                            .put(bytes("last"), bytes("v" + i)));
                    states.add(entries(leader));
                    catchUp(standby, link);
                }
            }

            for (int moment = followedFrom; moment <= there.disk.operationCount(); moment++) {
                for (CrashState crash : there.disk.history().statesAfter(moment, 1)) {
                    Machine machine = new Machine(crash.disk());
                    try (Standby standby = machine.follow(link)) {
                        assertThat(states).as(crash::describe).contains(entries(standby.store()));
                        catchUp(standby, link);
                        assertThat(entries(standby.store())).as(crash::describe).isEqualTo(entries(leader));
                    }
                }
            }
        }
    }

    @Test
    void standbyResumesAfterAnyPowerLossOfTheLeader() throws IOException {
        DirectLink link;
        int followedFrom;
        try (LeadingStore leader = here.lead()) {
            link = new DirectLink(leader);
            try (Standby standby = there.follow(link)) {
                catchUp(standby, link);
                followedFrom = here.disk.operationCount();
                leader.put(bytes("a"), bytes("1"));
                catchUp(standby, link);
                int seen = here.disk.operationCount();
                leader.put(bytes("b"), bytes("2"));
                leader.put(bytes("c"), bytes("3"));
                followedFrom = Math.max(followedFrom, seen);
            }
        }

        for (int moment = followedFrom; moment <= here.disk.operationCount(); moment++) {
            for (CrashState crash : here.disk.history().statesAfter(moment, 1)) {
                try (LeadingStore leader = new Machine(crash.disk()).lead()) {
                    Machine copy = new Machine(there.disk.killed());
                    link.leader = leader;
                    try (Standby standby = copy.follow(link)) {
                        catchUp(standby, link);
                        assertThat(entries(standby.store())).as(crash::describe).isEqualTo(entries(leader));
                    }
                }
            }
        }
    }

    @Test
    void noPowerCutLeavesAChangeOnTheStandbyAlone() throws IOException {
        here.durability = Durability.OS;
        LeadingStore leader = here.lead();
        DirectLink link = new DirectLink(leader);
        try (Standby standby = there.follow(link)) {
            catchUp(standby, link);
            leader.put(bytes("a"), bytes("1"));

            catchUp(standby, link);
            here.losePower();

            try (KeyValueStore left = here.open()) {
                assertThat(entries(left)).isEqualTo(entries(standby.store()));
            }
        }
    }

    @Test
    void leaderThatForgotTheChangesSaysSo() throws IOException {
        try (LeadingStore leader = here.lead()) {
            DirectLink link = new DirectLink(leader);
            try (Standby standby = there.follow(link)) {
                catchUp(standby, link);
                for (int i = 0; i < 10; i++) {
                    leader.put(bytes("k"), new byte[(int) Machine.KEEP_BYTES / 4]);
                }

                assertThatThrownBy(() -> catchUp(standby, link))
                        .isInstanceOfSatisfying(
                                RefusedStandbyException.class,
                                refused -> assertThat(refused.reason()).isEqualTo(Reason.TOO_FAR_BEHIND))
                        .hasMessageContaining("start a new standby");
            }
        }
    }

    @Test
    void slowStandbyGetsChangesFromManyFiles() throws IOException {
        try (LeadingStore leader = here.lead()) {
            DirectLink link = new DirectLink(leader);
            try (Standby standby = there.follow(link)) {
                catchUp(standby, link);
                for (int i = 0; i < 50; i++) {
                    leader.put(bytes("k" + i), new byte[1000]);
                }

                catchUp(standby, link);

                assertThat(entries(standby.store())).isEqualTo(entries(leader));
            }
        }
    }

    @Test
    void copyThatAnotherProgramHasChangedIsFoundOut() throws IOException {
        try (LeadingStore leader = here.lead()) {
            leader.put(bytes("a"), bytes("1"));
            DirectLink link = new DirectLink(leader);
            try (Standby standby = there.follow(link)) {
                catchUp(standby, link);
                leader.put(bytes("b"), bytes("2"));
                catchUp(standby, link);
            }
            try (KeyValueStore store = there.open()) {
                store.put(bytes("foreign"), bytes("x"));
            }

            assertThatThrownBy(() -> there.follow(link)).hasMessageContaining("another program has written");
        }
    }

    @Test
    void storeWithDataOfItsOwnIsNotOverwritten() throws IOException {
        try (KeyValueStore store = there.open()) {
            store.put(bytes("mine"), bytes("x"));
        }
        try (LeadingStore leader = here.lead()) {
            assertThatThrownBy(() -> there.follow(new DirectLink(leader)))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("a store of its own");
        }
    }
}
