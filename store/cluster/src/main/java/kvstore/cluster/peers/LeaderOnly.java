package kvstore.cluster.peers;

import java.io.IOException;
import java.util.Optional;
import kvstore.cluster.contacts.RetryDelay;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.v1.Member;

/** Runs administrative operations on the leader. A follower forwards the request and relays the response. */
public final class LeaderOnly {
    private static final int ATTEMPTS = 10;
    private static final long PAUSE_MILLIS = 50;
    private static final long NO_TERM = -1;

    private final String self;
    private final GroupMember member;
    private final QuorumDiagnosis quorum;

    /** @param self this node's ID */
    public LeaderOnly(String self, GroupMember member, QuorumDiagnosis quorum) {
        this.self = self;
        this.member = member;
        this.quorum = quorum;
    }

    @FunctionalInterface
    public interface Work<T> {
        T run() throws IOException;
    }

    @FunctionalInterface
    public interface Question<T> {
        T ask(PeerClient leader) throws IOException;
    }

    /**
     * Runs an operation locally or forwards it to the leader. It is retried if the leader changes, so it must be
     * idempotent.
     *
     * @param impossible the start of the error message if there is no leader, such as {@code cannot add the node}
     * @param forwarded whether another node forwarded the request; if so, it is not forwarded again
     */
    public <T> T run(String impossible, boolean forwarded, Work<T> here, Question<T> there) throws IOException {
        for (int attempt = 1; ; attempt++) {
            // If no leader is known, a leader of the current term is new to this node, for example after a restart.
            long failedTerm = knowsLeader() ? member.term() : NO_TERM;
            try {
                return once(impossible, forwarded, here, there);
            } catch (IOException e) {
                // The node that forwarded the request retries with the next leader itself.
                if (forwarded || attempt == ATTEMPTS || !awaitNewLeader(failedTerm)) {
                    throw e;
                }
            }
        }
    }

    private boolean knowsLeader() {
        return member.leads() || member.leader().isPresent();
    }

    /** Waits briefly for a leader other than that of the given term, and returns whether there is one. */
    private boolean awaitNewLeader(long term) throws IOException {
        long started = System.nanoTime();
        while (member.term() == term || !knowsLeader()) {
            boolean leadsStill = member.leads() && member.term() == term;
            if (leadsStill
                    || System.nanoTime() - started
                            > member.timing().failoverTimeout().toNanos()) {
                return false;
            }
            RetryDelay.millis(PAUSE_MILLIS, "the next leader was asked");
        }
        return true;
    }

    /** Waits briefly if this node has been elected but has not yet applied the first entry of its term. */
    private void awaitReadyIfElected() throws IOException {
        long deadline = System.nanoTime() + member.timing().failoverTimeout().toNanos();
        while (!member.leads()
                && member.leader().filter(leader -> leader.getId().equals(self)).isPresent()
                && deadline - System.nanoTime() > 0) {
            RetryDelay.millis(PAUSE_MILLIS, "the new leader was ready");
        }
    }

    private <T> T once(String impossible, boolean forwarded, Work<T> here, Question<T> there) throws IOException {
        awaitReadyIfElected();
        if (member.leads()) {
            return here.run();
        }
        Optional<Member> leader = member.leader();
        if (leader.isEmpty() || forwarded) {
            throw new IOException(impossible + " now: " + quorum.describe());
        }
        try (PeerClient leading = new PeerClient(leader.get(), member.contacts())) {
            return there.ask(leading);
        }
    }
}
