package kvstore.cluster.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import kvstore.programs.ChildProcess;
import kvstore.programs.ShortLivedJvm;
import kvstore.repeat.GateTest;
import kvstore.repeat.LongTest;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the {@link Search}, and shows that it finds the fault behind each {@link Safeguard}. */
@Isolated
class ConsensusSearchIT {

    /** A search of this size reaches every state. */
    private static final int LONG_SEARCH = 150;

    private static final int MAX_SCHEDULES_PER_FAULT = 2_000;

    @TempDir
    private Path directory;

    @Test
    @GateTest
    void noScheduleViolatesAnInvariant() throws IOException {
        int schedules = Setting.SCHEDULES.number(Sample.of(20, LONG_SEARCH, 2_000));

        ChildProcess search = search(System.getProperty("java.class.path"), schedules, ".");

        assertThat(search.status()).as(search::output).isZero();
        System.out.println(search.output());
        if (schedules >= LONG_SEARCH) {
            assertThat(search.output().lines())
                    .as("the states that were reached")
                    .noneMatch(line -> line.strip().startsWith("0 "));
        }
    }

    /** The rarer faults take minutes each, so they need {@code -Dkvstore.soak=true}. */
    static List<Safeguard> safeguards() {
        return Sample.isEverything()
                ? List.of(Safeguard.values())
                : List.of(
                        Safeguard.CONFIGURATION_AFTER_A_TRUNCATION,
                        Safeguard.CONFIGURATION_OF_A_SNAPSHOT,
                        Safeguard.CONFIGURATION_AFTER_A_LATE_NOTIFICATION);
    }

    @LongTest
    @ParameterizedTest
    @MethodSource("safeguards")
    void searchFindsTheFaultWithoutASafeguard(Safeguard safeguard, @TempDir Path classes) throws IOException {
        ChildProcess search = search(safeguard.turnOff(classes), MAX_SCHEDULES_PER_FAULT, safeguard.violation);

        assertThat(search.output()).containsPattern("Violation with seed .*(" + safeguard.violation + ")");
        search.output()
                .lines()
                .filter(line -> line.contains(" schedules from "))
                .forEach(line -> System.out.println(safeguard + ": " + line));
    }

    @LongTest
    @ParameterizedTest
    @EnumSource
    void safeguardCanBeTurnedOff(Safeguard safeguard) throws IOException {
        safeguard.turnOff(directory);

        assertThat(directory).isDirectoryRecursivelyContaining("glob:**.class");
    }

    private ChildProcess search(String classPath, int schedules, String violation) throws IOException {
        List<String> command = ShortLivedJvm.command(
                "-Xms1g",
                "-Xmx2g",
                "-Dslf4j.internal.verbosity=ERROR",
                "-cp",
                classPath,
                Search.class.getName(),
                Long.toString(Setting.seed()),
                Integer.toString(schedules),
                directory.toString(),
                violation);
        return ChildProcess.run(
                new ProcessBuilder(command), Duration.ofMinutes(10).plusSeconds(10L * schedules));
    }
}
