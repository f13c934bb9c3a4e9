package kvstore.cli.shell;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import kvstore.ConflictException;
import kvstore.StoreTransaction;
import kvstore.TransactionTimeoutException;
import kvstore.cli.terminal.Failures;
import kvstore.io.Closing;
import org.jspecify.annotations.Nullable;

/**
 * The transaction state of a shell session: none, open, or aborted.
 *
 * <p>An aborted transaction rejects reads and writes until {@code COMMIT} or {@code ROLLBACK}. Otherwise the remaining
 * lines of a script would commit a part of the transaction, or run outside it.
 */
final class ShellTransaction implements Closeable {
    /** Long enough for a person who types the commands. */
    static final Duration TIMEOUT = Duration.ofMinutes(10);

    private final SessionStore store;

    /** Whether the session is between {@code BEGIN} and {@code COMMIT} or {@code ROLLBACK}. */
    private boolean begun;

    /** {@code null} if there is no transaction, or if it is aborted. */
    private @Nullable StoreTransaction open;

    ShellTransaction(SessionStore store) {
        this.store = store;
    }

    /** Returns whether a transaction is open or aborted. */
    boolean isBegun() {
        return begun;
    }

    String prompt() {
        if (!begun) {
            return LineSource.PROMPT;
        }
        return (open == null ? "txn aborted" : "txn") + LineSource.PROMPT;
    }

    /** Enters a transaction. It counts as aborted until {@link #start} succeeds. */
    void enter() {
        if (begun) {
            throw new IllegalArgumentException("transactions cannot be nested; end this one with COMMIT or ROLLBACK");
        }
        begun = true;
    }

    void start() throws IOException {
        open = store.createIfMissing().beginTransaction(TIMEOUT);
    }

    /** Returns the open transaction, or empty if there is none. Throws if the transaction is aborted. */
    Optional<StoreTransaction> current() {
        if (begun && open == null) {
            throw new IllegalArgumentException(
                    "this line was not run, because an earlier error aborted the transaction; end it with ROLLBACK");
        }
        return Optional.ofNullable(open);
    }

    /** Ends the transaction, whether or not the commit succeeds. */
    void commit() throws IOException {
        StoreTransaction transaction = leave();
        if (transaction == null) {
            throw new IllegalArgumentException(
                    "nothing was written, because an earlier error aborted the transaction; correct it and run it again");
        }
        try (transaction) {
            transaction.commit();
        } catch (ConflictException e) {
            throw new IOException("nothing was written: " + e.getMessage(), e);
        } catch (TransactionTimeoutException e) {
            throw timedOut(e);
        } catch (IOException e) {
            throw new IOException(
                    "the commit was not confirmed, so read the keys before you run it again: " + Failures.message(e),
                    e);
        }
    }

    void rollBack() throws IOException {
        StoreTransaction transaction = leave();
        if (transaction != null) {
            transaction.close();
        }
    }

    private @Nullable StoreTransaction leave() {
        if (!begun) {
            throw new IllegalArgumentException("no transaction is open; BEGIN starts one");
        }
        StoreTransaction transaction = open;
        begun = false;
        open = null;
        return transaction;
    }

    /** Discards the writes of the open transaction, if any, and leaves it aborted. */
    void abort(Exception cause) {
        if (open != null) {
            Closing.after(cause, open);
            open = null;
        }
    }

    /** Rewords a timeout for the shell, where it cannot be raised. */
    static IOException timedOut(TransactionTimeoutException cause) {
        return new IOException(
                "nothing was written, because the transaction was open for more than " + TIMEOUT.toMinutes()
                        + " minutes; run it again",
                cause);
    }

    /** Rolls back a transaction that the input left open, and throws to report it. */
    void requireEnded() throws IOException {
        if (begun) {
            rollBack();
            throw new IllegalArgumentException("the transaction was rolled back, because it did not end with COMMIT");
        }
    }

    @Override
    public void close() throws IOException {
        if (begun) {
            rollBack();
        }
    }
}
