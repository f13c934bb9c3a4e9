package kvstore.course.learn;

import java.io.IOException;
import java.util.List;

/** Progress listener for long-running commands. */
public interface ProgressListener {
    /** Reports the current activity. Called frequently; each update supersedes the previous one. */
    void now(String text);

    /** Reports a slow step, which should be shown even where transient updates are not. */
    void takesLong(String text);

    /** Prints the first part of the result, which the final report does not repeat. */
    void report(List<String> lines) throws IOException;
}
