package kvstore.raft.store;

import java.util.List;
import kvstore.raft.Effect;
import kvstore.raft.Effect.Save;
import kvstore.raft.Entry;
import kvstore.raft.Event;
import kvstore.raft.Log;
import kvstore.raft.Status;
import kvstore.raft.Stored;
import org.jspecify.annotations.Nullable;

/** Derives a {@link Node}'s status from its effects, and rejects effects that would corrupt the log or the state. */
final class ObservedNode {
    private final String self;
    private final Node node;
    private Log log;
    private long term;
    private @Nullable String vote;
    private long applied;

    ObservedNode(String self, Node node, Stored stored) {
        this.self = self;
        this.node = node;
        this.log = Log.of(stored);
        this.term = stored.term();
        this.vote = stored.vote();
        this.applied = stored.snapshot().index();
    }

    List<Effect> step(Event event) {
        List<Effect> effects = List.copyOf(node.step(event));
        for (Effect effect : effects) {
            switch (effect) {
                case Save save -> {
                    requireConsecutive(save);
                    log = log.after(save);
                    term = save.term();
                    vote = save.vote();
                }
                case Effect.Apply(Entry entry) -> {
                    applied++;
                    require("applies entry", entry.index(), applied, applied);
                }
                case Effect.Restore(var snapshot) -> applied = snapshot.index();
                case Effect.Send _, Effect.Answer _, Effect.Because _ -> {}
            }
        }
        return effects;
    }

    Status status() {
        return new Status(node.role(), term, vote, node.leader(), applied, log);
    }

    private void requireConsecutive(Save save) {
        long first = (save.snapshot() == null ? log.snapshot() : save.snapshot()).index() + 1;
        require("returns a Save with from =", save.from(), first, Math.max(first, log.lastIndex() + 1));
        long next = save.from();
        for (Entry entry : save.entries()) {
            require("saves an entry with index", entry.index(), next, next);
            next++;
        }
    }

    private void require(String action, long index, long lowest, long highest) {
        if (index < lowest || index > highest) {
            long covered = log.snapshot().index();
            throw new IllegalStateException(self + " " + action + " " + index + " instead of " + lowest
                    + (lowest == highest ? "" : " to " + highest)
                    + (covered == 0
                            ? ""
                            : "; its log begins with a snapshot of entry " + covered
                                    + ", so a node without snapshots needs a new directory"));
        }
    }
}
