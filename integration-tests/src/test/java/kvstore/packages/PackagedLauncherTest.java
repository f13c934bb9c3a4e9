package kvstore.packages;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the packaged scripts with a Java stub that prints its arguments, so nothing opens a port. */
@EnabledOnOs(OS.LINUX)
class PackagedLauncherTest {
    @TempDir
    Path directory;

    @BeforeEach
    void install() throws Exception {
        new Shell(directory)
                .run(
                        "mkdir -p bin runtime/bin; printf '#!/bin/sh\\necho \"$@\"' > runtime/bin/java; chmod +x runtime/bin/java; cp "
                                + Shell.quoted(Shell.REPOSITORY.resolve("packages/kv")) + " bin; chmod +x bin/kv");
    }

    /**
     * The launcher only passes the arguments on. The program itself refuses to listen without TLS; see
     * {@code ServerSecurityTest}.
     */
    @ParameterizedTest
    @ValueSource(strings = {"serve --insecure --host 0.0.0.0", "node --address 10.0.0.1", "put node -- --insecure"})
    void programLearnsThatItIsPackagedAndGetsAllArguments(String arguments) throws Exception {
        assertThat(new Shell(directory).run("bin/kv " + arguments))
                .contains("-Dkv.packaged=true")
                .endsWith("kv.jar " + arguments + "\n");
    }

    @ParameterizedTest
    @CsvSource({
        "--plain --data get serve, true",
        "-d data node --new, true",
        "--data=data --insecure follow 127.0.0.1:7401, true",
        "--data node restore backups, false",
        "put node 1, false"
    })
    void onlyServersGetTheJavaOptionsOfAServer(String arguments, boolean isServer) throws Exception {
        assertThat(new Shell(directory).run("bin/kv " + arguments).contains("/server.options"))
                .isEqualTo(isServer);
    }

    /** In the locale C, Java cannot find its class path below a directory such as {@code Zoë}. */
    @Test
    void noScriptStartsJavaInAnAsciiLocale() throws Exception {
        for (String script : List.of("packages/build", "packages/kv", "kv", ".ci/run", ".ci/full", ".ci/steps.sh")) {
            assertThat(Files.readAllLines(Shell.REPOSITORY.resolve(script)))
                    .as(script)
                    .noneMatch(line -> line.matches(".*export (LC_ALL|LC_CTYPE|LANG)=(C|POSIX)(\\s.*)?"));
        }
    }

    @Test
    void installingOrUpgradingStartsNothing() throws Exception {
        assertThat(Files.readAllLines(Shell.REPOSITORY.resolve("packages/debian/postinst")))
                .filteredOn(line -> line.matches("[^#]*(systemctl|invoke).*"))
                .allMatch(line -> line.contains("systemctl daemon-reload"));
        assertThat(new Shell(directory)
                        .run("sh -x " + Shell.quoted(Shell.REPOSITORY.resolve("packages/debian/prerm"))
                                + " upgrade 1.0"))
                .doesNotContain("systemctl");
    }
}
