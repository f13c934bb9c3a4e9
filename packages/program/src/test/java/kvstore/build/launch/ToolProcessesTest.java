package kvstore.build.launch;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import kvstore.repeat.GateTest;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts the tools from their sources, as the launchers do in a fresh clone. */
class ToolProcessesTest {
    private static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();

    @TempDir
    Path directory;

    @Test
    @GateTest
    void buildWaitsForAnotherOneAndReportsTheErrorsOfMaven() throws Exception {
        Path output = Files.createDirectories(directory.resolve("cli/target"));
        Files.writeString(directory.resolve("pom.xml"), "");
        Process build;
        BufferedReader messages;
        try (FileChannel lock = FileChannel.open(output.resolve("build.lock"), CREATE, WRITE)) {
            lock.lock();
            build = tool("Build", directory, output, JAVA, "--no-such-option").start();
            messages = build.errorReader();

            assertThat(messages.readLine()).isEqualTo("kv: waiting for another build...");
            assertThat(output.resolve("build.log")).doesNotExist();
        }

        assertThat(messages.readAllAsString()).contains("kv: building", "kv: the build failed", "--no-such-option");
        assertThat(build.waitFor()).isEqualTo(70);
    }

    @Test
    @LongTest
    void archiveForCommandsStartsNoNode() throws Exception {
        assertThat(callsFor("command", true)).contains("--help").doesNotContain("--address", "--connect");
    }

    @Test
    @LongTest
    void recordingNodeIsContactedOnceItListensAndDoesNotNotifySystemd() throws Exception {
        assertThat(callsFor("server", true)).contains("--address", "--connect").doesNotContain("NOTIFY_SOCKET");
    }

    @Test
    @LongTest
    void noServerIsContactedIfTheRecordingNodeDoesNotGetItsPort() throws Exception {
        assertThat(callsFor("server", false)).contains("--address").doesNotContain("--connect");
    }

    /** Creates the archive of {@link Program}, and returns that program's log. */
    private String callsFor(String kind, boolean nodeListens) throws Exception {
        Path jar = directory.resolve("kv.jar");
        String main = Program.class.getName();
        String file = main.replace('.', '/') + ".class";
        assertThat(ToolProvider.findFirst("jar")
                        .orElseThrow()
                        .run(System.out, System.err, "cfe", jar.toString(), main, "-C", "target/test-classes", file))
                .isZero();
        Path archive = directory.resolve("kv.jsa");
        ProcessBuilder tool = tool("ClassArchive", jar, archive, Files.createFile(directory.resolve("options")), kind);
        tool.environment().put("NOTIFY_SOCKET", directory.resolve("notify").toString());
        tool.environment().put("NODE_LISTENS", Boolean.toString(nodeListens));

        assertThat(tool.redirectError(Redirect.DISCARD).start().waitFor()).isZero();

        assertThat(archive).isNotEmptyFile();
        return Files.readString(directory.resolve("calls"));
    }

    private ProcessBuilder tool(String name, Object... arguments) {
        Path source = Path.of("src/main/java/kvstore/build/launch", name + ".java");
        List<String> command = new ArrayList<>(
                List.of(JAVA, "-XX:TieredStopAtLevel=1", source.toAbsolutePath().toString()));
        List.of(arguments).forEach(argument -> command.add(argument.toString()));
        ProcessBuilder tool = new ProcessBuilder(command).directory(directory.toFile());
        tool.environment().keySet().removeAll(List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS")); // Java prints them
        return tool.redirectOutput(Redirect.DISCARD);
    }

    /** Stands in for {@code kv}, and logs its arguments and the names of its variables. */
    static final class Program {
        static void main(String[] args) throws IOException {
            List<String> words = List.of(args);
            Files.writeString(Path.of("calls"), words + " " + System.getenv().keySet() + "\n", CREATE, APPEND);
            if (words.contains("--address") && Boolean.parseBoolean(System.getenv("NODE_LISTENS"))) {
                IO.println("node n1 listens on " + words.get(words.indexOf("--address") + 1));
            }
            if (!words.contains("--address") || Boolean.parseBoolean(System.getenv("NODE_LISTENS"))) {
                System.in.transferTo(OutputStream.nullOutputStream()); // the node's input stays open
            }
        }
    }
}
