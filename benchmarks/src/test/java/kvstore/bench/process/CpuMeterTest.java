package kvstore.bench.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kvstore.base.FileTree;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CpuMeterTest {
    @Test
    void compilerThreadsAreCountedSeparately(@TempDir Path first, @TempDir Path second) throws IOException {
        thread(first, 1, "java", 100, 1);
        thread(first, 2, "C2 CompilerThre", 100, 1);
        thread(second, 3, "java", 100, 1);
        CpuMeter meter = new CpuMeter(List.of(first, second));

        thread(first, 1, "java", 110, 3);
        thread(first, 2, "C2 CompilerThre", 900, 50);
        thread(second, 3, "java", 130, 4);
        CpuMeter.Usage usage = meter.read();

        assertThat(usage).isEqualTo(new CpuMeter.Usage(usage.elapsedNanos(), 40, 30, 800, 5));
    }

    @Test
    void exitedThreadIsNotSubtractedFromItsSuccessor(@TempDir Path process) throws IOException {
        thread(process, 1, "worker", 1_000, 1);
        CpuMeter meter = new CpuMeter(List.of(process));

        FileTree.delete(process.resolve("task/1"));
        thread(process, 2, "worker", 7, 1);

        assertThat(meter.read().cpuNanos()).isEqualTo(7);
    }

    @Test
    void exitedProcessFailsTheMeasurement(@TempDir Path process) throws IOException {
        thread(process, 1, "java", 1, 1);
        CpuMeter meter = new CpuMeter(List.of(process));

        FileTree.delete(process.resolve("task"));

        assertThatIOException().isThrownBy(meter::read);
    }

    private static void thread(Path process, int id, String name, long nanos, long switches) throws IOException {
        Path task = Files.createDirectories(process.resolve("task/" + id));
        Files.writeString(task.resolve("comm"), name + "\n");
        Files.writeString(task.resolve("schedstat"), nanos + " 999 " + switches + "\n");
    }
}
