package kvstore.realworld;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kvstore.programs.ChildProcess;
import kvstore.repeat.LongTest;
import kvstore.repeat.Sample;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * When the JVM reports a missing page of a mapped file depends on the JIT compiler. This test therefore runs separate
 * processes with each compiler and with the two most common collectors.
 */
@LongTest
class TruncatedTableIT {
    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path scratch;

    static List<Arguments> enginesAndMachines() {
        return Sample.oneIn(
                3,
                List.of(
                        Arguments.of("lsm", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"),
                        Arguments.of("lsm", "-XX:-TieredCompilation", "-XX:+UseG1GC"),
                        Arguments.of("leveled", "-XX:TieredStopAtLevel=1", "-XX:+UseG1GC"),
                        Arguments.of("leveled", "-XX:-TieredCompilation", "-XX:+UseSerialGC")));
    }

    @ParameterizedTest
    @MethodSource("enginesAndMachines")
    @DisplayName("P5: reading a table that was truncated while open throws an IOException")
    void aTruncatedTableIsAnErrorOfTheCallThatReadsIt(String engine, String compiler, String collector)
            throws IOException {
        List<String> command = new ArrayList<>(ChildProcess.java(
                TruncatedReader.class, engine, scratch.resolve("data").toString()));
        command.removeIf(word -> word.startsWith("-XX:"));
        command.addAll(1, List.of(compiler, collector));

        ChildProcess process = ChildProcess.run(command);

        assertThat(process.status()).as(process.output()).isZero();
    }
}
