package kvstore.raft.sim;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import kvstore.raft.Rule;
import kvstore.raft.trace.Findings;
import kvstore.repeat.GateTest;
import kvstore.repeat.LongTest;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.Test;

/** Simulates clusters of correct nodes under all kinds of faults. */
class SeedsTest {
    private static final int COMPARED = 100;

    /** Child process that prints the checksum of some seeded runs, for comparison across JVMs. */
    static final class Checksum {
        private Checksum() {}

        public static void main(String[] arguments) {
            System.out.print(checksum());
        }
    }

    private static long checksum() {
        return new SeedSimulator().search("", 1, COMPARED, () -> true).checksum();
    }

    @Test
    @GateTest
    void noSeedBreaksACheckAndEveryRuleDecidesSomething() {
        long first = Setting.seed();

        Findings findings = new SeedSimulator().search("", first, Sample.of(1000, 10_000), () -> false);

        System.out.println("simulated Raft: %d seeds, %d steps, %d leaders, %d crashes, %d rules decided, %d broken"
                .formatted(
                        findings.runs(),
                        findings.steps(),
                        findings.leaders(),
                        findings.crashes(),
                        findings.rulesDecided(),
                        findings.found().stream().count()));
        assertThat(findings.found()).isEmpty();
        assertThat(Arrays.stream(Rule.values()).filter(rule -> findings.rules().get(rule.number() - 1) == 0))
                .as("rules that have decided nothing")
                .isEmpty();
    }

    @Test
    @LongTest
    void sameSeedsHaveTheSameStepsInAnotherProcess() throws IOException, InterruptedException {
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        Process other = new ProcessBuilder(java.toString(), "-cp", classPath(), Checksum.class.getName())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();

        String printed = new String(other.getInputStream().readAllBytes(), UTF_8);

        assertThat(other.waitFor()).isZero();
        assertThat(printed).isEqualTo(Long.toString(checksum()));
    }

    private static String classPath() {
        return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .reduce((one, other) -> one + File.pathSeparator + other)
                .orElseThrow();
    }
}
