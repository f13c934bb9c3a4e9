package kvstore.systems;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import kvstore.ports.FreePorts;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Approximates macOS by hiding the Linux features that it lacks. */
@SuppressWarnings("NullAway.Init")
@LongTest
class MacOsIT {
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final Path JAVA_HOME = Path.of(System.getProperty("java.home"));

    /** POSIX tools, which macOS has too. */
    private static final List<String> TOOLS = List.of(
            "sh", "cat", "cksum", "dirname", "find", "grep", "head", "ln", "mkdir", "mv", "nice", "nohup", "ps", "rm",
            "touch", "uname");

    @TempDir
    private Path directory;

    @Test
    void theJarHasNativeCodeForApplesProcessors() throws IOException {
        try (ZipFile jar = new ZipFile(ROOT.resolve("cli/target/kv.jar").toFile())) {
            assertThat(jar.stream()
                            .map(ZipEntry::getName)
                            .filter(name -> name.matches(".*(darwin/aarch64|Mac/arm64)/.+")))
                    .anyMatch(name -> name.contains("lz4"))
                    .anyMatch(name -> name.contains("zstd"))
                    .anyMatch(name -> name.contains("jline"));
        }
    }

    /** In a repository built by Maven, the launcher copies the jars and creates the CDS archive. */
    @Test
    void theLauncherAndAClusterNeedOnlyOldToolsAndFewOpenFiles() throws Exception {
        Path tools = Files.createDirectory(directory.resolve("bin"));
        for (String tool : TOOLS) {
            run("ln -s \"$(command -v " + tool + ")\" bin/" + tool);
        }
        Files.writeString(
                tools.resolve("readlink"),
                "#!/bin/sh\ncase $1 in -*) exit 1 ;; esac\nexec "
                        + run("command -v readlink").strip() + " \"$1\"\n");
        run(
                "chmod +x bin/readlink; mkdir -p cli/target; touch pom.xml; cp \"$ROOT/kv\" .; cp \"$ROOT\"/cli/target/kv*.jar cli/target");
        run("options=cli/src/main/resources/kvstore/jvm; mkdir -p $options; cp \"$ROOT/$options\"/* $options");
        run("tools=packages/program/src/main/java/kvstore/build; mkdir -p $tools; cp -R \"$ROOT/$tools/launch\" $tools;"
                + " \"$JAVA_HOME/bin/java\" $tools/launch/BuildRecord.java \"$PWD\" " + Long.MAX_VALUE);
        int port = FreePorts.firstOf(203);

        String said = run("""
                export PATH="$PWD/bin" POSIXLY_CORRECT=1; ulimit -n 256
                trap './kv cluster stop' EXIT
                ./kv cluster start --port %d && ./kv --connect 127.0.0.1:%<d put a 1 && ./kv --connect 127.0.0.1:%<d scan
                """.formatted(port));

        assertThat(said).contains("a\t1").doesNotContain("not found");
    }

    @Test
    void aStoreNeedsNoProc() throws Exception {
        String hidden = "unshare --mount sh -c 'mount -t tmpfs none /proc && %s'";
        assumeTrue(ProcessResult.of(shell(hidden.formatted("true")), "").status() == 0, "it needs the right to mount");
        // Java for Linux finds its own libraries through /proc.
        String kv =
                "LD_LIBRARY_PATH=$JAVA_HOME/lib $JAVA_HOME/bin/java -XX:TieredStopAtLevel=1 -jar $ROOT/cli/target/kv.jar ";

        String said = run(hidden.formatted(kv + "put a 1 && " + kv + "flush && " + kv + "scan && " + kv + "verify"));

        assertThat(said).contains("a\t1");
    }

    private String run(String script) throws IOException, InterruptedException {
        return ProcessResult.of(shell(script), "").success();
    }

    private ProcessBuilder shell(String script) {
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", script).directory(directory.toFile());
        shell.environment().keySet().removeIf(name -> name.startsWith("KV_"));
        shell.environment().put("ROOT", ROOT.toString());
        shell.environment().put("JAVA_HOME", JAVA_HOME.toString());
        return shell;
    }
}
