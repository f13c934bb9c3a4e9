package kvstore.raft.trace;

import java.util.List;

/**
 * A trace of a simulation run. The first frame shows the initial state, and each further frame the result of one step.
 *
 * @param run the run in text form, for {@link Simulator#replay}
 */
public record RunTrace(String run, List<String> nodes, List<Frame> frames) {
    public RunTrace {
        nodes = List.copyOf(nodes);
        frames = List.copyOf(frames);
    }

    /**
     * One step and the state of the nodes after it.
     *
     * @param step the step in text form
     * @param from the sender if the step delivers or drops a message, otherwise empty
     * @param to the receiver or the acting node; empty if the step involves several nodes
     * @param label a summary of the message, or of what happened to the node
     * @param details the message's previous index and commit index, and its term if that is outdated; only in the trace of
     *     a failure
     * @param lost whether the message was dropped
     * @param rules the rules applied in this step
     */
    public record Frame(
            String step,
            String from,
            String to,
            String label,
            String details,
            boolean lost,
            List<Node> nodes,
            List<String> rules) {
        public Frame {
            nodes = List.copyOf(nodes);
            rules = List.copyOf(rules);
        }
    }

    /**
     * The state of one node in a frame.
     *
     * @param role {@code follower}, {@code pre_candidate}, {@code candidate}, {@code leader} or {@code down}
     * @param commit the commit index
     * @param log the log entries; for a node that is down, the entries on its disk
     */
    public record Node(String name, String role, long term, long commit, List<Box> log) {
        public Node {
            log = List.copyOf(log);
        }
    }

    /** A log entry or snapshot, as displayed in a frame. */
    public record Box(long index, long term, String text) {}
}
