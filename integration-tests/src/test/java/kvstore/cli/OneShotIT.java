package kvstore.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kvstore.cli.terminal.RootAccess;
import kvstore.programs.Privileges;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@LongTest
class OneShotIT {
    @TempDir
    Path directory;

    @Test
    void aValueComesThroughARealPipe() throws Exception {
        KvProcess.Ended ended = new KvProcess(directory).shell("printf x | \"$KV\" put k - && \"$KV\" get k");

        assertThat(ended.err()).isEmpty();
        assertThat(ended.out()).isEqualTo("x");
    }

    @Test
    void everyStatusReachesTheCaller() throws Exception {
        KvProcess kv = new KvProcess(directory);

        assertThat(kv.kv("put", "a", "1").status()).isZero();
        assertThat(kv.kv("get", "nobody").status()).isEqualTo(1);
        assertThat(kv.kv("gte", "a").status()).isEqualTo(2);
        assertThat(kv.kv("get", "a", "--engine", "map").status()).isEqualTo(4);
        Path log = directory.resolve("data/wal.log");
        byte[] bytes = Files.readAllBytes(log);
        bytes[0] ^= 1;
        Files.write(log, bytes);
        assertThat(kv.kv("get", "a").status()).isEqualTo(3);
    }

    @Test
    void weekGetsItsOwnDirectoryIfAnotherEngineHasTheDefault() throws Exception {
        KvProcess kv = new KvProcess(directory);
        kv.kv("put", "a", "leveled");

        assertThat(kv.kv("-e", "week2", "put", "a", "week2").err()).contains("./data-week2");

        assertThat(kv.kv("-e", "week2", "get", "a").out()).isEqualTo("week2");
        assertThat(kv.kv("get", "a").out()).isEqualTo("leveled");
        assertThat(kv.kv("-e", "week2", "-d", "data", "get", "a").status()).isEqualTo(4);
    }

    @Test
    void productionEngineGetsItsOwnDirectoryIfAWeekHasTheDefault() throws Exception {
        KvProcess kv = new KvProcess(directory);
        kv.kv("-e", "week2", "put", "a", "week2");

        assertThat(kv.kv("-e", "leveled", "put", "a", "leveled").err()).contains("./data-leveled");

        assertThat(kv.kv("-e", "leveled", "get", "a").out()).isEqualTo("leveled");
        assertThat(kv.kv("get", "a").out()).isEqualTo("week2");

        Files.move(directory.resolve("data"), directory.resolve("elsewhere"));
        assertThat(kv.kv("-e", "leveled", "get", "a").out()).isEqualTo("leveled");
    }

    @Test
    void tildeIsTheHomeDirectoryWhereNoShellExpandsIt() throws Exception {
        Path home = Files.createDirectory(directory.resolve("home"));
        KvProcess kv = new KvProcess(directory)
                .variable("HOME", home.toString())
                .input("PUT a 1\nCHECKPOINT ~/copy\n:save ~/lines\nFLUSH\n");

        assertThat(kv.kv("--data=~/store").status()).isZero();
        assertThat(kv.input("")
                        .kv("certs", "create", "--dir=~/certs", "127.0.0.1")
                        .status())
                .isZero();

        for (String name : List.of("store", "copy", "lines", "certs")) {
            assertThat(home.resolve(name)).exists();
        }
        assertThat(directory.resolve("~")).doesNotExist();
    }

    @Test
    void weekKeepsItsOwnDirectoryWhenTheDefaultGetsTheSameEngine() throws Exception {
        KvProcess kv = new KvProcess(directory);
        kv.kv("-e", "week2", "-d", "data-week2", "put", "a", "earlier");
        kv.kv("-e", "week2", "-d", "data", "put", "a", "later");

        KvProcess.Ended get = kv.kv("-e", "week2", "get", "a");

        assertThat(get.out()).isEqualTo("earlier");
        assertThat(get.err()).contains("./data-week2");
    }

    @Test
    void openDirectoryIsRefusedWithTheHoldersProcessId() throws Exception {
        KvProcess kv = new KvProcess(directory);
        Process holder = kv.start();
        try (OutputStream in = holder.getOutputStream()) {
            in.write("PUT a 1\n".getBytes(StandardCharsets.UTF_8));
            in.flush();
            assertThat(holder.getInputStream().read()).as("the answer begins").isPositive();

            KvProcess.Ended refused = new KvProcess(directory).kv("get", "a");

            assertThat(refused.status()).isEqualTo(4);
            assertThat(refused.err()).contains(Long.toString(holder.pid())).hasLineCount(1);
        } finally {
            holder.destroy();
            holder.waitFor();
        }
    }

