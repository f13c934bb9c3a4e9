package kvstore.systems;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import kvstore.programs.ShortLivedJvm;
import kvstore.repeat.LongTest;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Repeats the crash, fault and corruption tests on simulated disks with Windows semantics. */
@LongTest
@Tag("simulation")
class WindowsRulesIT {
    private static final List<String> ALWAYS = List.of("SimulatedCrashIT");
    private static final List<String> IN_LABORATORY =
            List.of("CrashLaboratoryIT", "FaultIT", "DamageIT", "CheckpointIT", "EngineModelIT", "ExpiryIT", "FlushIT");

    @Test
    void theEnginesKeepTheirPromisesUnderTheRulesOfWindows() throws Exception {
        List<String> command = ShortLivedJvm.command();
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> option.startsWith("-X")) // the heap and JIT options of the other simulations
                .forEach(command::add);
        Collections.addAll(
                command,
                "-ea",
                "-Dkvstore.sim.windows=true",
                "-Dkvstore.seed=" + Setting.seed(),
                "-cp",
                System.getProperty("java.class.path"),
                "kvstore.soak.TestProcess");
        Stream.concat(ALWAYS.stream(), Sample.isLarge() ? IN_LABORATORY.stream() : Stream.empty())
                .forEach(test -> command.add("kvstore.integration." + test));

        ProcessResult ended = ProcessResult.of(new ProcessBuilder(command), "");

        assertThat(ended.status())
                .as("to repeat one of these failures, add -Dkvstore.sim.windows=true to its command:%n%s", ended.said())
                .isZero();
    }
}
