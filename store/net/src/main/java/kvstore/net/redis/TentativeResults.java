package kvstore.net.redis;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kvstore.net.Slots;
import kvstore.net.redis.Action.OnEntries;
import kvstore.net.v1.Write;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The tentative replies and changes of a batch of commands, evaluated in order. They are valid only if the entries read
 * stay unchanged.
 */
final class TentativeResults {
    private static final Logger LOG = LoggerFactory.getLogger(TentativeResults.class);

    private final List<OnEntries> actions;
    private final WriteBuffer draft;
    private final List<Answer> answers;

    /** The number of changes before each command, and after the last one. */
    private final int[] changeCounts;

    TentativeResults(List<OnEntries> actions, BatchReads entries) {
        this.actions = actions;
        this.draft = new WriteBuffer(entries);
        this.answers = new ArrayList<>(actions.size());
        this.changeCounts = new int[actions.size() + 1];
        for (int i = 0; i < actions.size(); i++) {
            answers.add(decide(actions.get(i), draft));
            changeCounts[i + 1] = draft.changeCount();
        }
    }

    /** Evaluates one command. A failing command gets an error reply and changes nothing. */
    static Answer decide(OnEntries action, WriteBuffer draft) {
        try {
            draft.checkWasRead(action.reads());
            draft.checkWasRead(action.finds());
            draft.checkSize(action.reads());
            Answer answer;
            try {
                answer = action.decide().apply(draft);
            } catch (CommandException e) {
                answer = e.answer();
            }
            // From the batch's first change on, commands take effect at the commit, so their reads must hold then.
            if (draft.changeCount() > 0 || action.together()) {
                draft.require(action.reads());
                draft.require(action.finds());
            }
            return answer;
        } catch (CommandException e) {
            return e.answer();
        } catch (RuntimeException e) {
            // Must not affect other clients whose commands are in the same batch.
            LOG.warn("a command of a Redis client failed for an unknown reason; please report it", e);
            return Answer.error("ERR internal error; the log of the server has the details");
        }
    }

    List<OnEntries> actions() {
        return actions;
    }

    List<Answer> answers() {
        return answers;
    }

    /** Whether nothing must be written or checked. */
    boolean isDone() {
        return draft.isEmpty();
    }

    boolean hasChanges() {
        return draft.changeCount() > 0;
    }

    Write write() {
        boolean apart = true;
        for (int i = 0; i < actions.size(); i++) {
            apart &= changeCounts[i + 1] <= changeCounts[i] + 1;
        }
        // Splitting a batch may avoid a two-phase commit, so a cluster first has to report that it spans shards.
        return draft.write(apart, actions.size() > 1 || !hasChanges());
    }

    /** Whether a command changes something and uses several slots, so that even alone it may need two-phase commit. */
    boolean hasWriteAcrossSlots() {
        return IntStream.range(0, actions.size()).anyMatch(i -> !changed(i).isEmpty() && slots(i).length > 1);
    }

    /**
     * Returns the replies after a failed write: the error replaces the reply of each command that depended on the
     * write, including one that only read a buffered change.
     */
    List<Answer> refused(Answer refusal) {
        Set<ByteString> uncommitted = new HashSet<>();
        for (int i = 0; i < actions.size(); i++) {
            uncommitted.addAll(changed(i));
            if (actions.get(i).together() || keys(i).anyMatch(uncommitted::contains)) {
                answers.set(i, refusal);
            }
        }
        return answers;
    }

    /**
     * Partitions the command indexes into groups that share no slot. A cluster can execute the groups concurrently, and
     * commands on the same keys keep their order.
     */
    Collection<List<Integer>> bySlots() {
        int[] groups = new int[actions.size()];
        Map<Integer, Integer> groupOfSlot = new HashMap<>();
        for (int i = 0; i < groups.length; i++) {
            groups[i] = i;
            for (int slot : slots(i)) {
                Integer other = groupOfSlot.put(slot, i);
                if (other != null) {
                    groups[first(groups, i)] = first(groups, other);
                }
            }
        }
        Map<Integer, List<Integer>> places = new LinkedHashMap<>();
        for (int i = 0; i < groups.length; i++) {
            places.computeIfAbsent(first(groups, i), group -> new ArrayList<>()).add(i);
        }
        return places.values();
    }

    private int[] slots(int place) {
        return keys(place).mapToInt(Slots::of).distinct().toArray();
    }

    /** Returns the keys that a command reads or changes. */
    private Stream<ByteString> keys(int place) {
        return Stream.of(actions.get(place).reads(), actions.get(place).finds(), changed(place))
                .flatMap(List::stream);
    }

    private List<ByteString> changed(int place) {
        return draft.changed(changeCounts[place], changeCounts[place + 1]);
    }

    /** Returns the representative of a command's group (union-find). */
    private static int first(int[] groups, int place) {
        int at = place;
        while (groups[at] != at) {
            at = groups[at];
        }
        return at;
    }
}