    @Test
    void awkwardArgumentsSurviveTheLocaleC() throws Exception {
        KvProcess kv = new KvProcess(directory).variable("LC_ALL", "C");

        kv.kv("put", "ключ🔑", "значение");
        kv.kv("put", "@file", "-x");
        kv.kv("put", "--odd", "$HOME \"q\" 'q' \\n");

        assertThat(kv.kv("get", "ключ🔑").out()).isEqualTo("значение");
        assertThat(kv.kv("get", "????").status()).isEqualTo(1);
        assertThat(kv.kv("get", "@file").out()).isEqualTo("-x");
        assertThat(kv.kv("get", "--odd").out()).isEqualTo("$HOME \"q\" 'q' \\n");
    }

    @Test
    void launcherWorksThroughALinkAndDirectoriesMayHaveSpaces() throws Exception {
        Path spaced = Files.createDirectory(directory.resolve("a directory"));
        Files.createSymbolicLink(spaced.resolve("my kv"), KvProcess.launcher());
        KvProcess kv = new KvProcess(spaced);

        assertThat(kv.shell("'./my kv' --data 'my data' put a 1 && './my kv' --data 'my data' get a")
                        .out())
                .isEqualTo("1");
        assertThat(spaced.resolve("my data/wal.log")).exists();
    }

    @Test
    void engineLogsOfASimulatedDiskAreNotShown() throws Exception {
        KvProcess.Ended ended = new KvProcess(directory)
                .variable("KV_JAVA_OPTS", "-XX:TieredStopAtLevel=1") // too short-lived for C2 to pay off
                .kv("crash-lab", "--bug", "edit-tried-again", "--plain");

        assertThat(ended.status()).isZero();
        assertThat(ended.err()).isEmpty();
    }

    @Test
    void launcherWithoutJavaSaysSoWithStatus127() throws Exception {
        KvProcess.Ended ended =
                new KvProcess(directory).variable("JAVA_HOME", "/nowhere").kv("--version");

        assertThat(ended.status()).isEqualTo(127);
        assertThat(ended.err()).contains("JAVA_HOME").hasLineCount(1);
    }

    @Test
    void readerThatHasEnoughEndsAScanQuietly() throws Exception {
        StringBuilder lines = new StringBuilder();
        for (int i = 0; i < 50_000; i++) {
            lines.append("key").append(i).append("\tvalue number ").append(i).append('\n');
        }
        KvProcess kv = new KvProcess(directory).input(lines.toString());
        assertThat(kv.kv("import", "-", "--format", "lines").status()).isZero();

        KvProcess.Ended ended = kv.shell("{ \"$KV\" scan; echo \"status $?\" >&2; } | head -n 1");

        assertThat(ended.out()).isEqualTo("key0\tvalue number 0\n");
        assertThat(ended.err()).isEqualTo("status 141\n");
        assertThat(kv.shell("{ \"$KV\" export /dev/stdout; echo \"status $?\" >&2; } | head -n 1")
                        .err())
                .isEqualTo("status 141\n");
    }

    @Test
    void scriptThatAClosedPipeStopsDoesNotSucceed() throws Exception {
        Files.writeString(directory.resolve("script"), "PUT a 1\n".repeat(100_000));

        KvProcess.Ended ended = new KvProcess(directory)
                .shell("{ \"$KV\" --durability os < script; echo \"status $?\" >&2; } | head -n 1");

        assertThat(ended.err())
                .matches("kv: the output was closed, so the lines after line \\d+ were not run\nstatus 141\n");
    }

    @Test
    void writeProtectedStoreCanBeRead() throws Exception {
        String withoutRootsRights = "";
        if (RootAccess.applies()) {
            Privileges.require("a write-protected store", "setpriv", "--bounding-set=-dac_override", "true");
            withoutRootsRights = "setpriv --bounding-set=-dac_override ";
        }

        KvProcess.Ended ended = new KvProcess(directory).shell("""
                "$KV" put a 1 && chmod -R a-w data
                %1$s"$KV" get a
                printf 'GET a\\nPUT a 2\\n' | %1$s"$KV"
                chmod -R u+w data
                """.formatted(withoutRootsRights));

        assertThat(ended.out()).isEqualTo("1📦 1\n");
        assertThat(ended.err()).startsWith("kv: line 2: the store was opened read-only");
    }

