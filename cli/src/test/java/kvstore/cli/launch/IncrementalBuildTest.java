package kvstore.cli.launch;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static kvstore.cli.launch.IncrementalBuild.CURRENT;
import static kvstore.cli.launch.IncrementalBuild.MAVEN_FAILED;
import static kvstore.cli.launch.IncrementalBuild.NEEDS_BUILD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses a repository with the module "engine" and its dependent "shell", and javac in the place of Maven. */
class IncrementalBuildTest {
    private static final String ENGINE = "engine/src/main/java/kvstore/engine/Engine.java";
    private static final String ENGINE_CLASS = "engine/target/classes/kvstore/engine/Engine.class";
    private static final String UNUSED = "engine/src/main/java/kvstore/engine/Unused.java";

    @TempDir
    Path repository;

    private final List<String> compiled = new ArrayList<>();

    @BeforeEach
    void buildFully() throws IOException {
        write("pom.xml", "<module>engine</module><module>shell</module>");
        write(UNUSED, "package kvstore.engine; public class Unused { class Inner {} }");
        write(ENGINE, """
                package kvstore.engine;
                public class Engine {
                    public static final String NAME = "constant";
                    public static String get(int key) { return "body"; }
                }
                """);
        write("shell/src/main/java/kvstore/shell/Shell.java", """
                package kvstore.shell;
                import kvstore.engine.Engine;
                class Shell { String[] texts = {Engine.NAME, Engine.get(1)}; }
                """);
        Files.createDirectories(path("cli/target/run"));
        assertThat(compile("engine", "cli/target/kv.jar")).isTrue();
        assertThat(compile("shell", "cli/target/kv-course.jar")).isTrue();
        BuildRecord.ofInputs(repository).publish(repository);
        for (String file : List.of("kv.jar", "kv-course.jar", BuildRecord.FILE)) {
            Files.copy(path("cli/target/" + file), path("cli/target/run/" + file));
        }
    }

    @Test
    void changedMethodBodyCompilesOnlyItsModule() throws Exception {
        edit("body", "edited");

        assertThat(build()).isEqualTo(CURRENT);

        assertThat(compiled).containsExactly("engine");
        assertThat(entry("kv.jar", "kvstore/engine/Engine.class")).contains("edited");
        assertThat(BuildRecord.isCurrent(repository)).isTrue();
    }

    @Test
    void changedConstantReachesTheClassesThatInlineIt() throws Exception {
        edit("constant", "edited");

        assertThat(build()).isEqualTo(CURRENT);

        assertThat(entry("kv-course.jar", "kvstore/shell/Shell.class")).contains("edited");
    }

    @Test
    void changedSignatureReachesItsCallers() throws Exception {
        edit("int key", "long key");

        assertThat(build()).isEqualTo(CURRENT);

        assertThat(entry("kv-course.jar", "kvstore/shell/Shell.class")).contains("(J)Ljava/lang/String;");
    }

    @Test
    void deletedClassLeavesTheJar() throws Exception {
        Files.delete(path(UNUSED));

        assertThat(build()).isEqualTo(CURRENT);

        try (ZipFile jar = new ZipFile(path("cli/target/kv.jar").toFile())) {
            assertThat(jar.stream().map(ZipEntry::getName)).noneMatch(name -> name.contains("Unused"));
        }
    }

    @Test
    void deletedClassThatIsStillUsedFailsEveryBuild() throws Exception {
        Files.delete(path(ENGINE));

        assertThat(build()).isEqualTo(MAVEN_FAILED);
        assertThat(build()).isEqualTo(MAVEN_FAILED);
    }

