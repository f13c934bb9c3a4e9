package kvstore.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UsageErrorsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "scan --limit x|--limit takes a whole number, not 'x'",
                "cluster start --folder x|unknown option '--folder'",
                "compare --num 99999999999|--num takes a smaller number, not '99999999999'",
                "compare --num|--num needs a value: --num N",
                "inspect|inspect needs FILE",
                "stats --json --levels|--json, --levels are mutually exclusive; use only one",
                "inspect f --hex --html|--hex, --html are mutually exclusive; use only one"
            })
    void describeTheArgumentsOfACommand(String argumentsAndAnswer) {
        String[] parts = argumentsAndAnswer.split("\\|", -1);
        Run run = new Run(Path.of("unused"));

        assertThat(run.kv(parts[0].split(" ", -1))).isEqualTo(2);
        assertThat(run.errors()).startsWith("kv: " + parts[1] + " (see kv ").hasLineCount(1);
    }

    @ParameterizedTest
    @CsvSource({
        "--engine, leveled, --stores",
        "--data, x, --in",
        "--durability, sync, each of its workloads",
        "--memtable-size, 1MB, --memtable ",
        "--cache-size, 1MB, --cache ",
        "--compaction, tiered, compare"
    })
    void benchRejectsIgnoredOptions(String flag, String value, String instead) {
        Run run = new Run(Path.of("unused"));

        assertThat(run.kv(flag, value, "bench", "readhot")).isEqualTo(2);
        assertThat(run.errors()).contains(flag + " is not for bench").contains(instead);
        assertThat(run.kv("bench", "growth", flag, value)).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({
        "--data, x, leave it out",
        "--durability, os, --scenario unforced",
        "--memtable-size, 1MB, --scenario memtable",
        "--cache-size, 1MB, leave it out",
        "--compression, zstd, leave it out",
        "--compaction, tiered, --scenario compactions"
    })
    void crashLabRejectsIgnoredOptions(String flag, String value, String instead) {
        Run run = new Run(Path.of("unused"));

        assertThat(run.kv("crash-lab", flag, value)).isEqualTo(2);
        assertThat(run.errors())
                .startsWith("kv: " + flag + " is not for crash-lab: ")
                .contains(instead)
                .hasLineCount(1);
        assertThat(run.kv(flag, value, "crash-lab", "--bugs")).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--cache-size=1MB", "--compression=zstd", "--compaction=tiered"})
    void unsupportedOptionFailsBeforeAStoreIsCreated(String flag, @TempDir Path directory) {
        Run run = new Run(directory.resolve("data"));

        assertThat(run.kv(flag, "put", "a", "1")).isEqualTo(2);
        assertThat(run.errors()).contains("the engine lsm has no setting 'c").contains("engines that have it: leveled");
        assertThat(directory).isEmptyDirectory();
    }
}
