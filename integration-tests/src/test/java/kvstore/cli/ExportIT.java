package kvstore.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Output destinations of {@code kv export}, run as a process with its own file descriptors. */
@LongTest
class ExportIT {
    @TempDir
    Path directory;

    /**
     * Uses a symbolic link instead of {@code /dev/stdout}, because a faulty export run as root would replace that file.
     */
    @Test
    void exportToStandardOutputGoesBetweenWhatOthersWriteThere() throws Exception {
        assumeTrue(Files.exists(Path.of("/proc/self/fd")));
        KvProcess kv = new KvProcess(directory);
        kv.kv("put", "a", "1");

        KvProcess.Ended ended = kv.shell(
                "ln -s /proc/self/fd/1 stdout"
                        + " && { echo before; \"$KV\" export stdout; echo after; } > captured && cat captured && test -h stdout");

        assertThat(ended.status()).isZero();
        assertThat(ended.out()).isEqualTo("before\n{\"key\":\"a\",\"value\":\"1\"}\nafter\n");
    }
}
