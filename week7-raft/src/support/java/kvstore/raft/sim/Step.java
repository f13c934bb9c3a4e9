package kvstore.raft.sim;

import java.util.List;
import kvstore.raft.Message;
import org.jspecify.annotations.Nullable;

/** One step of a simulation run. See {@link RunText} for the text syntax. */
public sealed interface Step {
    /** Advances a node's clock. */
    record Tick(String node, int count) implements Step {}

    /** Advances a node's clock until a timer fires, which starts an election or sends a heartbeat. */
    record Timeout(String node) implements Step {}

    /** The outcome of delivering an in-flight message. */
    enum Fate {
        ARRIVES,
        LOST,
        /** The message arrives, and a duplicate stays in flight. */
        TWICE
    }

    /**
     * Delivers or drops a message.
     *
     * @param place the one-based position among the messages in flight between the two nodes; messages may be delivered
     *     out of order
     * @param message the intended message, if known; used to find it in a shrunk run, where its position may differ
     */
    record Deliver(
            String from,
            String to,
            int place,
            Fate fate,
            @Nullable Message message) implements Step {}

    /** Cuts a node's power after the given number of further effects. */
    record Crash(String node, int effects) implements Step {}

    /** Fills a node's disk, so that the next save fails and the node stops. */
    record FullDisk(String node) implements Step {}

    /** Cancels a node's scheduled crash, and frees its disk. */
    record Repair(String node) implements Step {}

    /** Restarts a node from its persistent state. */
    record Start(String node) implements Step {}

    /**
     * Partitions two groups of nodes, in one or both directions. Nodes in neither group stay reachable from all nodes.
     */
    record Cut(List<String> from, List<String> to, boolean bothWays) implements Step {
        public Cut {
            from = List.copyOf(from);
            to = List.copyOf(to);
        }
    }

    /** Heals all partitions. */
    record Heal() implements Step {}

    /** The type of a client operation. */
    enum Kind {
        PUT,
        DELETE,
        GET
    }

    /** Sends a client request. The client abandons its previous request if that is still unanswered. */
    record Call(String client, Kind kind, String key, String value, String node) implements Step {}

    /** Retries a client's pending request at the given node. */
    record Again(String client, String node) implements Step {}

    /** Requests a membership change. */
    record Change(String node, List<String> voters) implements Step {
        public Change {
            voters = List.copyOf(voters);
        }
    }

    /** Replaces a node's applied entries with a snapshot. */
    record Compact(String node) implements Step {}

    /** The final step: all faults stop, except that the given nodes stay down. A write must then succeed. */
    record Calm(List<String> down) implements Step {
        public Calm {
            down = List.copyOf(down);
        }
    }
}
