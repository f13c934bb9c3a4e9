package kvstore.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Browser tests of {@code kv view}. {@code -Dview.picture=FILE.png} writes the README's screenshot. */
@LongTest
class ViewIT extends ViewPage {
    @Test
    void playFillsTheMemtableUntilTablesAppear() throws IOException {
        browser.click("#play");

        browser.await("document.querySelectorAll('#levels .table').length > 0");
        assertThat(browser.text("#play")).isEqualTo("Pause");
        awaitText("levels", "level \\d"); // any level: compaction may have moved the tables by now
        awaitText("events", "flush of log \\d+ done"); // any flush: the first may be long past
    }

    @Test
    void compactionIsSeenAndLeavesTablesDeeperDown() throws IOException {
        browser.click("#play");
        awaitText("work", "compaction into level");
        pause();

        browser.await("/level [1-6]/.test(document.getElementById('levels').textContent)");
        awaitText("events", "compaction into level \\d done");
    }

    @Test
    void stepDoesOneOperationAndShowsWhatItDid() throws IOException {
        browser.click("#step");

        awaitText("operations", "^1$");
        browser.await("document.getElementById('last').textContent.includes('append')");
        assertThat(browser.text("#last-result")).startsWith("put ").contains("set, 100 bytes");
        assertThat(browser.text("#last")).contains("log", "append", "memtable", "apply");
        assertThat(browser.text("#play")).isEqualTo("Play");
    }

    @Test
    void pauseStopsTheOperations() throws IOException {
        browser.click("#play");
        browser.await("state.operations > 100");

        browser.click("#play");

        // In-flight operations may still finish, so wait for three states with the same operation count. That never
        // happens during playback.
        browser.run("window.still = {operations: -1, version: 0}");
        browser.await("!state.playing && (window.still.operations === state.operations"
                + " ? state.version > window.still.version + 2"
                + " : ((window.still = {operations: state.operations, version: state.version}), false))");
    }

    @Test
    void slowMotionExplainsEachOperation() throws IOException {
        browser.choose("#pace", "slow");
        browser.click("#play");

        browser.await(
                "state.pace === 'slow' && state.operations > 2 && document.querySelectorAll('#last li').length > 2");
        assertThat(browser.text("#hint")).contains("5 operations a second");
    }

    @Test
    void pathOfAReadGoesThroughMemtableAndTables() throws IOException {
        choose("workload", "fillseq");
        fill();
        step(); // so that no write follows the flush
        browser.click("#flush"); // the key may have been written a second time, and be in the memtable
        browser.await("state.memtables.length === 1 && state.memtables[0].entries === 0");

        browser.run("document.getElementById('key').value = '0000000000000000'");

        awaitLookUp("document.querySelectorAll('#levels .table.found').length === 1");
        awaitText("path-result", "found, 100 bytes");
        assertThat(browser.text("#path")).contains("memtable", "sstable_", "found");
    }

    /**
     * Repeats the lookup, because tables stay marked only for some seconds or until they are compacted, and keys move
     * between tables.
     */
    private void awaitLookUp(String condition) throws IOException {
        browser.await("(" + condition + ") || (document.querySelector('#lookup button').click(), false)");
    }

    @Test
    void logShowsHowFarItIsForced() throws IOException {
        browser.click("#play");

        awaitText("log-words", "forced up to .*; [0-9,]+ operations not yet");
        pause();
        awaitText("log-words", "all of it forced");
    }

    @Test
    void keyboardAloneIsEnough() throws IOException {
        browser.type("body", "s");
        awaitText("operations", "^1$");
        browser.type("body", "4");
        browser.await("state.pace === 'fast'");
        browser.type("body", "2");
        browser.await("state.pace === 'walk'"); // at the fast pace, the first flush would soon leave the event list
        browser.type("body", "p");
        browser.await("state.pace === 'walk' && state.playing");
        browser.type("body", "pf");
        awaitText("events", "flush of log 0 done");
        browser.type("body", "/");
        assertThat(browser.run("return document.activeElement.id").getAsString())
                .isEqualTo("key");
    }