    @Test
    void restoringASourceAfterAFailedBuildRebuildsItsDependents() throws Exception {
        Path saved = Files.move(path(ENGINE), path("saved"));
        assertThat(build()).isEqualTo(MAVEN_FAILED);
        Files.move(saved, path(ENGINE));

        assertThat(build()).isEqualTo(CURRENT);

        assertThat(compiled).containsExactly("engine", "shell");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "engine/pom.xml",
                "engine/src/main/proto/kv.proto",
                "engine/src/main/resources/META-INF/services/kvstore.StorageEngine",
                "engine/src/main/java/kvstore/added/NewPackage.java",
                "shell/src/main/java/kvstore/engine/SplitPackage.java"
            })
    void changeThatCannotBePatchedNeedsAFullBuild(String file) throws Exception {
        write(file, "");

        assertThat(build()).isEqualTo(NEEDS_BUILD);
    }

    @Test
    void editDuringAnIncrementalBuildIsNotRecordedAsBuilt() throws Exception {
        edit("body", "first");

        int status = build(modules -> {
            boolean succeeded = compile(modules);
            edit("first", "second");
            return succeeded;
        });

        assertThat(status).isEqualTo(CURRENT);
        assertThat(BuildRecord.isCurrent(repository)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {ENGINE, "engine/src/main/java/kvstore/engine"})
    void editOrDeletionDuringAFullBuildIsNotRecordedAsBuilt(String modified) throws Exception {
        for (String name : Sources.scan(repository).keySet()) {
            Files.setLastModifiedTime(path(name), FileTime.fromMillis(10_000));
        }
        Files.setLastModifiedTime(path(modified), FileTime.fromMillis(30_000));

        BuildRecord.main(new String[] {repository.toString(), "40000"});
        assertThat(BuildRecord.isCurrent(repository)).isTrue();
        BuildRecord.main(new String[] {repository.toString(), "20000"});
        assertThat(BuildRecord.isCurrent(repository)).isFalse();
    }

    @Test
    void editDuringAFullBuildIsNewerThanItsClassForTheNextMavenRun() throws Exception {
        BuildRecord.main(new String[] {repository.toString(), "0"});

        assertThat(Files.getLastModifiedTime(path(ENGINE_CLASS))).isLessThan(Files.getLastModifiedTime(path(ENGINE)));
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void restoringABackupDiscardsTheClassesThatMavenCompiledMeanwhile() throws Exception {
        compileAnEditAndRestoreTheBackup();

        assertThat(BuildRecord.isCurrent(repository)).isFalse();
        assertThat(build()).isEqualTo(CURRENT);

        assertThat(path(ENGINE_CLASS)).content(ISO_8859_1).doesNotContain("edited");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void fullBuildThatMissedARestoredBackupFailsAndExpiresTheClass() throws Exception {
        compileAnEditAndRestoreTheBackup();

        assertThatThrownBy(() -> BuildRecord.main(new String[] {repository.toString(), "30000"}))
                .hasMessageContainingAll(ENGINE, "run the same command again");
        assertThat(Files.getLastModifiedTime(path(ENGINE_CLASS))).isLessThan(Files.getLastModifiedTime(path(ENGINE)));
    }

    private void compileAnEditAndRestoreTheBackup() throws IOException {
        Files.setLastModifiedTime(path(ENGINE), FileTime.fromMillis(10_000));
        BuildRecord.ofInputs(repository).publish(repository);
        BuildRecord.ofInputs(repository).write(path("cli/target/run"));
        Path backup = Files.copy(path(ENGINE), path("backup"), StandardCopyOption.COPY_ATTRIBUTES);
        edit("body", "edited");
        assertThat(compile("engine", "engine/target/engine.jar")).isTrue();
        Files.setLastModifiedTime(path(ENGINE_CLASS), FileTime.fromMillis(20_000));
        Files.move(backup, path(ENGINE), StandardCopyOption.REPLACE_EXISTING);
    }

    @Test
    void truncatedProgramIsNotCurrent() throws Exception {
        write("cli/target/kv-course.jar", "");

        assertThat(BuildRecord.isCurrent(repository)).isFalse();
    }

    @Test
    void truncatedJarOfAModuleIsDeleted() throws Exception {
        write("engine/target/engine.jar", "PK");

        assertThat(build()).isEqualTo(CURRENT);

        assertThat(path("engine/target/engine.jar")).doesNotExist();
    }

    @Test
    void filesOfEditorsAndFileManagersAreNoInputs() throws Exception {
        for (String name : List.of(".DS_Store", ".Engine.java.swp", "Engine.java~", "#Engine.java#", "Thumbs.db")) {
            Files.createFile(path(ENGINE).resolveSibling(name));
        }

        assertThat(BuildRecord.isCurrent(repository)).isTrue();
    }

    private int build() throws IOException, InterruptedException {
        return build(this::compile);
    }

    private int build(IncrementalBuild.Maven maven) throws IOException, InterruptedException {
        compiled.clear();
        return new IncrementalBuild(repository, path("cli/target/run"), maven).run();
    }

    private boolean compile(List<String> modules) throws IOException {
        for (String module : modules) {
            if (!compile(module, module + "/target/patch/relocated.jar")) {
                return false;
            }
        }
        return true;
    }

    private boolean compile(String module, String jar) throws IOException {
        compiled.add(module);
        Path classes = path(module + "/target/classes");
        List<Object> arguments = new ArrayList<>(List.of("-d", classes, "-cp", path("engine/target/classes")));
        try (Stream<Path> files = Files.walk(path(module + "/src/main/java"))) {
            files.filter(Files::isRegularFile).forEach(arguments::add);
        }
        return succeeds("javac", arguments) && succeeds("jar", List.of("cf", path(jar), "-C", classes, "."));
    }

    private static boolean succeeds(String tool, List<Object> arguments) {
        PrintWriter discarded = new PrintWriter(Writer.nullWriter());
        String[] words = arguments.stream().map(Object::toString).toArray(String[]::new);
        return ToolProvider.findFirst(tool).orElseThrow().run(discarded, discarded, words) == 0;
    }

    private String entry(String jar, String name) throws IOException {
        try (ZipFile zip = new ZipFile(path("cli/target/" + jar).toFile())) {
            return new String(zip.getInputStream(zip.getEntry(name)).readAllBytes(), ISO_8859_1);
        }
    }

    private void edit(String text, String replacement) throws IOException {
        write(ENGINE, Files.readString(path(ENGINE)).replace(text, replacement));
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(path(name).resolveSibling(""));
        Files.writeString(path(name), text);
    }

    private Path path(String name) {
        return repository.resolve(name);
    }
}
