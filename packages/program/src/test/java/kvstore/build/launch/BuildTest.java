package kvstore.build.launch;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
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
class BuildTest {
    private static final String ENGINE = "engine/src/main/java/kvstore/engine/Engine.java";
    private static final String ENGINE_CLASS = "engine/target/classes/kvstore/engine/Engine.class";
    private static final String UNUSED = "engine/src/main/java/kvstore/engine/Unused.java";

    @TempDir
    Path repository;

    private final List<String> compiled = new ArrayList<>();

    @BeforeEach
    void buildFully() throws Exception {
        write("pom.xml", "<version>1</version><module>engine</module><module>shell</module>");
        write(UNUSED, "package kvstore.engine; public class Unused { class Inner {} }");
        write(ENGINE, """
                package kvstore.engine;
                public class Engine {
                    public static final String NAME = "constant";
                    static final String LOCAL = "internal";
                    public static String get(int key) { return "body"; }
                }
                """);
        write("shell/src/main/java/kvstore/shell/Shell.java", """
                package kvstore.shell;
                import kvstore.engine.Engine;
                class Shell { String[] texts = {Engine.NAME, Engine.get(1)}; }
                """);
        write(
                "packages/program/target/program.classpath",
                path("engine/target/engine.jar") + File.pathSeparator + path("shell/target/shell.jar"));
        Files.createDirectories(path("cli/target/run"));
        build();
    }

    @ParameterizedTest
    @ValueSource(strings = {"body", "internal"})
    void changeThatOtherModulesCannotSeeCompilesOnlyItsModule(String text) throws Exception {
        edit(text, "edited");

        assertThat(build()).containsExactly("engine");

        assertThat(entry("kvstore/engine/Engine.class")).contains("edited");
        assertThat(build()).isEmpty();
    }

    @Test
    void changedConstantReachesTheClassesThatInlineIt() throws Exception {
        edit("constant", "edited");

        build();

        assertThat(entry("kvstore/shell/Shell.class")).contains("edited");
    }

    @Test
    void changedSignatureReachesItsCallers() throws Exception {
        edit("int key", "long key");

        build();

        assertThat(entry("kvstore/shell/Shell.class")).contains("(J)Ljava/lang/String;");
    }

    @Test
    void packagePrivateConstantReachesAnotherModuleOfThatPackage() throws Exception {
        write(
                "shell/src/main/java/kvstore/engine/Split.java",
                "package kvstore.engine; class Split { String text = Engine.LOCAL; }");
        build();
        edit("internal", "edited");

        build();

        assertThat(entry("kvstore/engine/Split.class")).contains("edited");
    }

    @Test
    void moduleThatMavenCompiledAgainstOtherSourcesIsCompiledAgain() throws Exception {
        edit("constant", "edited");
        maven(List.of(Checkout.PROGRAM));
        edit("edited", "constant");

        build();

        assertThat(entry("kvstore/shell/Shell.class")).doesNotContain("edited");
    }

    @Test
    void deletedClassLeavesTheJar() throws Exception {
        Files.delete(path(UNUSED));

        build();

        try (ZipFile jar = new ZipFile(path("cli/target/run/kv.jar").toFile())) {
            assertThat(jar.stream().map(ZipEntry::getName)).noneMatch(name -> name.contains("Unused"));
        }
    }

    @Test
    void deletedClassThatIsStillUsedFailsEveryBuildUntilItIsRestored() throws Exception {
        Path saved = Files.move(path(ENGINE), path("saved"));
        assertThatIOException().isThrownBy(this::build);
        assertThatIOException().isThrownBy(this::build);
        assertThat(entry("kvstore/engine/Engine.class")).contains("body");

        Files.move(saved, path(ENGINE));

        assertThat(build()).containsExactly("engine", "shell");
    }

    @ParameterizedTest
    @ValueSource(strings = {"engine/pom.xml", "versions.xml", "cli/target/kv.jar", "cli/target/kv-libraries.jar"})
    void changedConfigurationOrDamagedProgramNeedsAFullBuild(String file) throws Exception {
        write(file, "");

        assertThat(build()).containsExactly("engine", "shell");
    }

    @Test
    void truncatedJarOfAModuleIsBuiltAgain() throws Exception {
        write("shell/target/shell.jar", "PK");
        edit("body", "edited");

        assertThat(build()).containsExactly("engine", "shell");
    }

    @Test
    void editDuringABuildIsBuiltByTheNextOne() throws Exception {
        edit("body", "first");

        new Build(new Checkout(repository), modules -> {
                    maven(modules);
                    edit("first", "second");
                })
                .update();
        build();

        assertThat(entry("kvstore/engine/Engine.class")).contains("second");
    }