    @Test
    void errorIsShownAsText() throws IOException {
        browser.run("document.getElementById('key').value = ''");
        browser.click("#lookup button");

        awaitText("path-result", "^a key has at least one byte$");
    }

    @ParameterizedTest
    @ValueSource(strings = {"map", "lsm"})
    void otherEnginesCanBeChosen(String engine) throws IOException {
        browser.choose("#engine", engine);
        browser.await("document.getElementById('about').textContent.startsWith('" + engine + ",')");

        browser.click("#play");

        browser.await("state.engine === '" + engine + "' && state.operations > 100");
        assertThat(browser.run("return document.getElementById('compact').hidden")
                        .getAsBoolean())
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {PHONE, 1280})
    void engineOfAWeekShowsItsFlushAndTheTableThatAReadSearched(int width) throws IOException {
        browser.look(width, 844, false);
        choose("workload", "fillseq");
        choose("engine", "week2");

        browser.click("#play");
        awaitText("events", "sstable_0");
        pause();

        browser.run("document.getElementById('key').value = '0000000000000000'");
        browser.click("#lookup button"); // only once: the table keeps the chunk that it read last
        awaitText("path-result", "found");
        assertThat(browser.text("#path")).contains("sstable_0");
        assertThat(browser.run("return document.querySelector('#levels .table.found').title")
                        .getAsString())
                .startsWith("sstable_0");
    }

    @Test
    void engineOfWeek1IsShownAsAMapThatFsyncsEachWrite() throws IOException {
        browser.look(PHONE, 844, false);

        choose("engine", "week1");

        assertThat(browser.text("#about")).endsWith("durability sync");
        assertThat(browser.text("#levels")).startsWith("This engine has none");
    }

