package kvstore.cli.shell;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import kvstore.ConflictException;
import kvstore.TransactionTimeoutException;
import org.jspecify.annotations.Nullable;

/** Executes one line from any source: dispatches to its verb, times it, and records it for {@code :save} on success. */
final class Interpreter {
    private static final byte[] MORE = "MORE".getBytes(StandardCharsets.UTF_8);

    private Interpreter() {}

    /**
     * Runs a line. A blank line does nothing or shows the next page; a line that begins with {@code #} is a comment.
     *
     * <p>A failure aborts the open transaction, unless the user sees the error before submitting the next line and the
     * transaction is still usable.
     */
    static Verb.Then run(byte[] line, Session session) throws IOException {
        try {
            return dispatch(line, session);
        } catch (TransactionTimeoutException e) {
            session.transaction().abort(e);
            throw ShellTransaction.timedOut(e);
        } catch (IOException | RuntimeException e) {
            if (e instanceof ConflictException || !session.seesErrorsAtOnce()) {
                session.transaction().abort(e);
            }
            throw e;
        }
    }

    private static Verb.Then dispatch(byte[] line, Session session) throws IOException {
        int start = Whitespace.skip(line, 0);
        int end = Whitespace.endOfWord(line, start);
        boolean pageWasCut = session.takePageWasCut();
        if (start == end) {
            return pageWasCut && session.answers().listener() == ShellOutput.Listener.PERSON
                    ? run(MORE, session) // so that :save records MORE instead of a blank line
                    : Verb.Then.CONTINUE;
        }
        if (line[0] == '#') {
            return Verb.Then.CONTINUE;
        }
        if (session.isTyped()) {
            requireUtf8(line);
        }
        String name = new String(line, start, end - start, StandardCharsets.UTF_8);
        Verb verb = Verbs.named(name);
        Arguments arguments = arguments(name, line, end, session);
        long started = System.nanoTime();
        Verb.Then then = verb.run(arguments, session);
        if (verb.isSaved()) {
            session.lines().add(line);
        }
        if (session.isOn(Switch.TIMER) && !(verb instanceof SwitchVerb) && then == Verb.Then.CONTINUE) {
            session.answers().remark(List.of(session.answers().style().time(System.nanoTime() - started)));
        }
        return then;
    }

    /** Returns the operation of a line, without running it, if the line could be part of a {@link LineBatch}. */
    static @Nullable KeyOperation keyOperation(byte[] line, Session session) {
        if (session.transaction().isBegun() || session.isOn(Switch.TIMER) || session.isOn(Switch.EXPLAIN)) {
            return null;
        }
        int start = Whitespace.skip(line, 0);
        int end = Whitespace.endOfWord(line, start);
        String name = new String(line, start, end - start, StandardCharsets.UTF_8);
        try {
            Verb verb = Verbs.find(name).orElse(null);
            return verb == null ? null : verb.keyOperation(arguments(name, line, end, session));
        } catch (IllegalArgumentException _) {
            return null; // reported when the line runs
        }
    }

    private static Arguments arguments(String verb, byte[] line, int verbEnd, Session session) {
        byte[] rest = Arrays.copyOfRange(line, Whitespace.skip(line, verbEnd), line.length);
        Arguments arguments = new Arguments(rest, session.isOn(Switch.HEX));
        PutOptions.reject(verb, arguments);
        return arguments;
    }

    /** JLine replaces bytes that are not UTF-8 by U+FFFD, which would turn different keys into one. */
    private static void requireUtf8(byte[] line) {
        if (new String(line, StandardCharsets.UTF_8).indexOf('\uFFFD') >= 0) {
            throw new IllegalArgumentException("the terminal sent text that is not UTF-8, so the line was not run;"
                    + " set the terminal's encoding to UTF-8");
        }
    }
}
