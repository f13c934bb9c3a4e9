package kvstore.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.ServerSocket;
import java.nio.file.Path;
import kvstore.net.link.Sockets;
import kvstore.repeat.GateTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code kv} with French system errors. They stay English if the C library's translations are not installed. */
@GateTest
class TranslatedErrorsIT {
    @Test
    void aBrokenPipeNeedsNoMessage(@TempDir Path directory) throws Exception {
        KvProcess kv = inFrench(directory);
        assertThat(kv.input("k\t" + "v".repeat(1 << 20) + "\n")
                        .kv("import", "-", "--format", "lines")
                        .status())
                .isZero();

        KvProcess.Ended ended = kv.input("").shell("{ \"$KV\" get k; echo \"status $?\" >&2; } | true");

        assertThat(ended.err()).isEqualTo("status 141\n");
    }

    @Test
    void aPortInUseIsRecognized(@TempDir Path directory) throws Exception {
        try (ServerSocket taken = Sockets.listen(Sockets.loopback(0))) {
            String port = String.valueOf(taken.getLocalPort());

            assertThat(inFrench(directory).kv("serve", "--port", port).err()).contains("port " + port + " is in use");
        }
    }

    private static KvProcess inFrench(Path directory) {
        return new KvProcess(directory).variable("LANGUAGE", "fr");
    }
}
