package kvstore.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import kvstore.cli.Kv;
import kvstore.cli.terminal.Environment;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The HTML reports of commands, rendered on a phone and on a wide screen. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
@LongTest
class ReportPagesIT {
    /** Allows half a pixel of rounding when an image is scaled to fit. */
    private static final String CUT_OFF = "return [...document.querySelectorAll('svg text')].filter(e => {"
            + " const text = e.getBoundingClientRect(), all = e.ownerSVGElement.getBoundingClientRect();"
            + " return text.left < all.left - 0.5 || text.right > all.right + 0.5"
            + " || text.top < all.top - 0.5 || text.bottom > all.bottom + 0.5; }).map(e => e.textContent).join('; ')";

    private Path pages;
    private Browser browser;

    @BeforeAll
    void writePages(@TempDir Path temporary) throws IOException {
        Browser.obstacle().ifPresent(why -> System.out.println("SKIPPED: ReportPagesIT because " + why));
        Assumptions.assumeTrue(
                Browser.obstacle().isEmpty(), () -> Browser.obstacle().orElse(""));
        pages = temporary;
        kv(
                "compare",
                "--engines=week2,week3,week3:compression=none",
                "--workloads=fillrandom,readrandom",
                "--num=2000",
                "--runs=1",
                "--report=" + page("compare"));
        kv("crash-lab", "--engine=map", "--scenario=commits", "--html=" + page("crash-lab"));
        String data = temporary.resolve("data").toString();
        kv("--data", data, "put", "a key", "a value");
        Files.write(page("inspect"), kv("inspect", "--html", data + "/wal.log"));
        Path run = Files.writeString(temporary.resolve("some.run"), "n1 timeout\nn1 > n2\nn2 > n1\nn1 > n2\nn2 > n1\n");
        kv("raft", run.toString(), "--html=" + page("raft"));
        browser = Browser.open(temporary.resolve("profile"));
    }

    private Path page(String command) {
        return pages.resolve(command + ".html");
    }

    private static byte[] kv(String... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Environment environment = new Environment(
                InputStream.nullInputStream(),
                out,
                new PrintStream(err, true, StandardCharsets.UTF_8),
                Map.of(),
                Environment.Terminals.none());
        assertThat(Kv.run(environment, arguments))
                .as(() -> err.toString(StandardCharsets.UTF_8))
                .isZero();
        return out.toByteArray();
    }

    @AfterAll
    void close() throws IOException {
        if (browser != null) {
            browser.close();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "compare, 390", "compare, 1280",
        "crash-lab, 390", "crash-lab, 1280",
        "inspect, 390", "inspect, 1280",
        "raft, 390", "raft, 1280"
    })
    void pageFitsItsWidthAndPicturesTheirText(String command, int width) throws IOException {
        go(command, width);

        assertThat(browser.run("return document.documentElement.scrollWidth").getAsInt())
                .isLessThanOrEqualTo(width);
        assertThat(browser.run(CUT_OFF).getAsString())
                .as("text that a picture cuts off")
                .isEmpty();
    }

    @Test
    void comparisonShowsAllItsColumnsAndLegiblePlotsOnAPhone() throws IOException {
        go("compare", 390);

        assertThat(browser.run("document.querySelectorAll('details').forEach(e => e.open = true);"
                                + " return [...document.querySelectorAll('th, td')]"
                                + ".filter(e => e.getBoundingClientRect().right > document.body.getBoundingClientRect().right + 0.5)"
                                + ".map(e => e.textContent).join()")
                        .getAsString())
                .as("cells that need scrolling")
                .isEmpty();
        assertThat(browser.run("return Math.min(...[...document.querySelectorAll('svg text')].map(e =>"
                                + " parseFloat(getComputedStyle(e).fontSize) * e.getScreenCTM().a))")
                        .getAsDouble())
                .as("the smallest text of a plot, in pixels")
                .isGreaterThanOrEqualTo(10);
    }

    @Test
    void causeInAComparisonLinksItsChapter() throws IOException {
        go("compare", 1280);

        String link = browser.run("return [...document.links].find(e => e.textContent === 'chapter 3.2').href")
                .getAsString();

        assertThat(Path.of(URI.create(link))).isRegularFile();
    }

    /** The heat map shows the violations in its last columns, so those must not be cut off. */
    @Test
    void heatMapShowsAllItsColumnsOnAPhone() throws IOException {
        go("crash-lab", 390);

        assertThat(browser.run(
                                "return [...document.querySelectorAll('thead th')]"
                                        + ".filter(e => e.getBoundingClientRect().right > document.body.clientWidth).map(e => e.textContent).join()")
                        .getAsString())
                .isEmpty();
    }

    /** Shows what would have happened if n2's vote had been lost. */
    @Test
    void clickOnAMessageShowsTheRunWithoutIt() throws IOException {
        go("raft", 1280);

        browser.run("document.querySelectorAll('#run .row')[5].dispatchEvent(new Event('click'));"
                + " document.querySelector('#choices button').click(); return 0");

        assertThat(browser.run("return document.getElementById('outcome').textContent")
                        .getAsString())
                .isEqualTo("Then nothing is broken.");
        assertThat(browser.run("return document.getElementById('run').textContent")
                        .getAsString())
                .contains("granted, lost")
                .doesNotContain("leads term");
    }

    private void go(String command, int width) throws IOException {
        browser.look(width, 844, false);
        browser.go(page(command).toUri().toString());
        browser.await("document.readyState === 'complete'");
    }
}