    @Test
    void flushOfAnIdleStoreIsExplainedWhereItHappens() throws IOException {
        browser.look(PHONE, 844, false);

        assertThat(browser.text("#idle")).contains("flushes a memtable that is not full");
        choose("engine", "lsm");
        assertThat(browser.text("#idle")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {PHONE, 1280})
    void eventsAreInSightOfTheButtons(int width) throws IOException {
        browser.look(width, 800, false);
        step();

        browser.click("#flush");

        awaitText("events", "frozen: 1 entry,");
        assertThat(browser.run("return scrollY + document.getElementById('events').getBoundingClientRect().bottom")
                        .getAsDouble())
                .isLessThan(800);
    }

    @Test
    void suspendedProgramIsReportedInsteadOfItsLastRate() throws Exception {
        browser.look(PHONE, 844, false);

        signal(view, "STOP");
        try {
            awaitText("offline", "does not respond");
            assertThat(browser.text("#rate")).isEqualTo("–");
        } finally {
            signal(view, "CONT");
        }

        browser.await("document.getElementById('offline').hidden");
    }

    static void signal(Process process, String name) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid())
                        .start()
                        .waitFor())
                .isZero();
    }

    @Test
    void morePagesThanABrowserHasConnectionsAllWork() throws IOException {
        browser.run("window.others = [1, 2, 3, 4, 5, 6, 7].map(() => window.open(location.href))");
        try {
            browser.await("others.every(page => page.document.body && page.document.body.dataset.version)");

            browser.run("document.getElementById('step').click()");

            awaitText("operations", "^1$");
        } finally {
            browser.run("others.forEach(page => page.close())");
        }
    }

    @Test
    void endOfTheProgramIsShownAlsoWhenScrolledDownAndDisablesTheControls(@TempDir Path temporary) throws Exception {
        Process other = startView(temporary);
        try {
            browser.look(PHONE, 844, false);
            browser.go(addressOf(other));
            browser.await("document.body.dataset.version");
            browser.run("scrollTo(0, document.body.scrollHeight)");
        } finally {
            other.destroy();
            other.waitFor();
        }

        awaitText("offline", "the program has ended");
        assertThat(browser.run("const top = document.getElementById('offline').getBoundingClientRect().top;"
                                + "return scrollY > 0 && top >= 0 && top < 20 && document.querySelector('main').inert")
                        .getAsBoolean())
                .isTrue();
    }

    @Test
    void addressOfAnEarlierStartGetsAReadableMessage() throws IOException {
        browser.go(address.replaceFirst("/[0-9a-f]+/$", "/earlier/"));

        assertThat(browser.text("body")).startsWith("kv view: this is not the address");
    }

    @Test
    void anotherEngineStartsWithEmptyPanels() throws IOException {
        step();
        awaitLookUp("document.querySelectorAll('#path li').length > 0");

        choose("engine", "lsm");

        assertThat(browser.text("#path-result") + browser.text("#path") + browser.text("#last"))
                .isEmpty();
    }

    @Test
    void shortcutWorksWhileAListHasTheFocusAndAnEmptyFlushIsExplained() throws IOException {
        browser.run(
                "document.getElementById('pace').focus();"
                        + "window.wasHandled = !document.activeElement.dispatchEvent(new KeyboardEvent('keydown', {key: 'f', bubbles: true, cancelable: true}))");

        awaitText("events", "flush: the memtable was empty");
        assertThat(browser.run("return wasHandled").getAsBoolean()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {PHONE, 1280})
    void keyFieldStaysInPlaceWhileTheStoreChanges(int width) throws IOException {
        browser.look(width, 844, false);
        browser.run(
                "window.places = new Set();"
                        + "setInterval(() => places.add(document.getElementById('key').getBoundingClientRect().top + scrollY), 20)");

        browser.click("#play");
        awaitText("events", "compaction into level \\d done");

        assertThat(browser.run("return places.size").getAsInt()).isEqualTo(1);
    }

    @Test
    void longKeyWrapsAndOneOverTheLimitIsRefused() throws IOException {
        browser.look(PHONE, 844, false);
        browser.run("document.getElementById('key').value = 'k'.repeat(65536)");
        browser.click("#lookup button");
        awaitText("path-result", "absent");
        assertThat(browser.run("return document.documentElement.scrollWidth").getAsInt())
                .isLessThanOrEqualTo(PHONE);

        browser.run("document.getElementById('key').value = 'k'.repeat(70000)");
        browser.click("#lookup button");

        awaitText("path-result", "a key has at most 65,536 bytes");
    }

    @ParameterizedTest
    @ValueSource(ints = {PHONE, 1280})
    void pageFitsItsWidth(int width) throws IOException {
        fill();
        browser.click("#lookup button");
        browser.look(width, 844, false);

        assertThat(browser.run("return document.documentElement.scrollWidth - document.documentElement.clientWidth")
                        .getAsInt())
                .isZero();
        assertThat(browser.run("return [...document.querySelectorAll('button, select, input, h2, .words')]"
                                + ".filter(e => e.scrollWidth > e.clientWidth + 1 || e.getBoundingClientRect().right > innerWidth)"
                                + ".map(e => e.id || e.textContent).join(', ')")
                        .getAsString())
                .isEmpty();
    }

    @Test
    void pageHonorsDarkModePreference() throws IOException {
        String light = browser.run("return getComputedStyle(document.body).backgroundColor")
                .getAsString();

        browser.look(1280, 844, true);

        assertThat(light).isEqualTo("rgb(255, 255, 255)");
        assertThat(browser.run("return getComputedStyle(document.body).backgroundColor")
                        .getAsString())
                .isEqualTo("rgb(20, 23, 27)");
    }

    @Test
    void pictureOfTheReadmeCanBeTaken() throws IOException {
        step();
        browser.await("document.querySelectorAll('#last li').length > 0");
        browser.click("#play");
        browser.await(
                PICTURE.isEmpty()
                        ? "state.levels.length > 0"
                        : "state.operations > 30000 && state.levels.length > 1 && state.levels[0].count === 3"
                                + " && state.work.length === 0");
        awaitLookUp("document.querySelectorAll('#path li').length > 1");
        browser.look(1024, 1080, false);

        byte[] picture = browser.png();

        assertThat(picture.length).isGreaterThan(10_000);
        if (!PICTURE.isEmpty()) {
            Files.write(Path.of(PICTURE), picture);
        }
    }
}
