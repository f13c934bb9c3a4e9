package kvstore.cluster.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NewName;
import org.junit.jupiter.api.Test;

class NameAssignerTest {
    private static final List<Member> MEMBERS = Stream.of("n1-00000a", "n3-00000b", "kv-2-00000c")
            .map(id -> Member.newBuilder().setId(id).build())
            .toList();

    private final AtomicLong nanos = new AtomicLong();
    private final NameAssigner names = new NameAssigner(ClusterTiming.DEFAULT, nanos::get);

    private String give(String wanted, String replaces) {
        return names.give(
                MEMBERS,
                NewName.newBuilder().setWanted(wanted).setReplaces(replaces).build());
    }

    @Test
    void nodesThatJoinAtTheSameMomentGetDifferentNames() {
        assertThat(give("", "")).isEqualTo("n2");
        assertThat(give("", "")).isEqualTo("n4");
    }

    @Test
    void aNameIsFreeAgainIfItsNodeNeverCame() {
        assertThat(give("", "")).isEqualTo("n2");

        nanos.addAndGet(TimeUnit.HOURS.toNanos(2));

        assertThat(give("", "")).isEqualTo("n2");
    }

    @Test
    void aNodeThatReplacesAnotherOneGetsItsName() {
        assertThat(give("", "kv-2")).isEqualTo("kv-2");
        assertThat(give("n3", "n3-00000b")).isEqualTo("n3");
    }

    @Test
    void aNameThatIsTakenIsRefused() {
        assertThatThrownBy(() -> give("kv-2", ""))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("the cluster has a node kv-2 already");
    }
}
