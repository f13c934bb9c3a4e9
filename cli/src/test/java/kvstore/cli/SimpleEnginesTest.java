package kvstore.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SimpleEnginesTest {
    private final Path directory;
    private final Run run;

    SimpleEnginesTest(@TempDir Path directory) {
        this.directory = directory;
        run = new Run(directory);
    }

    @ParameterizedTest
    @ValueSource(strings = {"simple-map", "simple-lsm", "simple-leveled"})
    void storeIsReopenedWithoutNamingItsEngine(String engine) {
        assertThat(run.kv("-e", engine, "put", "a", "stored")).isZero();

        assertThat(run.kv("get", "a")).isZero();

        assertThat(run.output()).contains("stored");
    }

    @Test
    void unknownEngineListsTheEnginesByWeek() {
        assertThat(run.kv("-e", "week1", "get", "a")).isEqualTo(2);

        assertThat(run.errors()).contains("map and simple-map (week 1)");
    }

    @Test
    void ignoredSettingNamesTheEngineThatHasIt() {
        assertThat(run.kv("-e", "simple-leveled", "--compression", "zstd", "put", "a", "1"))
                .isEqualTo(2);

        assertThat(run.errors()).contains("engines that have it: leveled");
    }

    @Test
    void textManifestIsInspected() {
        run.input("PUT a 1\nFLUSH\n").kv("-e", "simple-leveled");

        assertThat(run.kv("inspect", directory.resolve("MANIFEST").toString())).isZero();

        assertThat(run.output()).contains("level 0");
    }
}
