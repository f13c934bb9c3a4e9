package kvstore.lab;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import kvstore.Durability;
import kvstore.KeyValueStore;
import kvstore.WriteBatch;

/**
 * Reference model for checking a recovered store: all commits in order, with the expected contents after each.
 *
 * <p>Every commit is a batch that also sets the key {@code #} to the commit number. A recovered store thus reports how
 * many commits it contains, and must contain exactly that prefix, with no partial batch.
 */
public final class CommitHistory {
    private static final String NUMBER_KEY = "#";

    private final List<Commit> commits = new ArrayList<>();

    private static final class Commit {
        private final long startedAt;
        private final NavigableMap<String, String> contents;
        private long owedFrom = Long.MAX_VALUE;
        private long acknowledgedAt = Long.MAX_VALUE;

        Commit(long startedAt, NavigableMap<String, String> contents) {
            this.startedAt = startedAt;
            this.contents = contents;
        }
    }

    public CommitHistory(NavigableMap<String, String> contents) {
        Commit first = new Commit(-1, new TreeMap<>(contents));
        first.owedFrom = 0;
        first.acknowledgedAt = 0;
        commits.add(first);
    }

    public int newest() {
        return commits.size() - 1;
    }

    public NavigableMap<String, String> contents(int commit) {
        return commits.get(commit).contents;
    }

    /** Writes one batch of puts and deletes; {@code moment} supplies the current file operation count. */
    public void commit(KeyValueStore store, Map<String, String> puts, List<String> deletes, Moment moment)
            throws IOException {
        NavigableMap<String, String> after = new TreeMap<>(contents(newest()));
        WriteBatch batch = new WriteBatch();
        for (String key : deletes) {
            batch.delete(Entries.bytes(key));
            after.remove(key);
        }
        after.putAll(puts);
        after.put(NUMBER_KEY, Integer.toString(numberOf(after) + 1));
        puts.forEach((key, value) -> batch.put(Entries.bytes(key), Entries.bytes(value)));
        batch.put(Entries.bytes(NUMBER_KEY), Entries.bytes(after.getOrDefault(NUMBER_KEY, "")));
        Commit commit = new Commit(moment.now(), after);
        commits.add(commit);
        store.write(batch);
        commit.acknowledgedAt = moment.now();
    }

    /**
     * The range of commits that a store may recover to.
     *
     * @param atLeast the oldest acceptable commit
     * @param atMost the newest acceptable commit
     * @param owed the oldest acceptable commit after a further power loss during that recovery
     */
    public record Bounds(int atLeast, int atMost, int owed) {}

    /** Returns the bounds for a power loss after {@code moment} file operations. */
    public Bounds afterPowerCut(long moment) {
        int owed = newestWith(commit -> commit.owedFrom <= moment);
        return new Bounds(owed, startedBefore(moment), owed);
    }

    /** Returns the bounds for a process kill after {@code moment} file operations. */
    public Bounds afterKill(long moment, Durability durability) {
        Bounds afterPowerCut = afterPowerCut(moment);
        return durability == Durability.NONE
                ? afterPowerCut
                : new Bounds(
                        newestWith(commit -> commit.acknowledgedAt <= moment),
                        afterPowerCut.atMost(),
                        afterPowerCut.owed());
    }

    /** Logical clock that counts file operations. */
    @FunctionalInterface
    public interface Moment {
        long now();
    }

    /** Marks all commits so far as required to survive a power loss after {@code moment} or more file operations. */
    public void owedFrom(long moment) {
        for (int i = newest(); i >= 0 && commits.get(i).owedFrom > moment; i--) {
            commits.get(i).owedFrom = moment;
        }
    }

    /** Returns the newest commit that had started before {@code moment}. */
    private int startedBefore(long moment) {
        return newestWith(commit -> commit.startedAt < moment);
    }

    private int newestWith(Predicate<Commit> predicate) {
        for (int i = newest(); i > 0; i--) {
            if (predicate.test(commits.get(i))) {
                return i;
            }
        }
        return 0;
    }

    /**
     * Checks a store against the history and returns the commit that it has reached.
     *
     * @param where identifies the store in failure messages
     * @throws BrokenPromise if the contents are not those after that commit, or the commit is out of bounds
     */
    public int check(KeyValueStore store, Bounds bounds, String where) throws IOException {
        NavigableMap<String, String> found = Entries.of(store);
        int reached = reached(found, where);
        check(reached, bounds, where);
        checkPrefix(found, reached, where);
        byte[] number = store.get(Entries.bytes(NUMBER_KEY));
        if ((number == null ? 0 : Integer.parseInt(Entries.text(number))) != numberOf(found)) {
            throw new BrokenPromise(Promise.P13, "get and scan do not agree: " + where);
        }
        return reached;
    }

    private int reached(NavigableMap<String, String> found, String where) {
        try {
            return numberOf(found) - numberOf(contents(0));
        } catch (NumberFormatException e) {
            throw new BrokenPromise(Promise.P3, "the commits' number is none, " + e.getMessage() + ": " + where, e);
        }
    }

    /** Throws {@link BrokenPromise} if {@code reached} is out of bounds. */
    void check(int reached, Bounds bounds, String where) {
        if (reached < bounds.atLeast()) {
            throw new BrokenPromise(
                    reached < 0 ? Promise.P4 : Promise.P1,
                    "the store has " + commitsUpTo(reached) + ", but must have " + commitsUpTo(bounds.atLeast()) + ": "
                            + where);
        }
        if (reached > bounds.atMost()) {
            throw new BrokenPromise(
                    Promise.P3, "the store has " + reached + " commits, begun were " + bounds.atMost() + ": " + where);
        }
    }

    /** Describes a prefix of the history, including the commits that its initial contents already had. */
    private String commitsUpTo(int commit) {
        int last = numberOf(contents(0)) + commit;
        return switch (last) {
            case 0 -> "no commits";
            case 1 -> "commit 1";
            default -> "commits 1 to " + last;
        };
    }

    private void checkPrefix(NavigableMap<String, String> found, int reached, String where) {
        NavigableMap<String, String> expected = contents(reached);
        if (!found.equals(expected)) {
            Set<String> keys = new TreeSet<>(expected.keySet());
            keys.addAll(found.keySet());
            keys.removeIf(key -> Objects.equals(expected.get(key), found.get(key)));
            throw new BrokenPromise(
                    Promise.P2,
                    "after " + reached + " commits, these keys are not as those leave them: " + keys + ": " + where);
        }
    }

    private static int numberOf(NavigableMap<String, String> contents) {
        return Integer.parseInt(Objects.requireNonNullElse(contents.get(NUMBER_KEY), "0"));
    }
}
