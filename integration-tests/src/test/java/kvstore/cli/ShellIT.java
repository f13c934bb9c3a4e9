package kvstore.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Shell features that need a terminal. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@LongTest
class ShellIT {
    private static final String TAB = "\t";
    private static final String CTRL_C = "\u0003";
    private static final String PASTE_BEGINS = "\u001b[200~";
    private static final String PASTE_ENDS = "\u001b[201~";

    @TempDir
    Path directory;

    @SuppressWarnings("NullAway.Init")
    private PseudoTerminal terminal;

    @BeforeEach
    void start() throws Exception {
        assumeTrue(PseudoTerminal.isThere());
        terminal = PseudoTerminal.start(new KvProcess(directory).variable("LC_ALL", "C.UTF-8"));
        terminal.awaitPrompt();
    }

    @AfterEach
    void close() {
        if (terminal != null) {
            terminal.close();
        }
    }

    @Test
    void tabCompletesCommandsSwitchesAndKeys() throws Exception {
        say("PUT city:oslo Norway");
        complete("EXPL", "EXPLAIN ");
        complete("G", "GET ");
        complete("ci", "city:oslo ");
        say("");
        complete(":ti", ":timer ");
        complete("of", "off ");
        say("");

        assertThat(leave()).contains("get city:oslo: found, 6 bytes", ":timer is off");
    }

    @Test
    void ctrlZSuspendsTheShellAndKeepsTheLine() throws Exception {
        try (PseudoTerminal bash = PseudoTerminal.startBash(new KvProcess(directory))) {
            bash.type("\"$KV\" --data suspended");
            bash.awaitPrompt();

            bash.press("PUT a half\u001a");
            bash.await("Stopped");
            bash.type("fg");
            bash.await("PUT a half");
            bash.type("way\rGET a");

            bash.await("📦 halfway");
        }
    }

    @Test
    void backgroundJobWithAProgressBarFinishes() throws Exception {
        Files.writeString(directory.resolve("rows.csv"), "key,value\na,1\n");
        try (PseudoTerminal bash = PseudoTerminal.startBash(new KvProcess(directory))) {
            bash.type("\"$KV\" --data job import rows.csv & wait $!; echo \"status=$?,$((6 * 7))\"");
            bash.await(",42");

            assertThat(bash.shown()).contains("imported 1 entry", "status=0,42");
        }
    }

    @Test
    void tabInPastedTextIsText() throws Exception {
        say("PUT user:10 Alice");
        say("PUT user:1" + TAB + "Bob");
        say(PASTE_BEGINS + "PUT user:2" + TAB + "Carol" + PASTE_ENDS);
        say("SCAN user:");

        assertThat(leave()).contains("user:1\tBob\nuser:10\tAlice\nuser:2\tCarol\n");
    }

    @Test
    void lineThatIsNotUtf8IsRefused() throws Exception {
        terminal.pressBytes("PUT Ren\u00e9 1\r".getBytes(StandardCharsets.ISO_8859_1));
        terminal.awaitPrompt();
        say("COUNT");

        assertThat(leave()).contains("text that is not UTF-8", "0 entries");
    }

    @Test
    void interruptEndsTheCommandAndNotTheShell() throws Exception {
        Files.writeString(directory.resolve("long.kv"), "PUT a 1\n".repeat(100_000));
        terminal.type(":read long.kv");
        terminal.await("OK");
        terminal.press(CTRL_C);
        terminal.await("stopped by Ctrl-C");
        terminal.awaitPrompt();
        say("GET a");

        assertThat(leave()).contains("📦 1\n");
    }

    @Test
    void scanPausesAfterAPageUntilAnEmptyLine() throws Exception {
        Files.writeString(directory.resolve("fill.kv"), lines(30));
        say(":read fill.kv");
        say("SCAN");
        assertThat(terminal.shown()).contains("key21\tv").doesNotContain("key22\tv");

        say("");
        assertThat(leave()).contains("21 entries, and there are more: MORE", "key30\tv");
    }

    @Test
    void remarksStandAmongTheAnswers() throws Exception {
        say(":timer on");
        say("PUT a 1");

        assertThat(leave()).containsPattern("✅ OK\n\\([0-9.]+ ms\\)\n");
    }

    @Test
    void backspaceTakesAnEmojiOfSeveralPartsAsAWhole() throws Exception {
        say("PUT flag none🇫🇷\u007f");
        say("GET flag");

        assertThat(leave()).contains("📦 none\n");
    }

    @Test
    void inputTypedBeforeThePromptIsNotLost() throws Exception {
        Path elsewhere = Files.createDirectory(directory.resolve("elsewhere"));
        try (PseudoTerminal early = PseudoTerminal.start(new KvProcess(elsewhere))) {
            early.type("PUT early bird");
            early.await("OK");
            early.awaitPrompt();
            early.type("QUIT");

            assertThat(early.awaitEnd()).as(early.shown()).isZero();
        }
    }

    private void say(String line) throws Exception {
        terminal.type(line);
        terminal.awaitPrompt();
    }

    /** Waits until the word is complete, because input that arrives at once counts as pasted. */
    private void complete(String begun, String whole) throws Exception {
        terminal.press(begun + TAB);
        terminal.await(whole);
    }

    private String leave() throws Exception {
        terminal.type("QUIT");
        assertThat(terminal.awaitEnd()).isZero();
        return terminal.shown();
    }

    private static String lines(int count) {
        StringBuilder lines = new StringBuilder();
        for (int i = 1; i <= count; i++) {
            lines.append("PUT key").append(i < 10 ? "0" : "").append(i).append(" v\n");
        }
        return lines.toString();
    }
}
