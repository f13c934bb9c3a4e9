package kvstore.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kvstore.cli.Main;
import kvstore.net.Address;
import kvstore.ports.FreePorts;
import kvstore.programs.ChildProcess;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@LongTest
@EnabledOnOs(OS.LINUX)
class HostNameWarningIT {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"node --insecure --new --address kv1:", "serve --insecure --host kv1 --port "})
    void serverWarnsIfItsNameResolvesToLoopbackAndBindsNothingElse(String arguments) throws Exception {
        int port = FreePorts.firstOf(201);
        Path log = directory.resolve("log");
        List<String> command = ChildProcess.java(Main.class, (arguments + port).split(" ", -1));
        command.add(1, "-Djdk.net.hosts.file=" + Files.writeString(directory.resolve("hosts"), "127.0.1.1 kv1\n"));
        command.add("--data=" + directory.resolve("data"));
        Process server = ChildProcess.start(new ProcessBuilder(command), log);
        try {
            Eventually.isTrue(new Address("127.0.1.1", port)::takesConnections);
            Eventually.isTrue(() -> Files.readString(log).contains("kv1 resolves to the loopback address 127.0.1.1"));
            assertThat(new Address("127.0.0.1", port).takesConnections()).isFalse();
        } finally {
            ChildProcess.kill(server);
        }
    }
}
