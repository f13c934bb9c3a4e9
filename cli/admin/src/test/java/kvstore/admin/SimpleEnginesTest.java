package kvstore.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.StoreOptions;
import kvstore.cli.Run;
import kvstore.directory.DataDirectory;
import kvstore.io.RealDisk;
import kvstore.own.lsm.OwnLsmEngine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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

    @ParameterizedTest
    @CsvSource({"week1, simple-map", "week2, simple-lsm", "week3, simple-leveled"})
    void weekAndRecordedNameSelectTheSameEngine(String week, String recorded) throws IOException {
        assertThat(run.kv("-e", week, "put", "a", "stored")).isZero();

        assertThat(run.kv("-e", recorded, "get", "a")).isZero();

        assertThat(DataDirectory.engineOf(directory, RealDisk.instance())).contains(recorded);
    }

    @Test
    void unknownEngineListsTheEngines() {
        assertThat(run.kv("-e", "wek2", "get", "a")).isEqualTo(2);

        assertThat(run.errors()).contains("only week1, week2, week3, map, lsm, leveled");
    }

    @Test
    void weekWithoutAnEngineNamesTheCommandThatRunsIt() {
        assertThat(run.kv("-e", "week4", "put", "a", "1")).isEqualTo(2);

        assertThat(run.errors()).contains("week4 builds no engine", "'kv learn run week4'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--version", "--help"})
    void enginesAreListedByWeek(String option) {
        assertThat(run.kv(option)).isZero();

        assertThat(run.output()).containsPattern("Week 2 +week2 \\(week2-lsm\\) +lsm \\(store/lsm\\)\n");
    }

    @Test
    void storeOfAnotherWeekIsRefusedInTheNamesOfTheWeeks() {
        run.kv("-e", "simple-lsm", "put", "a", "1");

        assertThat(run.kv("-e", "week3", "get", "a")).isEqualTo(4);

        assertThat(run.errors())
                .contains("'week2', not by 'week3'", "--engine week2")
                .doesNotContain("simple-");
    }

    @Test
    void storeOfAnOwnDesignNeedsMine() throws IOException {
        new OwnLsmEngine().open(directory, StoreOptions.defaults()).close();

        assertThat(run.kv("get", "a")).isEqualTo(4);

        assertThat(run.errors()).contains("--mine --engine own-lsm --data " + directory);
    }

    @Test
    void statsCountOnlyTheUsersOperations() {
        run.input("PUT a 1\nGET a\nSTATS ALL\nSTATS\n").kv("-e", "week2", "--durability", "sync");

        assertThat(run.output()).contains("gets: 1 calls", "files_per_get: 0.00", "files_per_seek: -", "fsyncs: 1\n");
    }

    @Test
    void ignoredSettingNamesTheEngineThatHasIt() {
        assertThat(run.kv("-e", "simple-lsm", "--compression", "none", "put", "a", "1"))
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
