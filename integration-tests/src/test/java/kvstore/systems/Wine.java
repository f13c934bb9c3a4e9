package kvstore.systems;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.programs.ShortLivedJvm;

/**
 * A fresh Wine prefix with a JDK and a copy of this repository in {@code C:\my repository}. This machine's files are on
 * {@code Z:}. Maven is a stub that only counts its calls, because the jars already exist.
 */
final class Wine {
    private static final Path PROGRAMS = Path.of("/usr/lib/wine");
    private static final Path JDK =
            Path.of(System.getProperty("user.home"), ".cache/kvstore/windows-jdk-25/Library/lib/jvm");
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final List<String> MODULES =
            List.of("common", "store/wal", "store/lsm", "store/leveled", "packages/program");

    private final Path prefix;

    private Wine(Path prefix) {
        this.prefix = prefix;
    }

    /** Skips the test if this machine lacks what it needs. */
    static Wine in(Path prefix) throws IOException, InterruptedException {
        boolean isThere = Files.exists(PROGRAMS.resolve("wine64")) && Files.exists(JDK.resolve("bin/java.exe"));
        if (!isThere) {
            System.out.println(
                    "SKIPPED: Windows, because Wine or its JDK is missing; integration-tests/install-tools installs them");
        }
        assumeTrue(isThere);
        Wine wine = new Wine(prefix);
        ProcessResult.of(wine.command("wineboot", "--init"), "").success();
        wine.copyRepository();
        return wine;
    }

    private void copyRepository() throws IOException {
        for (String name : List.of(
                "kv.cmd",
                "cli/src/main/resources/kvstore/jvm/command.options",
                "cli/src/main/resources/kvstore/jvm/server.options",
                "cli/src/main/resources/kvstore/jvm/node.options",
                "cli/src/main/resources/kvstore/jvm/windows.options",
                "pom.xml",
                "versions.xml",
                "cli/target/kv.jar",
                "cli/target/kv-course.jar")) {
            copy(ROOT.resolve(name));
        }
        for (String module : MODULES) {
            copy(ROOT.resolve(module).resolve("pom.xml"));
            try (Stream<Path> sources = Files.walk(ROOT.resolve(module).resolve("src"))) {
                for (Path source : sources.filter(Files::isRegularFile).toList()) {
                    copy(source);
                }
            }
            Path libraries = ROOT.resolve(module).resolve("target/test.classpath");
            if (Files.exists(libraries)) {
                Files.writeString(
                        copy(libraries), classPath(Files.readString(libraries).strip()));
            }
        }
        // What the stub of Maven leaves for the launcher to merge.
        Files.writeString(
                Files.createDirectories(repository().resolve("packages/program/target"))
                        .resolve("program.classpath"),
                windows(ROOT.resolve("cli/target/kv.jar")) + ";" + windows(ROOT.resolve("cli/target/kv-course.jar")));
        Files.createDirectories(drive().resolve("temp"));
        Files.writeString(
                drive().resolve("temp/mvn.cmd"),
                "@if \"%2\"==\"-v\" (echo Apache Maven %STUB_VERSION%) else echo built>>C:\\builds.txt\r\n");
        Files.writeString(repository().resolve("mvnw.cmd"), "@echo wrapper>>C:\\builds.txt\r\n");
    }

    private Path copy(Path file) throws IOException {
        Path copy = repository().resolve(ROOT.relativize(file));
        Files.createDirectories(copy.resolveSibling(""));
        return Files.copy(file, copy);
    }

    private Path drive() {
        return prefix.resolve("drive_c");
    }

    Path repository() {
        return drive().resolve("my repository");
    }

    /** Returns a line for each build so far: "built" for Maven, or "wrapper". */
    List<String> builds() throws IOException {
        return Files.readAllLines(drive().resolve("builds.txt"));
    }

    private static String windows(Object path) {
        return "Z:" + path.toString().replace('/', '\\');
    }

    private static String classPath(String here) {
        return Stream.of(here.split(File.pathSeparator)).map(Wine::windows).collect(Collectors.joining(";"));
    }

    /**
     * Prepares a command prompt line in the repository. Variables can supply characters that a batch file cannot
     * contain.
     */
    ProcessBuilder line(String line, Map<String, String> variables) throws IOException {
        Path file = Files.createTempFile(drive(), "line", ".cmd");
        Files.writeString(file, "@" + line + "\r\n");
        ProcessBuilder command = command("cmd", "/c", "C:\\" + file.getFileName());
        command.environment().putAll(variables);
        return command.directory(repository().toFile());
    }

    ProcessResult type(String line) throws IOException, InterruptedException {
        return ProcessResult.of(line(line, Map.of()), "");
    }

    /** Runs Java without the launcher. */
    ProcessResult java(String... arguments) throws IOException, InterruptedException {
        ProcessBuilder java = command(JDK.resolve("bin/java.exe").toString());
        java.command().addAll(ShortLivedJvm.OPTIONS);
        java.command().addAll(List.of(arguments));
        return ProcessResult.of(java.directory(repository().toFile()), "");
    }

    /** Runs tests of this module under Wine. */
    ProcessResult test(String... tests) throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of("-ea", "-Xmx768m", "-Djava.io.tmpdir=C:\\temp", "-cp"));
        arguments.addAll(List.of(classPath(System.getProperty("java.class.path")), "kvstore.soak.TestProcess"));
        arguments.addAll(List.of(tests));
        return java(arguments.toArray(String[]::new));
    }

    private ProcessBuilder command(String... words) {
        ProcessBuilder command = new ProcessBuilder(PROGRAMS.resolve("wine64").toString());
        command.command().addAll(List.of(words));
        return withVariables(command);
    }

    private ProcessBuilder withVariables(ProcessBuilder command) {
        Map<String, String> variables = command.environment();
        variables.keySet().removeIf(name -> name.matches("KV_.*|.*JAVA.*|TERM_PROGRAM|DISPLAY"));
        variables.put("WINEPREFIX", prefix.toString());
        variables.put("WINEDEBUG", "-all");
        variables.put("WINEDLLOVERRIDES", "mscoree,mshtml,winemenubuilder.exe="); // no download prompts
        variables.put("WINEPATH", "C:\\temp");
        variables.put("STUB_VERSION", "3.10.0");
        variables.put("LC_ALL", "C.UTF-8");
        variables.put("JAVA_HOME", windows(JDK));
        variables.put("KV_JAVA_OPTS", String.join(" ", ShortLivedJvm.OPTIONS));
        return command;
    }

    /** Terminates all processes of this Wine prefix. */
    void shutDown() throws IOException, InterruptedException {
        for (String option : List.of("--kill", "--wait")) {
            var _ = ProcessResult.of(
                    withVariables(
                            new ProcessBuilder(PROGRAMS.resolve("wineserver64").toString(), option)),
                    "");
        }
        // These links point to the host's files, so deleting the directory must not follow them.
        try (Stream<Path> files = Files.walk(prefix)) {
            for (Path link : files.filter(Files::isSymbolicLink).toList()) {
                Files.delete(link);
            }
        }
    }
}
