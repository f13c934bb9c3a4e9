package kvstore.raft.sim;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import kvstore.raft.Message;

/** The simulated network. Holds the in-flight messages of each pair of nodes, in sending order. */
final class Network {
    /** An in-flight message. Compared by identity, because equal messages are still separate deliveries. */
    static final class Flight {
        final String from;
        final String to;
        final Message message;

        Flight(String from, String to, Message message) {
            this.from = from;
            this.to = to;
            this.message = message;
        }
    }

    private static final int MAX_NODES = 10;

    private final List<List<Flight>> pairs = new ArrayList<>();
    private final boolean[] cut = new boolean[MAX_NODES * MAX_NODES];
    private List<Flight> sent = new ArrayList<>();

    Network() {
        for (int i = 0; i < cut.length; i++) {
            pairs.add(new ArrayList<>(0));
        }
    }

    private static int pair(String from, String to) {
        return Setup.number(from) * MAX_NODES + Setup.number(to);
    }

    void send(String from, String to, Message message) {
        if (!cut[pair(from, to)]) {
            Flight flight = new Flight(from, to, message);
            inFlight(from, to).add(flight);
            sent.add(flight);
        }
    }

    List<Flight> inFlight(String from, String to) {
        return pairs.get(pair(from, to));
    }

    /** Returns the messages sent since the last call. */
    List<Flight> takeSent() {
        List<Flight> taken = sent;
        sent = new ArrayList<>();
        return taken;
    }

    /**
     * Returns the zero-based position of the in-flight message that a step refers to, or -1 if there is none. In a
     * shrunk run, the message may have a different position or content. The step then matches a similar message, or
     * failing that, one of the same type. Among similar messages, the one at the step's position is preferred, so that
     * replaying a run reproduces it.
     */
    @SuppressWarnings("ReferenceEquality") // equal messages may be in flight
    int find(Step.Deliver step) {
        List<Flight> flights = inFlight(step.from(), step.to());
        Message meant = step.message();
        if (meant == null) {
            return step.place() <= flights.size() ? step.place() - 1 : -1;
        }
        int found = first(flights, message -> message == meant);
        if (found < 0 && step.place() <= flights.size() && isLike(flights.get(step.place() - 1).message, meant)) {
            return step.place() - 1;
        }
        found = found >= 0 ? found : first(flights, message -> isLike(message, meant));
        return found >= 0 ? found : first(flights, message -> message.getClass() == meant.getClass());
    }

    private static int first(List<Flight> flights, Predicate<Message> meant) {
        for (int i = 0; i < flights.size(); i++) {
            if (meant.test(flights.get(i).message)) {
                return i;
            }
        }
        return -1;
    }

    /** Returns whether two messages are equivalent, ignoring their round and commit index. */
    private static boolean isLike(Message one, Message other) {
        if (one.getClass() != other.getClass() || one.term() != other.term()) {
            return false;
        }
        if (one instanceof Message.Append append && other instanceof Message.Append that) {
            return append.previousIndex() == that.previousIndex()
                    && append.entries().size() == that.entries().size();
        }
        if (one instanceof Message.Appended appended && other instanceof Message.Appended that) {
            return appended.accepted() == that.accepted() && appended.index() == that.index();
        }
        if (one instanceof Message.Voted voted && other instanceof Message.Voted that) {
            return voted.pre() == that.pre() && voted.granted() == that.granted();
        }
        return !(one instanceof Message.Vote vote && other instanceof Message.Vote that) || vote.pre() == that.pre();
    }

    void cut(Step.Cut step) {
        for (String from : step.from()) {
            for (String to : step.to()) {
                cut[pair(from, to)] = true;
                cut[pair(to, from)] |= step.bothWays();
            }
        }
    }

    void heal() {
        Arrays.fill(cut, false);
    }
}
