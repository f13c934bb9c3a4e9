package kvstore.cluster.group;

import java.io.IOException;
import java.util.List;
import kvstore.consensus.Configuration;
import kvstore.consensus.Consensus;
import kvstore.consensus.MemberUnreachableException;

/**
 * A member's view of its Raft group's membership. The leader can change it.
 *
 * <p><b>Threads.</b> Any thread may read; changes must not run concurrently.
 */
public final class GroupConfiguration {
    private final Consensus<?, ?> log;
    private volatile Known known =
            new Known(new Configuration(List.of(), List.of()), new Members(List.of(), List.of()));

    GroupConfiguration(Consensus<?, ?> log) {
        this.log = log;
    }

    private record Known(Configuration ofLog, Members members) {}

    /**
     * Returns the members; empty until this node has joined. Cached until they change, because every read calls this.
     */
    @SuppressWarnings("ReferenceEquality") // the log returns the same object until the configuration changes
    public Members members() {
        Configuration current = log.configuration();
        Known last = known;
        if (last.ofLog != current) {
            last = new Known(current, new Members(Peers.nodes(current.voters()), Peers.nodes(current.learners())));
            known = last;
        }
        return last.members;
    }

    /**
     * Returns whether a configuration that lists a node has replaced an earlier result of {@link #members}. May be called
     * after the member is closed.
     */
    @SuppressWarnings("ReferenceEquality") // a removal and a return yield equal members
    public boolean hasListedSince(Members earlier, String id) {
        Members current = members();
        return current != earlier && current.has(id);
    }

    /**
     * Changes the membership, and blocks until the change is committed. New members first receive all data.
     *
     * @throws MemberUnreachableException if a new member is unreachable; it is then not added
     */
    public void change(Members wanted) throws IOException {
        log.change(new Configuration(Peers.of(wanted.voters()), Peers.of(wanted.learners())));
    }

    /** As {@link Consensus#abandonCatchUp}. */
    public void abandonCatchUp(String id) throws IOException {
        log.abandonCatchUp(id);
    }

    /** Returns whether a membership change is still uncommitted. */
    public boolean isChanging() {
        return log.isChanging();
    }

    /** As {@link Consensus#mayBeRemoved}. */
    public boolean mayBeRemoved() {
        return log.mayBeRemoved();
    }

    /** Gives up leadership until the next election. */
    public void stepDown() throws IOException {
        log.stepDown();
    }
}
