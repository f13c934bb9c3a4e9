package kvstore.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import kvstore.programs.Libraries;
import kvstore.programs.Programs;
import kvstore.repeat.LongTest;
import kvstore.repeat.Project;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the library on the module path, and on a runtime without optional modules. */
@LongTest
class ModulesIT {
    private static final String MODULE_PATH = "classes" + File.pathSeparator + Libraries.path("embedded");

    private static final String PROGRAM = """
            package notes;

            import java.nio.file.Path;
            import kvstore.*;

            public class Main {
                public static void main(String[] args) throws Exception {
                    for (StorageEngine engine : StorageEngine.all()) {
                        for (String argument : args) {
                            Compression compression = Compression.valueOf(argument);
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
                .matcher(Files.readString(Project.root().resolve("docs/program/embedding.md")));
        assertThat(module.find()).isTrue();
        Path descriptor = Files.writeString(directory.resolve("module-info.java"), module.group());
        Path main = Files.writeString(directory.resolve("Main.java"), PROGRAM);
        String[] arguments = {
            "-p",
            Libraries.path("embedded"),
            "-d",
            directory.resolve("classes").toString(),
            descriptor.toString(),
            main.toString()
        };
        assertThat(ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, arguments))
                .isZero();
    }

    @Test
    void documentedModuleResolvesEverythingThatTheEnginesUse() throws IOException {
        assertThat(java(
                        "--add-modules=org.lz4.java",
                        "--enable-native-access=org.lz4.java,com.github.luben.zstd_jni",
                        "-Xlog:library",
                        "-p",
                        MODULE_PATH,
                        "-m",
                        "notes/notes.Main",
                        "LZ4",
                        "ZSTD"))
                .contains("leveled-LZ4 1000", "leveled-ZSTD 1000")
                .anyMatch(line -> line.contains("liblz4-java"))
                .noneMatch(line -> line.startsWith("WARNING"))
                .doesNotContain("module jdk.unsupported");
    }

    @Test
    void enginesPrintNothingWithoutJvmOptions() throws IOException {
        assertOnlyTheProgramPrints(java("-p", MODULE_PATH, "-m", "notes/notes.Main", "LZ4"));
    }

    @Test
    void enginesWorkOnTheClassPathWithoutFlightRecorder() throws IOException {
        List<String> printed = java("--limit-modules", "java.se", "-cp", MODULE_PATH, "notes.Main", "LZ4");

        assertOnlyTheProgramPrints(printed);
        assertThat(printed).doesNotContain("module jdk.jfr");
    }

    @Test
    void jlinkBuildsARuntimeThatNeedsOnlyJavaBase() throws IOException {
        Programs.run(directory, tool("jlink"), "-p", MODULE_PATH, "--add-modules", "notes", "--output", "image");

        List<String> printed = run(directory.resolve("image/bin/java").toString(), "-m", "notes/notes.Main", "LZ4");

        assertOnlyTheProgramPrints(printed);
        assertThat(printed)
                .filteredOn(line -> line.matches("module (java|jdk)\\..*"))
                .containsExactly("module java.base");
    }

    private static void assertOnlyTheProgramPrints(List<String> printed) {
        assertThat(printed)
                .filteredOn(line -> !line.startsWith("module "))
                .containsExactly("map-LZ4 1000", "lsm-LZ4 1000", "leveled-LZ4 1000");
    }

    private static String tool(String name) {
        return Path.of(System.getProperty("java.home"), "bin", name).toString();
    }

    private List<String> java(String... arguments) throws IOException {
        return run(tool("java"), arguments);
    }

    /** Returns the lines of the output. Unlike other test JVMs, this one verifies classes and has no native access. */
    private List<String> run(String java, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(java, "-XX:TieredStopAtLevel=1"));
        command.addAll(List.of(arguments));
        return Programs.run(directory, command.toArray(String[]::new)).lines().toList();
    }
}
