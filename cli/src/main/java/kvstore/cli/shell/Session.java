package kvstore.cli.shell;

import java.io.IOException;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Reader;
import kvstore.StoreStats;
import kvstore.cli.explain.ExplainedOperation;
import kvstore.cli.explain.StepTable;
import kvstore.cli.store.ScanIsolation;
import kvstore.explain.Trace;
import org.jspecify.annotations.Nullable;

/** The state of a shell session: the store, transaction, output, switches, recorded lines and scan position. */
public final class Session {
    private final SessionStore store;
    private final boolean rangeTombstones;
    private final ScanIsolation isolation;
    private final ShellTransaction transaction;
    private final LineSource source;
    private final ShellOutput answers;
    private final Supplier<ScanPage> page;
    private final SessionLines lines = new SessionLines();
    private final Set<Object> filesBeingRead = new HashSet<>();
    private EnumSet<Switch> on = EnumSet.noneOf(Switch.class);
    private @Nullable ScanRequest rest;
    private boolean pageWasCut;
    private boolean hasScanned;

    /**
     * Creates a session on an open store.
     *
     * @param source the input, which also provides the screen size if there is a screen
     */
    public Session(KeyValueStore store, ShellOutput answers, LineSource source) {
        this(SessionStore.of(store), false, ScanIsolation.DIRECT, answers, source);
    }

    /** @param rangeTombstones whether the store deletes ranges with range tombstones */
    Session(
            SessionStore store,
            boolean rangeTombstones,
            ScanIsolation isolation,
            ShellOutput answers,
            LineSource source) {
        this.store = store;
        this.rangeTombstones = rangeTombstones;
        this.isolation = isolation;
        this.transaction = new ShellTransaction(store);
        this.source = source;
        this.answers = answers;
        this.page = () -> switch (answers.listener()) {
            case PERSON -> source.page();
            case TERMINAL -> ScanPage.LONG;
            case PROGRAM -> ScanPage.ENDLESS;
        };
    }

    /** Returns the store. Throws inside a transaction, so that no verb can bypass it. */
    KeyValueStore store(Verb verb) throws IOException {
        requireNoTransaction(verb);
        return store.existing();
    }

    /** Like {@link #store}, but creates a missing store. */
    KeyValueStore storeForPut(Verb verb) throws IOException {
        requireNoTransaction(verb);
        return store.createIfMissing();
    }

    private void requireNoTransaction(Verb verb) {
        if (transaction.isBegun()) {
            throw new IllegalArgumentException(
                    verb.name() + " cannot run inside a transaction; end it with COMMIT or ROLLBACK first");
        }
    }

    /** Returns the open transaction, or the store if there is none. */
    Reader reader() throws IOException {
        return transaction.current().map(Reader.class::cast).orElse(store.existing());
    }

    /** Opens a cursor that shows one instant. */
    Cursor scan(KeyRange range, ScanIsolation.Scan scan) throws IOException {
        return transaction.current().isPresent() ? scan.open(reader()) : isolation.open(store.existing(), range, scan);
    }

    StoreStats stats() throws IOException {
        return store.existing().stats();
    }

    ShellTransaction transaction() {
        return transaction;
    }

    boolean hasRangeTombstones() {
        return rangeTombstones;
    }

    LineSource source() {
        return source;
    }

    ShellOutput answers() {
        return answers;
    }

    SessionLines lines() {
        return lines;
    }

    boolean isOn(Switch what) {
        return on.contains(what);
    }

    void turn(Switch what, boolean isOn) {
        if (isOn) {
            on.add(what);
        } else {
            on.remove(what);
        }
    }

    /** Returns a new trace if {@code :explain} is on and no transaction is open, otherwise {@code null}. */
    @Nullable
    Trace trace() {
        return isOn(Switch.EXPLAIN) && !transaction.isBegun() ? new Trace() : null;
    }

    void explain(ExplainedOperation operation) throws IOException {
        answers.remark(StepTable.of(operation));
    }

    ScanPage page() {
        return page.get();
    }

    /**
     * Records that a scan stopped before the end of its range.
     *
     * @param next the remainder of the scan
     * @param cut whether the scan stopped because the page was full
     */
    void leaveOff(ScanRequest next, boolean cut) {
        rest = next;
        pageWasCut = cut;
    }

    /** Records a scan that has no remainder. */
    void leaveNothing() {
        rest = null;
        hasScanned = true;
    }

    /** Returns whether this session has run a scan. */
    boolean hasScanned() {
        return hasScanned;
    }

    /** Returns whether the current line was typed interactively, as opposed to read from a file or a pipe. */
    boolean isTyped() {
        return answers.listener() == ShellOutput.Listener.PERSON && filesBeingRead.isEmpty();
    }

    /** Returns whether the user sees an error before submitting the next line. */
    boolean seesErrorsAtOnce() throws IOException {
        return isTyped() && !source().hasPastedLines();
    }

    /** Returns the remainder of the last scan, if any. */
    Optional<ScanRequest> rest() {
        return Optional.ofNullable(rest);
    }

    /** Returns and clears the flag that the previous command stopped at the end of a page. */
    boolean takePageWasCut() {
        boolean cut = pageWasCut;
        pageWasCut = false;
        return cut;
    }

    /**
     * Runs a script file with {@code :hex} off, so that its meaning is independent of the session, and restores all
     * switches afterwards.
     *
     * @param identity identifies the file, to reject recursive reads
     */
    Verb.Then reading(Object identity, String name, Lines lines) throws IOException {
        if (!filesBeingRead.add(identity)) {
            throw new IllegalArgumentException(name + " is being read already; a file cannot read itself");
        }
        EnumSet<Switch> before = EnumSet.copyOf(on);
        on.remove(Switch.HEX);
        try {
            return lines.run();
        } finally {
            on = before;
            filesBeingRead.remove(identity);
        }
    }

    /** Reads lines and runs them. */
    @FunctionalInterface
    interface Lines {
        Verb.Then run() throws IOException;
    }
}
