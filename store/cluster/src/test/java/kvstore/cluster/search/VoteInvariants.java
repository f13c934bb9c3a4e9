package kvstore.cluster.search;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Checks that each message rests on a term and a vote that its sender has fsynced. Thread-safe. */
final class VoteInvariants {
    private final Trace trace;
    private final Map<String, AtomicLong> storedTerms = new ConcurrentHashMap<>();

    private record Stored(long term, String votedFor) {}

    VoteInvariants(Trace trace) {
        this.trace = trace;
    }

    void requireTerm(Replica replica, long term, String action) throws IOException {
        Stored stored = read(replica);
        if (stored.term() < term && replica.isUp()) {
            trace.violate(replica.id + " " + action + " in term " + term + ", but has " + stored);
        }
    }

    /** A later term is as good as the vote, because the member never returns to the earlier one. */
    void requireVote(Replica replica, long term, String candidate) throws IOException {
        Stored stored = read(replica);
        if (stored.term() <= term && !stored.equals(new Stored(term, candidate)) && replica.isUp()) {
            trace.violate(replica.id + " votes for " + candidate + " in term " + term + ", but has " + stored);
        }
    }

    private Stored read(Replica replica) throws IOException {
        AtomicLong highest = storedTerms.computeIfAbsent(replica.id, _ -> new AtomicLong(-1));
        long earlier = highest.get();
        Path file = replica.files.metadata(ReplicaDisk.DURABLE_VOTE);
        Properties content = new Properties();
        content.load(new StringReader(Files.exists(file) ? Files.readString(file) : ""));
        Stored stored =
                new Stored(Long.parseLong(content.getProperty("term", "-1")), content.getProperty("votedFor", ""));
        if (replica.isUp()) {
            if (stored.term() < earlier) {
                trace.violate("the stored term of " + replica.id + " falls from " + earlier + " to " + stored.term());
            }
            highest.accumulateAndGet(stored.term(), Math::max);
        }
        return stored;
    }
}
