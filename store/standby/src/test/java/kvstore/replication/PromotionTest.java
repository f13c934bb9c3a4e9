package kvstore.replication;

import static kvstore.replication.Machine.bytes;
import static kvstore.replication.Machine.catchUp;
import static kvstore.replication.Machine.entries;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Map;
import kvstore.replication.v1.FetchReply;
import kvstore.replication.v1.Refusal.Reason;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests promotion of a standby and the return of the old primary. */
class PromotionTest {
    private final Machine first = new Machine();
    private final Machine second = new Machine();
    private final Machine third = new Machine();

    /** Replicates a store with one key to two standbys, then stops all three. */
    @BeforeEach
    void copyTwice() throws IOException {
        try (LeadingStore leader = first.lead()) {
            DirectLink link = new DirectLink(leader);
            try (Standby one = second.follow(link);
                    Standby other = third.follow(link)) {
                leader.put(bytes("a"), bytes("1"));
                catchUp(one, link);
                catchUp(other, link);
            }
        }
    }

    @Test
    void standbyRefusesToLeadUntilItIsPromoted() throws IOException {
        assertThatThrownBy(second::lead).isInstanceOf(NotLeaderException.class).hasMessageContaining("kv promote");

        assertThat(second.promote()).isEqualTo("leader:1");

        try (LeadingStore leader = second.lead()) {
            leader.put(bytes("b"), bytes("2"));
            assertThat(entries(leader)).isEqualTo(Map.of("a", "1", "b", "2"));
        }
    }

    @Test
    void otherStandbyFollowsThePromotedOneWithoutANewCopy() throws IOException {
        second.promote();
        try (LeadingStore leader = second.lead()) {
            leader.put(bytes("b"), bytes("2"));
            DirectLink link = new DirectLink(leader);
            try (Standby other = third.follow(link)) {
                assertThat(other.isCopying()).isFalse();
                catchUp(other, link);
                assertThat(entries(other.store())).isEqualTo(entries(leader));
            }
        }
    }

    @Test
    void oldLeaderFollowsIfItHasNothingThatTheNewOneLacks() throws IOException {
        second.promote();
        try (LeadingStore leader = second.lead()) {
            leader.put(bytes("b"), bytes("2"));
            DirectLink link = new DirectLink(leader);
            try (Standby old = first.follow(link)) {
                catchUp(old, link);
                assertThat(entries(old.store())).isEqualTo(entries(leader));
            }
        }
    }

    @Test
    void divergedOldLeaderMustResync() throws IOException {
        try (LeadingStore old = first.lead()) {
            old.put(bytes("lost"), bytes("x"));
        }
        second.promote();
        try (LeadingStore leader = second.lead()) {
            leader.put(bytes("b"), bytes("2"));

            assertThatThrownBy(() -> first.follow(new DirectLink(leader)))
                    .isInstanceOfSatisfying(
                            RefusedStandbyException.class,
                            refused -> assertThat(refused.reason()).isEqualTo(Reason.DIVERGED))
                    .hasMessageContaining("start a new standby");
        }
    }

    @Test
    void oldLeaderStopsWhenItHearsOfTheNewOne() throws IOException {
        second.promote();
        try (LeadingStore leader = second.lead();
                LeadingStore old = first.lead()) {
            DirectLink toNew = new DirectLink(leader);
            leader.put(bytes("b"), bytes("2"));
            try (Standby other = third.follow(toNew)) {
                catchUp(other, toNew);

                FetchReply reply = old.fetch(other.request(0));

                assertThat(reply.getRefusal().getReason()).isEqualTo(Reason.REPLACED);
                assertThatThrownBy(() -> old.put(bytes("c"), bytes("3")))
                        .isInstanceOf(NotLeaderException.class)
                        .hasMessageContaining("was replaced");
            }
        }
        assertThatThrownBy(first::lead).isInstanceOf(NotLeaderException.class);
    }

    @Test
    void promotionNotifiesTheOldLeader() throws IOException {
        second.promote();
        try (LeadingStore leader = second.lead();
                LeadingStore old = first.lead()) {
            assertThat(leader.role().predecessor()).isEqualTo("leader:1");

            assertThat(Succession.isReplaced(new DirectLink(old), leader.role().announcement("here:2")))
                    .isTrue();

            assertThatThrownBy(() -> old.get(bytes("a"))).hasMessageContaining("here:2 leads since");
        }
    }

    @Test
    void standbyOfAnOlderVersionIsRefusedByName() throws IOException {
        try (LeadingStore leader = first.lead()) {
            DirectLink link = new DirectLink(leader);
            try (Standby standby = second.follow(link)) {
                FetchReply reply =
                        leader.fetch(standby.request(0).toBuilder().setFormat(0).build());

                assertThat(reply.getRefusal().getReason()).isEqualTo(Reason.OLD_FORMAT);
                assertThat(reply.getRefusal().getMessage()).contains("upgrade it");
            }
        }
    }

    @Test
    void copyOfAnotherStoreIsRefused() throws IOException {
        Machine other = new Machine();
        try (LeadingStore leader = other.lead()) {
            DirectLink link = new DirectLink(leader);
            try (Standby standby = second.follow(link)) {
                assertThatThrownBy(() -> catchUp(standby, link)).hasMessageContaining("another store");
            }
        }
    }
}