    @Test
    void completionKeepsTheFileNamesOfBash() throws Exception {
        String script = new KvProcess(directory).kv("completion", "bash").out();

        assertThat(script).contains("complete -F _complete_kv -o default").doesNotContain("+o default");
    }

    @Test
    void outputThatCannotBeWrittenIsStatusFourAndOneLine() throws Exception {
        assumeTrue(Files.exists(Path.of("/dev/full")));
        KvProcess kv = new KvProcess(directory);
        kv.kv("put", "a", "1");

        KvProcess.Ended ended = kv.shell("\"$KV\" scan > /dev/full");

        assertThat(ended.status()).isEqualTo(4);
        assertThat(ended.err()).contains("cannot write to standard output").hasLineCount(1);
    }

    @Test
    void exportAndImportRoundTrip() throws Exception {
        KvProcess kv = new KvProcess(directory);
        kv.input("a\tb\\x00\\xFF\nключ\t\\\\\\n\n").kv("import", "-", "--format", "lines");

        KvProcess.Ended ended = kv.shell("\"$KV\" export - | \"$KV\" --data copy import - &&"
                + " \"$KV\" export one && \"$KV\" --data copy export two && cmp one two && wc -l < one");

        assertThat(ended.status()).isZero();
        assertThat(ended.out().strip()).isEqualTo("2");
    }

    @Test
    void killedImportLeavesAPrefixOfItsLines() throws Exception {
        KvProcess kv = new KvProcess(directory);
        kv.kv("--version"); // so that the kill does not hit a build
        Process process = kv.start("import", "-", "--format", "lines");
        int lines = 0;
        try (OutputStream in = process.getOutputStream()) {
            Path log = directory.resolve("data/wal.log");
            while (lines < 200_000 && (!Files.exists(log) || Files.size(log) < 100_000)) {
                in.write(String.format("%08d\tvalue%n", lines++).getBytes(StandardCharsets.UTF_8));
                in.flush();
            }
            process.toHandle().destroyForcibly();
            process.waitFor();
        } catch (java.io.IOException e) {
            assertThat(process.waitFor()).as("killed, and the pipe with it").isEqualTo(137);
        }

        String[] kept = kv.kv("scan").out().split("\n", -1);
        int entries = kept.length - 1;
        assertThat(entries).isBetween(1, lines);
        for (int i = 0; i < entries; i++) {
            assertThat(kept[i]).isEqualTo(String.format("%08d\tvalue", i));
        }
        assertThat(kv.kv("verify").status()).isZero();
    }

    @Test
    void moreProcessesLeaveNoMoreFiles() throws Exception {
        String put = "\"$KV\" put key$i value$i || exit 9; ls data | wc -l";

        KvProcess.Ended ended =
                new KvProcess(directory).shell("for i in 1 2 3 4 5; do " + put + "; done; \"$KV\" get key3");

        List<String> lines = ended.out().lines().toList();
        assertThat(lines).hasSize(6).endsWith("value3");
        assertThat(lines.get(4)).as("files after five processes, and after two").isEqualTo(lines.get(1));
    }

    @Test
    void enginesAreComparedAndNothingIsLeftBehind() throws Exception {
        Path temporary = Files.createDirectory(directory.resolve("tmp"));

        KvProcess.Ended ended = new KvProcess(directory)
                .variable("KV_JAVA_OPTS", "-XX:TieredStopAtLevel=1 -Djava.io.tmpdir=" + temporary)
                .kv(
                        "compare",
                        "--num",
                        "2000",
                        "--runs",
                        "1",
                        "--workloads",
                        "fillrandom,ycsb-a",
                        "--report",
                        "out.html");

        assertThat(ended.status()).as(ended.err()).isZero();
        assertThat(ended.out()).contains("ycsb-a, ", "week3 against week2", "All results were correct");
        assertThat(directory.resolve("out.html")).content().contains("ycsb-a", "</html>");
        assertThat(temporary).isEmptyDirectory();
    }
}
