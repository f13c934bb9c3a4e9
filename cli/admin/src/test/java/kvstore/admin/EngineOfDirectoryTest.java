package kvstore.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import kvstore.cli.Run;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which engine is chosen to open a directory. */
class EngineOfDirectoryTest {
    @TempDir
    Path temporary;

    private Run run = new Run(Path.of("unused"));

    @BeforeEach
    void nothingAskedFor() {
        run = new Run(temporary.resolve("data")).variable("KV_ENGINE", "");
    }

    @Test
    void newStoreHasTheEngineLeveled() {
        run.kv("put", "a", "1");

        assertThat(temporary.resolve("data/STORE")).content().contains("leveled");
    }

    @ParameterizedTest
    @ValueSource(strings = {"map", "lsm", "leveled"})
    void existingStoreIsOpenedWithItsOwnEngine(String engine) {
        run.kv("--engine", engine, "put", "a", "1");

        assertThat(run.kv("get", "a")).isZero();
        assertThat(run.output()).isEqualTo("1");
        assertThat(run.variable("KV_ENGINE", "map").kv("verify")).isZero();
        assertThat(run.errors()).isEmpty();
    }

    /** Scripts written when {@code lsm} was the default engine rely on this. */
    @Test
    void storeThatWasMadeWithoutAnEngineOpensAsLsmWithANote() throws Exception {
        run.kv("put", "a", "1");
        String owner = Files.readString(temporary.resolve("data/STORE"));

        assertThat(run.kv("--engine", "lsm", "get", "a")).isZero();
        assertThat(run.output()).isEqualTo("1");
        assertThat(run.errors()).contains("is a store of the engine leveled").hasLineCount(1);
        assertThat(run.kv("--engine", "lsm", "doctor")).isLessThan(2);
        assertThat(temporary.resolve("data/STORE")).hasContent(owner);
    }

    @Test
    void anyOtherEngineIsRefused() {
        run.kv("--engine", "lsm", "put", "a", "1");

        assertThat(run.kv("--engine", "leveled", "get", "a")).isEqualTo(4);
        assertThat(run.kv("--engine", "map", "get", "a")).isEqualTo(4);
    }
}
