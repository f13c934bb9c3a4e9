package kvstore.integration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import kvstore.admin.cluster.LocalNode;
import kvstore.net.KvClient;
import kvstore.nodes.ProcessCluster;
import kvstore.programs.ChildProcess;
import kvstore.programs.Libraries;
import kvstore.programs.Programs;
import kvstore.repeat.GateTest;
import kvstore.repeat.LongTest;
import kvstore.repeat.Project;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the manual's catalog service as one Java module that requires both the embedded library and the client. */
class ModulePathIT {
    private static final Pattern EXAMPLE = Pattern.compile(
            "(?s)<!-- file: Packages.java -->\n```java\n(?<imports>(import [^\n]+\n)+)(?<body>.*?)```\n+```console\n[^\n]+\n(?<output>.*?)```");

    @TempDir
    private static Path directory;

    private static String modulePath;
    private static List<String> expected;

    /** A compact source file cannot be in a named module, so the example gets a package and a class. */
    @BeforeAll
    static void compileTheExample() throws IOException {
        Matcher example = EXAMPLE.matcher(Files.readString(Project.root().resolve("docs/program/embedding.md")));
        assertThat(example.find()).isTrue();
        expected = example.group("output").lines().toList();
        String source = "package app; import module java.base; %s class Main { %s }"
                .formatted(example.group("imports"), example.group("body"));
        Path main = Files.writeString(directory.resolve("Main.java"), source);
        Path descriptor = Files.writeString(
                directory.resolve("module-info.java"), "module app { requires kvstore; requires kvstore.client; }");
        String libraries = Libraries.path("embedded", "client");
        String classes = directory.resolve("classes").toString();
        String[] arguments = {"-p", libraries, "-d", classes, descriptor.toString(), main.toString()};
        assertThat(ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, arguments))
                .isZero();
        modulePath = classes + File.pathSeparator + libraries;
    }

    @Test
    @GateTest
    void catalogRunsEmbeddedAndPrintsNoWarning() throws IOException {
        String printed = Programs.run(directory, command().toArray(String[]::new));

        assertThat(printed.lines()).containsExactlyElementsOf(expected);
    }

    @Test
    @LongTest
    void catalogRunsOnThreeNodesWhoseLeaderIsKilled() throws Exception {
        Path output = directory.resolve("output");
        try (ProcessCluster cluster = ProcessCluster.start(directory.resolve("cluster"));
                KvClient client = cluster.client()) {
            LocalNode leader = cluster.leader();
            List<String> command = command("--enable-native-access=io.grpc.netty.shaded");
            command.add(cluster.addresses());
            Process catalog = ChildProcess.start(new ProcessBuilder(command), output);
            try {
                Eventually.isTrue(() -> client.get("downloads:pkg100".getBytes(UTF_8)) != null || !catalog.isAlive());

                cluster.kill(leader);

                assertThat(catalog.isAlive())
                        .as("runs during the failover: %s", Files.readString(output))
                        .isTrue();
                assertThat(catalog.waitFor(5, TimeUnit.MINUTES)).isTrue();
            } finally {
                ChildProcess.kill(catalog);
            }
        }

        assertThat(Files.readAllLines(output))
                .filteredOn(line -> !line.startsWith("SLF4J"))
                .containsExactlyElementsOf(expected);
    }

    private static List<String> command(String... options) {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> command = new ArrayList<>(List.of(java, "-XX:TieredStopAtLevel=1"));
        command.addAll(List.of(options));
        command.addAll(List.of("-p", modulePath, "-m", "app/app.Main"));
        return command;
    }
}
