package kvstore.course.learn.command;

import java.io.IOException;
import java.util.List;
import kvstore.cli.command.CommandContext;
import kvstore.cli.terminal.Escaping;
import kvstore.course.learn.Learning;
import kvstore.course.learn.ProgressListener;

/** Runs a long task with a transient status line on the terminal, then prints the task's report. */
final class LearnDisplay implements ProgressListener {
    private static final String ERASE = "\r\u001b[K";

    private final CommandContext context;

    LearnDisplay(CommandContext context) {
        this.context = context;
    }

    /** A long-running task. */
    @FunctionalInterface
    interface Work {
        /** Runs the task, reporting progress to {@code doing}. */
        Learning.Report run(ProgressListener doing) throws IOException, InterruptedException;
    }

    Learning.Report show(Work work) throws IOException, InterruptedException {
        Learning.Report result;
        try {
            result = work.run(this);
        } finally {
            now("");
        }
        report(result.lines());
        return result;
    }

    @Override
    public void now(String text) {
        if (context.environment().erasesLines()) {
            context.environment().err().print(ERASE + text);
            context.environment().err().flush();
        }
    }

    @Override
    public void takesLong(String text) {
        if (context.environment().erasesLines()) {
            now(text);
        } else {
            context.environment().err().println(text);
        }
    }

    @Override
    public void report(List<String> lines) throws IOException {
        now("");
        for (String line : lines) {
            context.out().println(Escaping.visible(line));
        }
        context.out().flush();
    }
}
