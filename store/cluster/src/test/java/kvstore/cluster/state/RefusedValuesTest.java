package kvstore.cluster.state;

import static kvstore.cluster.state.TestStore.absent;
import static kvstore.cluster.state.TestStore.given;
import static kvstore.cluster.state.TestStore.numbered;
import static kvstore.cluster.state.TestStore.put;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import kvstore.net.v1.Write;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every replica computes the outcomes of a log entry, so their size must not grow with the number of its writes. */
class RefusedValuesTest {
    @Test
    void refusalsOfOneLogEntryReturnOnlyAFewLargeValues(@TempDir Path directory) throws IOException {
        try (TestStore store = TestStore.open(directory)) {
            store.at(0, put("a", "x".repeat(1 << 20)));
            long client = store.newClient();
            Write refused = given(put("a", "2"), absent("a"));
            Write[] writes = IntStream.rangeClosed(1, 10)
                    .mapToObj(number -> numbered(client, number, refused))
                    .toArray(Write[]::new);

            List<Outcome> outcomes = store.at(0, writes).outcomes();

            assertThat(outcomes).extracting(Outcome::kind).containsOnly(Outcome.Kind.REFUSED);
            assertThat(outcomes.stream().filter(one -> one.current() != null).count())
                    .isEqualTo(2);
            assertThat(store.once(0, numbered(client, 11, refused)).current())
                    .as("the value for a write that is sent again")
                    .isNotNull();
        }
    }

    @Test
    void limitAlsoHoldsForWritesWithoutAClientId(@TempDir Path directory) throws IOException {
        try (TestStore store = TestStore.open(directory)) {
            store.at(0, put("a", "x".repeat(1 << 20)));
            Write refused = given(put("a", "2"), absent("a"));

            List<Outcome> outcomes =
                    store.at(0, refused, refused, refused, refused).outcomes();

            assertThat(outcomes).extracting(one -> one.current() != null).containsExactly(true, true, false, false);
        }
    }
}
