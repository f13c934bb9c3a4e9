package kvstore.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kvstore.ports.FreePorts;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The command of {@code kv lock} behaves as it does without the lock. */
@Timeout(300)
@EnabledOnOs(OS.LINUX)
@SuppressWarnings("NullAway.Init")
class LockCommandIT {
    @TempDir
    private static Path directory;

    private static Process server;
    private static String address;

    @BeforeAll
    static void startServer() throws Exception {
        int port = FreePorts.one();
        address = "127.0.0.1:" + port;
        Path log = Files.createFile(directory.resolve("log"));
        server = new KvProcess(directory).startShell("exec \"$KV\" serve --port " + port + " > log 2>&1");
        Eventually.isTrue(() -> Files.readString(log).contains("Serving"));
    }

    @AfterAll
    static void stopServer() throws InterruptedException {
        server.destroyForcibly().waitFor();
    }

    @Test
    void optionsAfterTheCommandsFirstWordAreItsOwn() throws Exception {
        assertThat(run("\"$KV\" lock job --ttl 30s printf '%s ' -v -h --ttl 1 -- --plain"))
                .isEqualTo(new KvProcess.Ended(0, "-v -h --ttl 1 -- --plain ", ""));
    }

    @Test
    void commandHasTheCallersLocaleAndVariables() throws Exception {
        String print = "\"$KV\" lock job sh -c 'echo \"${LC_ALL-none} $mode $home\"'";

        assertThat(run("export mode=\"it's\" home=/a; " + print + "; LC_ALL=C " + print)
                        .out())
                .isEqualTo("none it's /a\nC it's /a\n");
    }

    @Test
    void argumentThatJavaCannotPreserveIsRefused() throws Exception {
        KvProcess.Ended ended = run("\"$KV\" lock job echo \"$(printf 'caf\\351')\"");

        assertThat(ended.status()).isEqualTo(2);
        assertThat(ended.out()).isEmpty();
    }

    @Test
    void commandReadsAProcessSubstitution() throws Exception {
        assertThat(run("bash -c '\"$KV\" lock job cat <(echo piped)'").out()).isEqualTo("piped\n");
    }

    private static KvProcess.Ended run(String line) throws IOException, InterruptedException {
        return new KvProcess(directory).variable("KV_CONNECT", address).shell(line);
    }
}
