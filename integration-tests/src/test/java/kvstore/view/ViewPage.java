package kvstore.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import kvstore.programs.ShortLivedJvm;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Starts {@code kv view} and a browser, and resets both before each test. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
abstract class ViewPage {
    static final String PICTURE = System.getProperty("view.picture", "");
    static final long STOP_SECONDS = 30;
    static final int PHONE = 390;

    Process view;
    String address;
    Browser browser;

    @BeforeAll
    void open(@TempDir Path temporary) throws IOException {
        Browser.obstacle().ifPresent(why -> System.out.println("SKIPPED: ViewIT because " + why));
        Assumptions.assumeTrue(
                Browser.obstacle().isEmpty(), () -> Browser.obstacle().orElse(""));
        view = startView(temporary);
        address = addressOf(view);
        browser = Browser.open(temporary.resolve("profile"));
    }

    static Process startView(Path temporary) throws IOException {
        return new ProcessBuilder(command(
                        "view", "--port", "0", "--paused", "--memtable-size", PICTURE.isEmpty() ? "64KB" : "256KB"))
                .redirectError(temporary.resolve("view.err").toFile())
                .start();
    }

    static String addressOf(Process view) throws IOException {
        return String.valueOf(
                new BufferedReader(new InputStreamReader(view.getInputStream(), StandardCharsets.UTF_8)).readLine());
    }

    static List<String> command(String... arguments) {
        List<String> command =
                ShortLivedJvm.command("-Xmx256m", "-cp", System.getProperty("java.class.path"), "kvstore.cli.Main");
        command.addAll(List.of(arguments));
        return command;
    }

    @AfterAll
    void close() throws IOException, InterruptedException {
        if (browser != null) {
            browser.close();
        }
        if (view != null) {
            view.destroy();
            assertThat(view.waitFor(STOP_SECONDS, TimeUnit.SECONDS)).isTrue();
        }
    }

    /** Resets to an empty, paused {@code leveled} store, and waits until the page shows it. */
    @BeforeEach
    void beginAnew() throws IOException {
        browser.look(1280, 900, false);
        browser.go(address);
        browser.await("document.body.dataset.version");
        pause();
        choose("workload", "fillrandom");
        choose("pace", "run");
        browser.run("window.before = state.directory; control('engine', 'leveled')");
        browser.await("state.directory !== window.before");
    }

    /** Chooses a setting and waits until it is applied, because the next request could overtake this one. */
    void choose(String setting, String value) throws IOException {
        browser.choose("#" + setting, value);
        browser.await("state." + setting + " === '" + value + "'");
    }

    /** Fills the store with a few tables and pauses. A batch of operations may still be in progress. */
    void fill() throws IOException {
        choose("pace", "fast");
        browser.click("#play");
        browser.await("document.querySelectorAll('#levels .table').length > 0");
        pause();
    }

    void pause() throws IOException {
        if (browser.text("#play").equals("Pause")) {
            browser.click("#play");
            browser.await("document.getElementById('play').textContent === 'Play'");
        }
    }

    /** Executes one operation, which runs after any batch in progress, and waits for its result. */
    void step() throws IOException {
        browser.click("#step");
        browser.await("state.last");
    }

    void awaitText(String id, String pattern) throws IOException {
        browser.await("/" + pattern + "/.test(document.getElementById('" + id + "').textContent)");
    }
}
