package kvstore.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.programs.Programs;
import kvstore.programs.ShortLivedJvm;
import kvstore.repeat.LongTest;
import kvstore.repeat.Project;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the library on the module path, and on a runtime without optional modules. */
@LongTest
class ModulesIT {
    private static final String LIBRARIES = Stream.concat(
                    Stream.of(System.getProperty("embedded.jar", "")),
                    Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                            .filter(entry -> new File(entry)
                                    .getName()
                                    .matches("(slf4j-api|caffeine|lz4-java|zstd-jni|jspecify)-.*")))
            .collect(Collectors.joining(File.pathSeparator));

    private static final String PROGRAM = """
            package notes;

            import java.nio.file.Path;
            import kvstore.*;

            public class Main {
                public static void main(String[] args) throws Exception {
                    for (StorageEngine engine : StorageEngine.all()) {
                        for (Compression compression : Compression.values()) {
                            String name = engine.name() + "-" + compression.name();
                            TableOptions tables = TableOptions.DEFAULTS.withCompression(compression);
                            try (var store = engine.open(Path.of(name), StoreOptions.defaults().withTables(tables))) {
                                for (int table = 0; table < 2; table++) {
                                    store.put(new byte[1], new byte[1000]);
                                    store.flush();
                                }
                                if (engine.name().equals("leveled")) {
                                    store.compact(KeyRange.all());
                                }
                                System.out.println(name + " " + store.get(new byte[1]).length);
                            }
                        }
                    }
                    ModuleLayer.boot().modules().forEach(System.out::println);
                }
            }
            """;

    @TempDir
    private Path directory;

    @BeforeEach
    void compileTheDocumentedModule() throws IOException {
        Matcher module = Pattern.compile("module notes \\{[^}]+}")
                .matcher(Files.readString(Project.root().resolve("docs/embedding.md")));
        assertThat(module.find()).isTrue();
        Path descriptor = Files.writeString(directory.resolve("module-info.java"), module.group());
        Path main = Files.writeString(directory.resolve("Main.java"), PROGRAM);
        String[] arguments = {
            "-p", LIBRARIES, "-d", directory.resolve("classes").toString(), descriptor.toString(), main.toString()
        };
        assertThat(ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, arguments))
                .isZero();
    }

    @Test
    void documentedModuleResolvesEverythingThatTheEnginesUse() throws IOException {
        assertThat(java("-p", "classes" + File.pathSeparator + LIBRARIES, "-m", "notes/notes.Main"))
                .contains("leveled-LZ4 1000", "leveled-ZSTD 1000")
                .doesNotContain("module jdk.unsupported");
    }

    @Test
    void enginesWorkWithoutFlightRecorder() throws IOException {
        assertThat(java("--limit-modules", "java.se", "-cp", "classes" + File.pathSeparator + LIBRARIES, "notes.Main"))
                .contains("map-LZ4 1000", "lsm-LZ4 1000", "leveled-LZ4 1000")
                .doesNotContain("module jdk.jfr");
    }

    /** Returns the lines of the output. Verification is on, because the verifier loads classes. */
    private List<String> java(String... arguments) throws IOException {
        List<String> command = ShortLivedJvm.command("-XX:+BytecodeVerificationRemote");
        command.addAll(List.of(arguments));
        return Programs.run(directory, command.toArray(String[]::new)).lines().toList();
    }
}
