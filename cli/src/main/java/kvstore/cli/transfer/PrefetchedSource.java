package kvstore.cli.transfer;

import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A source that reads its first entry eagerly, so that a pipe in the wrong format is rejected before a store is created for it.
 */
public final class PrefetchedSource implements EntrySource {
    private final EntrySource entries;
    private @Nullable ImportEntry first;

    private PrefetchedSource(EntrySource entries, @Nullable ImportEntry first) {
        this.entries = entries;
        this.first = first;
    }

    /**
     * Reads the first entry.
     *
     * @throws IllegalArgumentException if the first entry is malformed
     */
    public static EntrySource of(EntrySource entries) throws IOException {
        try {
            return new PrefetchedSource(entries, entries.next());
        } catch (IllegalArgumentException e) {
            throw Importer.refusal(entries.lineNumber(), e, Importer.NOTHING);
        }
    }

    @Override
    public @Nullable ImportEntry next() throws IOException {
        ImportEntry next = first == null ? entries.next() : first;
        first = null;
        return next;
    }

    @Override
    public Optional<String> remark() {
        return entries.remark();
    }

    @Override
    public long lineNumber() {
        return entries.lineNumber();
    }

    @Override
    public long bytesRead() {
        return entries.bytesRead();
    }
}
