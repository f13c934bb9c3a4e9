package kvstore.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import kvstore.Cursor;
import kvstore.Durability;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.net.KvServer;
import kvstore.net.ServedStore;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The terminal output of a running comparison. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@LongTest
class CompareIT {
    private static final String COMPARE =
            "compare --engines map --workloads fillrandom --num 500 --keys uniform --runs ";

    @TempDir
    Path directory;

    @Test
    void progressNamesTheRunAndTheEngineAndIsGoneInTheEnd() throws Exception {
        String shown = onTerminal("LC_ALL=C.UTF-8", COMPARE + "40");

        assertThat(shown).contains("warm-up: map").containsPattern("run \\d+: map");
        assertThat(lastLines(shown)).contains("put, ", "correct").doesNotContain(": map");
        assertThat(shown)
                .as("the terminal is asked nothing, so what is typed meanwhile stays for the next command")
                .doesNotContain("\u001b[c");
    }

    @Test
    void plainProgressIsInAscii() throws Exception {
        assertThat(onTerminal("LC_ALL=C.UTF-8", "--plain " + COMPARE + "1"))
                .contains("warm-up: map")
                .matches("(?s)\\p{ASCII}*");
    }

    @Test
    void terminalThatIsNotUtf8IsShownAsciiUnasked() throws Exception {
        assertThat(onTerminal("LC_ALL=C", COMPARE + "1"))
                .contains("warm-up: map")
                .matches("(?s)\\p{ASCII}*");
    }

    @Test
    void interruptedByCtrlCItLeavesNothingBehind() throws Exception {
        assumeTrue(PseudoTerminal.isThere());
        Path temporary = Files.createDirectory(directory.resolve("temporary"));
        KvProcess kv = new KvProcess(directory).variable("KV_JAVA_OPTS", "-Djava.io.tmpdir=" + temporary);
        try (PseudoTerminal terminal =
                PseudoTerminal.start(kv, "compare --engines map --num 1000000 --value-size 100")) {
            terminal.await("warm-up: map");
            assertThat(temporary).isNotEmptyDirectory();

            terminal.press("\u0003");

            assertThat(terminal.awaitEnd()).isEqualTo(130);
        }
        assertThat(temporary).isEmptyDirectory();
    }

    @Test
    void ctrlCPrintsTheRunsSoFarAndRemovesOnlyItsOwnRemoteKeys() throws Exception {
        assumeTrue(PseudoTerminal.isThere());
        try (KeyValueStore store = StorageEngine.named("map")
                        .open(
                                directory.resolve("served"),
                                StoreOptions.defaults().withDurability(Durability.OS));
                ServedStore served = new ServedStore(store, "map");
                KvServer server = KvServer.start(served, "127.0.0.1", 0);
                PseudoTerminal terminal = PseudoTerminal.start(
                        new KvProcess(directory), "--connect " + server.address() + " " + COMPARE + "100")) {
            terminal.await("write amplification");
            store.put(new byte[] {1}, new byte[] {1});
            terminal.await("run 2");

            terminal.press("\u0003");

            terminal.await("MEDIAN of");
            terminal.await("interrupted after");
            assertThat(terminal.awaitEnd()).isEqualTo(130);
            try (Cursor left = store.scan(KeyRange.all())) {
                assertThat(left.next()).isTrue();
                assertThat(left.key()).containsExactly(1);
                assertThat(left.next()).isFalse();
            }
        }
    }

    private String onTerminal(String setting, String command) throws Exception {
        assumeTrue(PseudoTerminal.isThere());
        KvProcess.Ended ended = new KvProcess(directory)
                .variable("KV_JAVA_OPTS", "-XX:TieredStopAtLevel=1") // too short-lived for C2 to pay off
                .shell("script -qec '" + setting + " \"$KV\" " + command + "' /dev/null");
        assertThat(ended.status()).as(ended.out() + ended.err()).isZero();
        return ended.out();
    }

    /** Returns the output that remains after the progress line is erased: everything after the last carriage return. */
    private static String lastLines(String shown) {
        return shown.substring(shown.lastIndexOf("MEDIAN"));
    }
}
