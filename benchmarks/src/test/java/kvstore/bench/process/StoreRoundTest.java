package kvstore.bench.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreRoundTest {
    @Test
    void failedRoundKeepsItsMetricsAndLeavesNoFiles(@TempDir Path parent) {
        StoreRound turn = StoreRound.take(parent, "map", (own, into) -> {
            Files.writeString(own.resolve("log"), "text");
            into.add("fillseq", 2);
            throw new IOException("out of memory");
        });

        assertThat(turn.failure()).isEqualTo("out of memory");
        assertThat(turn.measured().metrics()).containsEntry("fillseq", 2.0);
        assertThat(parent).isEmptyDirectory();
    }

    @Test
    void everyStoreIsFirstOnce() {
        List<String> stores = List.of("map", "lsm", "leveled");

        assertThat(IntStream.range(0, 3)
                        .mapToObj(round -> StoreRound.order(stores, round).get(0)))
                .containsExactlyInAnyOrderElementsOf(stores);
    }
}
