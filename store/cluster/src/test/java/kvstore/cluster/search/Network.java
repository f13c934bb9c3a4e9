package kvstore.cluster.search;

import java.io.IOException;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import kvstore.cluster.group.Members;
import kvstore.cluster.ratis.RaftProxy;
import kvstore.cluster.ratis.RaftProxy.Request;
import kvstore.cluster.v1.Member;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;

/** Delivers, drops, delays and duplicates the requests between replicas, and shows each to the invariants. Thread-safe. */
final class Network {

    private static final int MAX_DELAYED_REQUESTS = 40;
    private static final int MAX_TRANSFER_DELAY_MILLIS = 2_500;

    /** The fault of a link in one direction. */
    enum Fault {
        /** Also blocks the other direction, probes and snapshot transfers. */
        PARTITIONED,
        ONLY_VOTES,
        NO_ENTRIES,
        NO_RESPONSES,
        DELAYED
    }

    /** One direction between two nodes. */
    record Route(String from, String to) {
        @Override
        public String toString() {
            return from + ">" + to;
        }
    }

    private final List<Member> members;
    private final Invariants invariants;
    private final Trace trace;
    private final Random random;
    private final Consumer<Request> trigger;
    private final Map<String, Replica> replicas = new ConcurrentHashMap<>();
    private final List<Request> delayed = new ArrayList<>();
    private volatile Map<Route, Fault> faults = Map.of();
    private volatile boolean isReliable;

    /** @param trigger sees each request before its fate is decided */
    Network(List<Member> members, Invariants invariants, Trace trace, Random random, Consumer<Request> trigger) {
        this.members = members;
        this.invariants = invariants;
        this.trace = trace;
        this.random = random;
        this.trigger = trigger;
    }

    synchronized void attach(Replica replica) {
        replicas.put(replica.id, replica);
        partition(replica);
    }

    /** Replaces all link faults. */
    synchronized void set(Fault fault, String description, Predicate<Route> affected) {
        faults = members.stream()
                .flatMap(from -> members.stream().map(to -> new Route(from.getId(), to.getId())))
                .filter(route -> !isReliable && !route.from().equals(route.to()) && affected.test(route))
                .collect(Collectors.toMap(route -> route, route -> fault));
        replicas.values().forEach(this::partition);
        trace.add(faults.isEmpty() ? "all links work" : "links " + description + ": " + fault);
    }

    void heal() {
        set(Fault.PARTITIONED, "", route -> false);
    }

    /** Heals all links permanently. */
    void endFaults() {
        isReliable = true;
        heal();
    }

    boolean works(String from, String to) {
        return !faults.containsKey(new Route(from, to));
    }

    private void partition(Replica replica) {
        replica.member
                .partitions()
                .set(members.stream()
                        .filter(other -> faults.get(new Route(replica.id, other.getId())) == Fault.PARTITIONED)
                        .toList());
    }

    MessageLite handle(Request request, RaftProxy.Link link) throws IOException {
        Replica from = running(request.from());
        Replica to = running(request.to());
        invariants.sent(request, from);
        trigger.accept(request);
        from.responsive.pass();
        to.responsive.pass();
        Fault fault = faults.get(new Route(from.id, to.id));
        boolean isHeartbeat = request.body() instanceof AppendEntriesRequestProto
                && request.entries().isEmpty();
        if (!isHeartbeat && (fault == Fault.DELAYED || random.nextInt(request.isNotification() ? 3 : 10) == 0)) {
            delay(request); // a duplicate, if it is also delivered now
        }
        boolean arrives = fault == null
                || switch (fault) {
                    case PARTITIONED, DELAYED -> false;
                    case ONLY_VOTES -> request.isVote();
                    case NO_ENTRIES -> request.entries().isEmpty();
                    case NO_RESPONSES -> true;
                };
        if (!arrives || !from.isUp() || !to.isUp()) {
            throw new SocketException("the request is lost");
        }
        MessageLite response = invariants.deliver(request, to, link, false);
        if (fault == Fault.NO_RESPONSES || !to.isUp()) {
            throw new SocketException("the response is lost");
        }
        return response;
    }

    private Replica running(String id) throws IOException {
        return Optional.ofNullable(replicas.get(id))
                .filter(Replica::isUp)
                .orElseThrow(() -> new SocketException(id + " is down"));
    }

    private synchronized void delay(Request request) {
        if (delayed.size() == MAX_DELAYED_REQUESTS) {
            delayed.remove(random.nextInt(delayed.size()));
        }
        delayed.add(request);
    }

    /** Delivers one delayed request, whose sender has given up. Prefers recent ones, which the recipient may still accept. */
    void deliverLate() {
        Request request;
        synchronized (this) {
            if (delayed.isEmpty()) {
                return;
            }
            request = delayed.remove(delayed.size() - 1 - random.nextInt(1 + random.nextInt(delayed.size())));
        }
        try {
            Replica to = running(request.to());
            to.responsive.pass();
            try (RaftProxy.Link link = to.proxy.newLink()) {
                invariants.deliver(request, to, link, true);
            }
        } catch (IOException e) {
            delay(request);
        }
    }

    /** Delays some snapshot transfers, as a wait for disk space does. Delaying a join would only hold up the changes. */
    void beforeCheckpoint(Replica source) throws InterruptedException {
        Members before = source.member.configuration().members();
        long firstInLog = source.ratis.getRaftLog().getStartIndex();
        Optional<String> lagging = replicas.values().stream()
                .filter(other -> other.isUp() && before.has(other.id) && other.member.applied() < firstInLog - 1)
                .map(other -> other.id)
                .findAny();
        if (lagging.isPresent() && !isReliable) {
            if (random.nextBoolean()) {
                set(Fault.ONLY_VOTES, "to " + lagging.get(), route -> route.to().equals(lagging.get()));
            }
            trace.runFor(random.nextInt(MAX_TRANSFER_DELAY_MILLIS));
        }
        source.responsive.pass();
        if (!source.member.configuration().members().equals(before)) {
            trace.count(Coverage.CHANGE_DURING_A_SNAPSHOT_TRANSFER);
        }
        trace.add(source.id + " sends a snapshot at entry " + source.member.applied());
    }
}
