package kvstore.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.repeat.LongTest;
import kvstore.repeat.Project;
import kvstore.site.Site;
import kvstore.site.SiteDirectory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The documentation site, opened from the local disk at its first page. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
@LongTest
class SiteIT {
    private static final int PHONE = 390;
    private static final String RESULTS = "document.querySelectorAll('#found a').length";
    private static final String CUE = "getComputedStyle(document.querySelector('.picture'), '::before').content";

    private Path site;
    private Browser browser;

    @BeforeAll
    void render(@TempDir Path temporary) throws IOException {
        Browser.obstacle().ifPresent(why -> System.out.println("SKIPPED: SiteIT because " + why));
        Assumptions.assumeTrue(
                Browser.obstacle().isEmpty(), () -> Browser.obstacle().orElse(""));
        site = temporary.resolve("site");
        SiteDirectory.at(site).write(Site.of(root()));
        browser = Browser.open(temporary.resolve("profile"));
    }

    private static Path root() {
        return Project.root();
    }

    @AfterAll
    void close() throws IOException {
        if (browser != null) {
            browser.close();
        }
    }

    @Test
    void slashAndWordsAndEnterLeadToTheChapter() throws IOException {
        go("index.html", 1280);

        browser.type("body", "/");
        browser.type("#search input", "torn damaged week");
        browser.await(RESULTS + " > 1");
        browser.type("#search input", "\uE007"); // Enter

        browser.await("location.pathname.includes('/docs/week1/')");
        assertThat(browser.text("h1")).contains("torn, or damaged");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "tombstone|Glossary › tombstone",
                "Memtable|Glossary › memtable",
                "what is a quorum?|Glossary › quorum, majority",
                "\"fsync\"|Glossary › fsync",
                "tombstones|Glossary › tombstone",
                "replace a failed node|Replace a node",
                "rotate certificates|Rotate certificates",
                "change password|Change a password",
                "enable TLS|Enable TLS",
                "how to replace a dead node|Replace a node",
                "restore a backup|disaster recovery › Restore"
            })
    void firstResultIsTheDefinitionOrTheProcedure(String query, String title) throws IOException {
        go("index.html", PHONE);

        browser.type("#search input", query);
        browser.await(RESULTS + " > 0");

        assertThat(browser.text("#found strong")).endsWith(title);
        assertThat(browser.run(
                                "return [...document.querySelectorAll('mark')].some(mark => mark.textContent.length < 3)")
                        .getAsBoolean())
                .isFalse();
    }

    @Test
    void onAPhoneADiagramKeepsItsSizeAndScrollsSideways() throws IOException {
        go("docs/week9/project.html", PHONE);

        assertThat(browser.run("return document.querySelector('.picture img').clientWidth")
                        .getAsInt())
                .isGreaterThan(700);
        browser.await(CUE + ".includes('Scroll sideways')");
        assertThat(browser.run("return document.documentElement.scrollWidth").getAsInt())
                .isLessThanOrEqualTo(PHONE);
    }

    @Test
    void onALaptopALongLineHasACueToScroll() throws IOException {
        go("docs/week1/02-torn-tail-and-damage.html", 1280);

        browser.await("[...document.querySelectorAll('pre')]"
                + ".some(block => getComputedStyle(block, '::before').content.includes('Scroll sideways'))");
    }

    @Test
    void onAPhoneADefinitionHasTheWidthOfThePage() throws IOException {
        go("docs/course/glossary.html", PHONE);

        assertThat(browser.run("return document.querySelector('td:nth-child(2)').clientWidth")
                        .getAsInt())
                .isGreaterThan(PHONE * 3 / 4);
    }

    @Test
    void cueToScrollDisappearsOnceTheDiagramFits() throws IOException {
        go("docs/week2/04-tombstones-and-reads.html", PHONE);
        browser.await(CUE + ".includes('Scroll sideways')");

        browser.look(1280, 900, false);

        browser.await(CUE + " === 'none'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"week1/01-record-layout", "week2/04-tombstones-and-reads", "week7/02-log-and-commit"})
    void onAPhoneNoWordOfCodeInATableIsBroken(String page) throws IOException {
        go("docs/" + page + ".html", PHONE);

        assertThat(browser.run(
                                "return [...document.querySelectorAll('td code')]"
                                        + ".filter(code => /^[\\w=]+$/.test(code.textContent))"
                                        + ".filter(code => code.getClientRects().length > 1).map(code => code.textContent).join()")
                        .getAsString())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {PHONE, 1280})
    void searchForATermLeadsToItsRowOfTheGlossary(int width) throws IOException {
        go("index.html", width);
        browser.type("#search input", "tombstone");
        browser.await(RESULTS + " > 0");

        browser.type("#search input", "\uE007"); // Enter

        browser.await("location.pathname.endsWith('/glossary.html') && document.readyState === 'complete'");
        assertThat(browser.text(":target")).isEqualTo("tombstone");
        assertThat(browser.run("return document.querySelector(':target').getBoundingClientRect().top"
                                + " - document.querySelector('header').getBoundingClientRect().bottom")
                        .getAsDouble())
                .isBetween(0.0, 200.0);
    }

    @Test
    void chapterLeadsToTheFileThatItDiscusses() throws IOException {
        go("docs/week2/02-memtable-and-versions.html", PHONE);

        browser.click("article a[href$='MemTable.java.html']");

        browser.await("location.pathname.endsWith('/kvstore/simple/lsm/MemTable.java.html')");
    }

    @Test
    void emptySearchResultIsReported() throws IOException {
        go("index.html", 1280);

        browser.type("#search input", "xyzzy");

        browser.await("document.getElementById('found').textContent.includes('Nothing has all of these words')");
        assertThat(browser.run("return " + RESULTS).getAsInt()).isZero();
    }

    @Test
    void nextLeadsThroughTheChapters() throws IOException {
        go("docs/week1/00-naive-store.html", PHONE);

        browser.click("a[rel=next]");

        browser.await("location.pathname.endsWith('/docs/week1/bytes.html')");
    }

    @ParameterizedTest(name = "{0}")
    @ValueSource(
            strings = {
                "index.html",
                "docs/week1/01-record-layout.html",
                "docs/internals/lsm.html",
                "docs/week3/04-compaction.html",
                "docs/benchmarks/report.html",
                "docs/formats/log.html",
                "store/wal/src/main/java/kvstore/wal/LogFormat.java.html"
            })
    void onAPhoneNothingIsWiderThanTheScreen(String page) throws IOException {
        go(page, PHONE);

        assertThat(browser.run("return document.documentElement.scrollWidth").getAsInt())
                .isLessThanOrEqualTo(PHONE);
    }

    private void go(String page, int width) throws IOException {
        assertThat(site.resolve(page)).exists();
        browser.look(width, 900, false);
        browser.go(site.resolve(page).toUri().toString());
        browser.await("document.readyState === 'complete'");
    }
}
