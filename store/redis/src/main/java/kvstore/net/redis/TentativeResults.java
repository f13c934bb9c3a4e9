package kvstore.net.redis;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import kvstore.net.link.WriteLimits;
import kvstore.net.redis.Action.OnEntries;
import kvstore.net.v1.Write;

/**
 * The tentative replies and changes of a batch of commands, evaluated in order.
 *
 * <p>The leading commands that change nothing and were {@linkplain BatchReads#inOrder read in order} take effect at
 * their reads. All later ones take effect at the commit, which validates the entries that they have used.
 */
final class TentativeResults {
    private final List<OnEntries> actions;
    private final WriteBuffer draft;
    private final List<Answer> answers;

    /** The indexes of the commands that change something. */
    private final BitSet writers = new BitSet();

    /** The indexes of the commands whose replies are valid only if the commit succeeds. */
    private final BitSet dependent = new BitSet();

    TentativeResults(List<OnEntries> actions, BatchReads entries) {
        this.actions = actions;
        this.draft = new WriteBuffer(entries);
        this.answers = new ArrayList<>(actions.size());
        for (int i = 0; i < actions.size(); i++) {
            int changesBefore = draft.changeCount();
            answers.add(decide(actions.get(i), draft));
            boolean atCommit = draft.changeCount() > 0 || i >= entries.inOrder();
            draft.endCommand(atCommit && !entries.isAtomic()); // no write is based on a snapshot
            if (draft.changeCount() > changesBefore) {
                writers.set(i);
            }
            if (writers.get(i) || (atCommit && actions.get(i).keyCount() > 0)) {
                dependent.set(i);
            }
        }
    }

    /** Evaluates one command. A failing command gets an error reply and changes nothing. */
    static Answer decide(OnEntries action, WriteBuffer draft) {
        try {
            draft.checkWasRead(action.reads());
            draft.checkWasRead(action.finds());

            return action.decide().apply(draft);
        } catch (CommandException e) {
            return e.answer();
        } catch (RuntimeException e) {
            // Must not affect other clients whose commands are in the same batch.
            return RedisErrors.internal(e);
        }
    }

    List<OnEntries> actions() {
        return actions;
    }

    List<Answer> answers() {
        return answers;
    }

    /** Returns the memory of the replies, which share their values with the entries, and of the write. */
    long bytes(long readBytes) {
        long writeBytes = hasChanges() ? WriteLimits.memory(draft.changedBytes(), draft.changeCount()) : 0;
        return Math.max(readBytes, Answer.bytes(answers)) + writeBytes;
    }

    long changedBytes() {
        return draft.changedBytes();
    }

    boolean hasChanges() {
        return draft.changeCount() > 0;
    }

    /** Whether a reply depends on entries that may not have existed together, or in the order of the commands. */
    boolean needsValidation() {
        return draft.hasConditions();
    }

    Write write() {
        return draft.write();
    }

    /** Whether a command that changes something reads this key. */
    boolean isReadByWriter(ByteString key) {
        return writers.stream().anyMatch(i -> actions.get(i).needs(key));
    }

    /** Returns the replies after a failed write: the error replaces each reply that depended on the commit. */
    List<Answer> refused(Answer refusal) {
        dependent.stream().forEach(i -> answers.set(i, refusal));
        return answers;
    }
}
