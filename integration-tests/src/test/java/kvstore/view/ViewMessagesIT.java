package kvstore.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;

/** Browser tests of what {@code kv view} reports: each result appears, and no message outlasts its reason. */
@LongTest
class ViewMessagesIT extends ViewPage {
    @Test
    void automaticWorkOfWeek3IsListedByItsName() throws IOException {
        choose("engine", "week3");
        choose("pace", "fast");

        browser.click("#play");

        awaitText("events", "compaction: wrote .* to level");
        awaitText("events", "flush: wrote ");
        assertThat(browser.text("#events")).doesNotContain("put:");
    }

    @Test
    void flushOfAMapIsAnEvent() throws IOException {
        choose("engine", "map");

        browser.click("#flush");

        awaitText("events", "flush: the log was fsynced");
    }

    @Test
    void lastOperationIsClearedOnceOthersHaveFollowed() throws IOException {
        step();
        awaitText("last-result", "^put ");

        fill();

        awaitText("last-result", "^Step, or the pace");
        assertThat(browser.text("#last")).isEmpty();
    }

    @Test
    void flushDirectlyAfterAStepIsNotCalledEmptyBesideItsTable() throws IOException {
        browser.run("document.getElementById('step').click()");
        browser.await("state.operations === 1");
        browser.run(
                "state.memtables[0].entries = 0; document.getElementById('flush').click()"); // as before the next poll

        browser.await("document.querySelectorAll('#levels .table').length === 1");
        assertThat(browser.text("main")).doesNotContain("empty");
    }

    @Test
    void reasonOfAStopGoesWhenItEnds() throws IOException {
        String shown = browser.run(
                        "show({...state, stopped: 'it is full'}); return document.querySelector('.controls').textContent")
                .getAsString();
        assertThat(shown).contains("Stopped: it is full.");

        choose("engine", "lsm");

        assertThat(browser.text(".controls")).doesNotContain("Stopped");
    }

    @Test
    void compactWithNothingToMergeSaysSo() throws IOException {
        browser.click("#compact");

        awaitText("events", "nothing to merge");
    }
}
