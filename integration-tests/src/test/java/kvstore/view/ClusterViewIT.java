package kvstore.view;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.ports.FreePorts;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Browser tests of {@code kv view --connect}, at a phone's width, with a real cluster that has TLS and two shards. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
@LongTest
@Timeout(600)
class ClusterViewIT {
    private static final int PHONE = 390;

    /** The size of the port range: client ports at its start, Raft ports at its end. */
    private static final int PORTS = 210;

    private static final String GROUPS_WITH_LEADER = "document.querySelectorAll('#copies tr:has(td.leader)').length";

    private Path directory;
    private Process view;
    private Browser browser;

    @BeforeAll
    void open(@TempDir Path temporary) throws Exception {
        Browser.obstacle().ifPresent(why -> System.out.println("SKIPPED: ClusterViewIT because " + why));
        Assumptions.assumeTrue(
                Browser.obstacle().isEmpty(), () -> Browser.obstacle().orElse(""));
        directory = temporary;
        int port = FreePorts.firstOf(PORTS);
        run("cluster start 4 --secure --port " + port);
        run("cluster balance --shards 2");
        view = kv("view --port 0 --certs cluster/certs/admin --connect 127.0.0.1:" + port)
                .redirectError(directory.resolve("view.err").toFile())
                .start();
        browser = Browser.open(directory.resolve("profile"));
        browser.look(PHONE, 844, false);
        browser.go(ViewIT.addressOf(view));
    }

    @AfterAll
    void close() throws Exception {
        if (view != null) {
            view.destroyForcibly().waitFor();
        }
        if (directory != null) {
            run("cluster stop");
        }
        if (browser != null) {
            browser.close();
        }
    }

    @Test
    void eachGroupHasARowWithItsLeaderAndThePageFitsTheScreen() throws IOException {
        browser.await(GROUPS_WITH_LEADER + " === 3");

        assertThat(browser.text("#about")).startsWith("4 nodes, 3 groups");
        assertThat(browser.run("return document.documentElement.scrollWidth").getAsInt())
                .isLessThanOrEqualTo(PHONE);
        assertThat(browser.run("return Math.max(...[...document.querySelectorAll('#copies th, #copies td')]"
                                + ".map(cell => cell.getBoundingClientRect().right))")
                        .getAsInt())
                .as("no node is hidden")
                .isLessThanOrEqualTo(PHONE);
    }

    @Test
    void pausedLeaderIsShownAsUnreachableWhileOtherNodesLead() throws Exception {
        browser.await(GROUPS_WITH_LEADER + " === 3");
        String leader = browser.run("return leaderOf(before, before.groups[0])").getAsString();

        run("cluster pause " + leader);
        try {
            browser.await("before.nodes.some(node => node.name === '" + leader + "' && !node.answers) && "
                    + GROUPS_WITH_LEADER + " === 3");

            assertThat(browser.text("#problems")).contains("'kv cluster restart " + leader + "' in a local cluster");
        } finally {
            run("cluster resume " + leader);
        }
    }

    @Test
    void outageOfAllNodesAndTheirReturnAreEvents() throws Exception {
        browser.await(GROUPS_WITH_LEADER + " === 3");

        run("cluster stop");
        try {
            browser.await("document.getElementById('events').textContent.includes('the cluster cannot be seen')");
        } finally {
            run("cluster start");
        }

        browser.await("seen && " + GROUPS_WITH_LEADER + " === 3");
        assertThat(browser.text("#events")).contains("the cluster can be seen again");
    }

    @Test
    void suspendedProgramIsReported() throws Exception {
        ViewIT.signal(view, "STOP");
        try {
            browser.await("document.getElementById('problems').textContent.includes('program does not respond')");
        } finally {
            ViewIT.signal(view, "CONT");
        }

        browser.await("!document.getElementById('drawing').classList.contains('old')");
    }

    private void run(String arguments) throws IOException, InterruptedException {
        Process process = kv(arguments).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }

    private ProcessBuilder kv(String arguments) {
        return new ProcessBuilder(ViewIT.command(arguments.split(" ", -1))).directory(directory.toFile());
    }
}