    @ParameterizedTest
    @ValueSource(strings = {ENGINE, "engine/src/main"})
    void resultOfMavenIsUsedUnlessASourceChangedDuringItsRun(String modified) throws Exception {
        try (Stream<Path> files = Files.walk(repository)) {
            for (Path file :
                    files.filter(file -> !file.toString().endsWith(".class")).toList()) {
                Files.setLastModifiedTime(file, FileTime.fromMillis(10_000));
            }
        }
        Files.setLastModifiedTime(path(modified), FileTime.fromMillis(30_000));

        BuildRecord.main(new String[] {repository.toString(), "40000"});
        assertThat(build()).isEmpty();
        BuildRecord.main(new String[] {repository.toString(), "20000"});
        assertThat(build()).contains("engine");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void restoringABackupDiscardsTheClassesThatMavenCompiledMeanwhile() throws Exception {
        compileAnEditAndRestoreTheBackup();

        assertThat(build()).contains("engine");

        assertThat(path(ENGINE_CLASS)).content(ISO_8859_1).doesNotContain("edited");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void mavenRunThatMissedARestoredBackupFailsAndExpiresTheClass() throws Exception {
        compileAnEditAndRestoreTheBackup();

        assertThatIOException()
                .isThrownBy(() -> BuildRecord.main(new String[] {repository.toString(), "30000"}))
                .withMessageContainingAll("Engine.class", "run the same command again");
        assertThat(Files.getLastModifiedTime(path(ENGINE_CLASS))).isLessThan(Files.getLastModifiedTime(path(ENGINE)));
    }

    private void compileAnEditAndRestoreTheBackup() throws Exception {
        Files.setLastModifiedTime(path(ENGINE), FileTime.fromMillis(10_000));
        build();
        Path backup = Files.copy(path(ENGINE), path("backup"), StandardCopyOption.COPY_ATTRIBUTES);
        edit("body", "edited");
        maven(List.of("engine"));
        Files.setLastModifiedTime(path(ENGINE_CLASS), FileTime.fromMillis(20_000));
        Files.move(backup, path(ENGINE), StandardCopyOption.REPLACE_EXISTING);
    }

    @Test
    void filesOfEditorsAndFileManagersAreNoInputs() throws Exception {
        for (String name : List.of(".DS_Store", ".Engine.java.swp", "Engine.java~", "#Engine.java#", "Thumbs.db")) {
            Files.createFile(path(ENGINE).resolveSibling(name));
        }

        assertThat(build()).isEmpty();
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void runningProcessKeepsItsJarAndTheArchiveIsDiscarded() throws Exception {
        write("cli/target/run/kv-1.jsa", "");
        try (InputStream opened = Files.newInputStream(path("cli/target/run/kv.jar"))) {
            edit("body", "edited");

            build();

            assertThat(new String(opened.readAllBytes(), ISO_8859_1))
                    .contains("body")
                    .doesNotContain("edited");
        }
        assertThat(path("cli/target/run/kv-1.jsa")).doesNotExist();
    }

    /** Returns the modules that were compiled. */
    private List<String> build() throws IOException, InterruptedException {
        compiled.clear();
        Build build = new Build(new Checkout(repository), this::maven);
        build.update();
        build.install(path("cli/target/run"));
        return compiled;
    }

    private void maven(List<String> selected) throws IOException {
        for (String module : selected.contains(Checkout.PROGRAM) ? List.of("engine", "shell") : selected) {
            compiled.add(module);
            Path classes = path(module + "/target/classes");
            List<Object> arguments = new ArrayList<>(List.of("-d", classes, "-cp", path("engine/target/classes")));
            try (Stream<Path> files = Files.walk(path(module + "/src/main/java"))) {
                files.filter(Files::isRegularFile).forEach(arguments::add);
            }
            run("javac", arguments);
            run("jar", List.of("cf", path(module + "/target/" + module + ".jar"), "-C", classes, "."));
        }
    }

    private static void run(String tool, List<Object> arguments) throws IOException {
        PrintWriter discarded = new PrintWriter(Writer.nullWriter());
        String[] words = arguments.stream().map(Object::toString).toArray(String[]::new);
        if (ToolProvider.findFirst(tool).orElseThrow().run(discarded, discarded, words) != 0) {
            throw new IOException(tool + " failed");
        }
    }

    private String entry(String name) throws IOException {
        try (ZipFile zip = new ZipFile(path("cli/target/run/kv.jar").toFile())) {
            return new String(MergedJar.read(zip, zip.getEntry(name)), ISO_8859_1);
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
