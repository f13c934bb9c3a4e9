package kvstore.cluster.state;

import static kvstore.cluster.state.TestStore.absent;
import static kvstore.cluster.state.TestStore.bytes;
import static kvstore.cluster.state.TestStore.change;
import static kvstore.cluster.state.TestStore.delete;
import static kvstore.cluster.state.TestStore.given;
import static kvstore.cluster.state.TestStore.numbered;
import static kvstore.cluster.state.TestStore.present;
import static kvstore.cluster.state.TestStore.put;
import static kvstore.cluster.state.TestStore.touch;
import static kvstore.cluster.state.TestStore.value;
import static kvstore.cluster.state.TestStore.version;
import static kvstore.cluster.state.TestStore.write;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import kvstore.net.v1.Change;
import kvstore.net.v1.Found;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Conditional writes. The rules are in {@code docs/contracts/cluster.md}. */
class ConditionsTest {
    @TempDir
    private Path directory;

    private TestStore store;

    @BeforeEach
    void open() throws IOException {
        store = TestStore.open(directory.resolve("store"));
    }

    @AfterEach
    void close() throws IOException {
        store.close();
    }

    @Test
    @DisplayName("Rule 1: the revision grows by one with each request that changes something")
    void revisions() throws IOException {
        store.at(0, put("a", "1"), put("b", "1"));
        store.at(0, write(change("c", "1"), change("d", "1")));
        assertThat(store.revision()).isEqualTo(3);

        store.at(0, given(put("a", "2"), absent("a")), touch("a", 1_000));

        assertThat(store.revision()).isEqualTo(3);
    }

    @Test
    @DisplayName(
            "Rule 2: a key never has the same version twice, also after it was deleted and the store was opened again")
    void versionsAreNotGivenAgain() throws IOException {
        long first = store.once(0, put("a", "1")).version();
        store.at(0, delete("a"));
        assertThat(store.get("a").getVersion()).isZero();
        store.reopen(directory.resolve("store"));

        long second = store.once(0, put("a", "1")).version();

        assertThat(second).isGreaterThan(first);
        assertThat(store.get("a").getVersion()).isEqualTo(second);
    }

    @Test
    @DisplayName("Rule 4: a put can require that the key is absent, is present, or has a version or a value")
    void eachCondition() throws IOException {
        long version = store.once(0, given(put("a", "1"), absent("a"))).version();

        assertThat(List.of(
                        store.once(0, given(put("a", "x"), absent("a"))).kind(),
                        store.once(0, given(put("b", "x"), present("b"))).kind(),
                        store.once(0, given(put("a", "x"), version("a", version + 1)))
                                .kind(),
                        store.once(0, given(put("a", "x"), value("a", "2"))).kind(),
                        store.once(0, given(delete("a"), version("a", 0))).kind()))
                .containsOnly(Outcome.Kind.REFUSED);
        assertThat(List.of(
                        store.once(0, given(put("a", "2"), present("a"))).kind(),
                        store.once(0, given(put("a", "3"), value("a", "2"))).kind(),
                        store.once(0, given(put("b", "1"), version("b", 0))).kind(),
                        store.once(
                                        0,
                                        given(
                                                delete("a"),
                                                version("a", store.get("a").getVersion())))
                                .kind()))
                .containsOnly(Outcome.Kind.DONE);
        assertThat(store.entries()).containsOnlyKeys("b");
    }

    @Test
    @DisplayName("Rule 4: a condition sees the changes before it in the same entry of the log")
    void changesOfTheSameEntryCount() throws IOException {
        List<Outcome> outcomes = store.at(
                        0,
                        given(put("lock", "x"), absent("lock")),
                        given(put("lock", "y"), absent("lock")),
                        delete("lock"),
                        given(put("lock", "z"), absent("lock")))
                .outcomes();

        assertThat(outcomes)
                .extracting(Outcome::kind)
                .containsExactly(Outcome.Kind.DONE, Outcome.Kind.REFUSED, Outcome.Kind.DONE, Outcome.Kind.DONE);
        assertThat(store.value("lock")).isEqualTo("z");
    }

    @Test
    @DisplayName("Rule 5: a rejected write changes nothing, and its response has the current entry")
    void aRefusalHasTheEntry() throws IOException {
        long version = store.once(0, put("b", "1")).version();

        Outcome refused = store.once(0, given(write(change("a", "2"), change("b", "2")), absent("a"), absent("b")));

        assertThat(refused)
                .isEqualTo(Outcome.refused(
                        2,
                        version,
                        Found.newBuilder()
                                .setValue(bytes("1"))
                                .setVersion(version)
                                .build()));
        assertThat(store.entries()).containsOnlyKeys("b").containsValue("1");
    }

    @Test
    @DisplayName("Rule 7: a batch is atomic, and its entries have one version")
    void aBatchHasOneVersion() throws IOException {
        store.at(0, given(write(change("a", "1"), change("b", "1"), change("c", "1")), absent("a"), absent("b")));

        assertThat(List.of(
                        store.get("a").getVersion(),
                        store.get("b").getVersion(),
                        store.get("c").getVersion()))
                .containsOnly(1L);
    }

    @Test
    @DisplayName("Rule 8: a retried write gets its first outcome, even a rejection, and is not applied again")
    void outcomesAreRemembered() throws IOException {
        long client = store.newClient();
        store.at(0, put("a", "1"));
        Outcome refused = store.once(0, numbered(client, 1, given(put("a", "2"), absent("a"))));
        Outcome done = store.once(0, numbered(client, 2, given(put("b", "1"), absent("b"))));
        store.reopen(directory.resolve("store"));

        assertThat(store.once(0, numbered(client, 1, given(put("a", "2"), absent("a")))))
                .isEqualTo(refused);
        assertThat(store.once(0, numbered(client, 2, given(put("b", "1"), absent("b")))))
                .isEqualTo(done);
    }

    @Test
    @DisplayName("Rule 8: the response to a retried rejected write omits the entry if it has changed since")
    void retriedRejectionReturnsNoOtherEntry() throws IOException {
        long client = store.newClient();
        store.at(0, put("a", "1"));
        store.at(0, numbered(client, 1, given(put("a", "2"), absent("a"))));
        store.at(0, delete("a"));

        Outcome again = store.once(0, numbered(client, 1, given(put("a", "2"), absent("a"))));

        assertThat(again).isEqualTo(Outcome.refused(1, 1, null));
        assertThat(store.value("a")).isEqualTo("absent");
    }

    @Test
    void aNumberThatIsUsedForAnotherWriteDoesNoHarm() throws IOException {
        long client = store.newClient();
        store.at(0, put("a", "1"));
        store.at(0, numbered(client, 1, given(put("a", "2"), present("a"), absent("a"))));

        Outcome other = store.once(0, numbered(client, 1, put("a", "3")));

        assertThat(other).isEqualTo(Outcome.refused(2, 1, null));
        assertThat(store.value("a")).isEqualTo("1");
    }

    @Test
    void aTouchIsConditionAndChange() throws IOException {
        Change.Builder touch = Change.newBuilder().setKind(Change.Kind.TOUCH).setKey(bytes("a"));

        Outcome refused = store.once(0, given(write(change("b", "1"), touch), absent("b")));

        assertThat(refused).isEqualTo(Outcome.refused(3, 0, Found.getDefaultInstance()));
        assertThat(store.entries()).isEmpty();
    }
}
