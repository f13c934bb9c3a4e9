package kvstore.naive.election;

import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** One of three nodes that elect a leader. The methods are in the order in which chapter 7.0 adds them. */
final class NaiveNode {
    /** The shortest election timeout, in ticks. */
    static final int TIMEOUT = 10;

    /** The receiver of a message for both other nodes. */
    static final String OTHERS = "others";

    enum Role {
        FOLLOWER,
        CANDIDATE,
        LEADER
    }

    enum Kind {
        HEARTBEAT,
        REQUEST_VOTE,
        VOTE
    }

    record Message(Kind kind, String from, int term) {}

    /** The only state that survives a restart. */
    static final class Disk {
        int term;

        @Nullable
        String vote;
    }

    Role role = Role.FOLLOWER;
    int term;

    /** The candidate for which this node has voted, or null. */
    @Nullable
    String vote;

    /** The nodes that have voted for this node. */
    private final Set<String> voters = new HashSet<>();

    private final String name;
    private final Disk disk;
    private final Random random;
    private final BiConsumer<String, Message> network;
    private int elapsed;
    private int timeout;

    NaiveNode(String name, Disk disk, Random random, BiConsumer<String, Message> network) {
        this.name = name;
        this.disk = disk;
        this.random = random;
        this.network = network;
        load();
        restartTimer();
    }

    void receive(Message message) {
        if (isOutdated(message)) {
            return;
        }
        adoptTerm(message);
        switch (message.kind()) {
            case HEARTBEAT -> onHeartbeat();
            case REQUEST_VOTE -> onRequestVote(message.from());
            case VOTE -> onVote(message.from());
        }
    }

    private void restartTimer() {
        elapsed = 0;
        timeout = nextTimeout();
    }

    private void onTimeout() {
        restartTimer();
        beginTerm();
        campaign();
    }

    void tick() {
        // exercise week7/naive-timeout
        if (role == Role.LEADER) {
            send(OTHERS, Kind.HEARTBEAT);
        } else if (++elapsed >= timeout) {
            onTimeout();
        }
        // exercise ends
    }

    private void onHeartbeat() {
        // exercise week7/naive-timeout
        role = Role.FOLLOWER;
        restartTimer();
        // exercise ends
    }

    private void campaign() {
        // exercise week7/naive-votes
        role = Role.CANDIDATE;
        vote = name;
        voters.clear();
        voters.add(name);
        send(OTHERS, Kind.REQUEST_VOTE);
        // exercise ends
    }

    private void onRequestVote(String candidate) {
        // exercise week7/naive-votes
        if (vote == null) {
            vote = candidate;
            restartTimer();
            send(candidate, Kind.VOTE);
        }
        // exercise ends
    }

    private void onVote(String voter) {
        // exercise week7/naive-votes
        voters.add(voter);
        if (role == Role.CANDIDATE && voters.size() >= 2) {
            role = Role.LEADER;
        }
        // exercise ends
    }

    private void beginTerm() {
        // exercise week7/naive-terms
        term++;
        // exercise ends
    }

    private void adoptTerm(Message message) {
        // exercise week7/naive-terms
        if (message.term() > term) {
            term = message.term();
            vote = null;
            role = Role.FOLLOWER;
        }
        // exercise ends
    }

    private boolean isOutdated(Message message) {
        // exercise week7/naive-old-leader
        return message.term() < term;
        // exercise ends
    }

    private int nextTimeout() {
        // exercise week7/naive-random
        return TIMEOUT + random.nextInt(TIMEOUT);
        // exercise ends
    }

    private void send(String to, Kind kind) {
        // exercise week7/naive-restart
        disk.term = term;
        disk.vote = vote;
        network.accept(to, new Message(kind, name, term));
        // exercise ends
    }

    private void load() {
        // exercise week7/naive-restart
        term = disk.term;
        vote = disk.vote;
        // exercise ends
    }
}
