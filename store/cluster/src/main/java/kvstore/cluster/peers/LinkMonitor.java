package kvstore.cluster.peers;

import java.io.Closeable;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import kvstore.cluster.contacts.Contacts;
import kvstore.cluster.ratis.RaftEcho;
import kvstore.cluster.v1.LinkFault;
import kvstore.cluster.v1.LinkFault.Port;
import kvstore.cluster.v1.Member;
import kvstore.io.internal.BackgroundThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Probes the Raft port and the client port of every other node. Followers do not use each other's Raft port while a
 * leader exists, so a broken link would otherwise remain hidden until the next election.
 *
 * <p>Thread-safe.
 */
public final class LinkMonitor implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(LinkMonitor.class);
    private static final Executor PROBING = BackgroundThreads.named("kvstore-probe");

    /** Bridges the pauses between the attempts of a join. */
    private static final Executor AFTER_JOIN = CompletableFuture.delayedExecutor(10, TimeUnit.SECONDS, PROBING);

    private final Contacts contacts;
    private final Housekeeping scheduler = new Housekeeping(LOG::warn);
    private final Map<Member, List<LinkProbe>> probes = new ConcurrentHashMap<>();

    /** The other parties of the joins in progress, which the configuration may not list yet. */
    private final Collection<List<Member>> joins = new ConcurrentLinkedQueue<>();

    private volatile long tickNanos = System.nanoTime();
    private volatile long responsiveSinceNanos = System.nanoTime();

    // Guarded by this.
    private final Set<String> loggedAddresses = new HashSet<>();
    private boolean closed;

    LinkMonitor(Contacts contacts) {
        this.contacts = contacts;
    }

    /** Starts probing the peers in the cluster's first group, which has the given ID. */
    public void start(Neighbours peers, String group) {
        responsiveSinceNanos = System.nanoTime();
        scheduler.repeat("cannot probe the links to other nodes", () -> tick(peers, group));
    }

    /** Also probes the other parties of a join, until shortly after the result is closed. */
    public Closeable include(List<Member> nodes) {
        joins.add(nodes);
        return () -> AFTER_JOIN.execute(() -> joins.remove(nodes));
    }

    private synchronized void tick(Neighbours peers, String group) {
        if (closed) {
            return;
        }
        if (wasSuspended()) {
            responsiveSinceNanos = System.nanoTime();
        }
        tickNanos = System.nanoTime();

        Map<String, Member> targets = new HashMap<>();
        joins.forEach(nodes -> nodes.forEach(node -> targets.put(node.getId(), node)));
        peers.current().forEach(peer -> targets.put(peer.member().getId(), peer.member()));
        targets.keySet()
                .removeIf(
                        id -> id.equals(peers.selfId()) || contacts.partitions().has(id));
        retain(targets.values());
        for (Member target : targets.values()) {
            probes.computeIfAbsent(target, first -> probesOf(target, peers.selfId(), group))
                    .forEach(probe -> probe.runIfDue(PROBING));
        }
        logNewFaults();
    }

    private List<LinkProbe> probesOf(Member target, String self, String group) {
        LinkFault.Builder link = LinkFault.newBuilder().setSource(self).setTarget(target.getId());
        LinkFault raft =
                link.setPort(Port.RAFT).setAddress(target.getLogAddress()).build();
        LinkFault client =
                link.setPort(Port.CLIENT).setAddress(target.getAddress()).build();
        Duration timeout = contacts.timing().unreachableTimeout();
        return List.of(
                new LinkProbe(raft, new RaftEcho(target.getLogAddress(), contacts), timeout, System::nanoTime),
                new LinkProbe(client, new ClientEcho(target, group, contacts), timeout, System::nanoTime));
    }

    private void retain(Collection<Member> targets) {
        probes.forEach((target, ports) -> {
            if (!targets.contains(target)) {
                probes.remove(target);
                ports.forEach(LinkProbe::close);
            }
        });
    }

    /** Logs each fault once, unless a stopped or starting peer would explain it. */
    private void logNewFaults() {
        loggedAddresses.retainAll(faults().stream().map(LinkFault::getAddress).toList());
        for (List<LinkProbe> ports : probes.values()) {
            for (LinkProbe probe : ports) {
                probe.fault()
                        .filter(fault -> LinkFaults.suggestsNetwork(fault)
                                || (fault.getCause() != LinkFault.Cause.REFUSED
                                        && !ports.stream().allMatch(LinkProbe::isFailing)))
                        .filter(fault -> loggedAddresses.add(fault.getAddress()))
                        .ifPresent(fault -> LinkFaults.describe(List.of(fault)).forEach(LOG::warn));
            }
        }
    }

    /** Returns the ports that this node persistently fails to reach, including those of nodes that are down. */
    public List<LinkFault> faults() {
        return probes.values().stream()
                .flatMap(List::stream)
                .flatMap(probe -> probe.fault().stream())
                .sorted(Comparator.comparing(LinkFault::getTarget))
                .toList();
    }

    /** Returns whether the last probe of either port of a node failed. This reacts sooner than {@link #faults}. */
    public boolean isFailing(String id) {
        return probesTo(id).anyMatch(LinkProbe::isFailing);
    }

    /** Returns whether the probes of a node have been failing since a large message was lost. */
    boolean losesLargePackets(String id) {
        return probesTo(id).anyMatch(LinkProbe::losesLargePackets);
    }

    boolean isRaftPortFailing(String id) {
        return probesTo(id).anyMatch(probe -> probe.port() == Port.RAFT && probe.isFailing());
    }

    private Stream<LinkProbe> probesTo(String id) {
        return probes.entrySet().stream()
                .filter(target -> target.getKey().getId().equals(id))
                .flatMap(target -> target.getValue().stream());
    }

    /** Returns the time since this node started, or was last suspended for long enough to fail a probe. */
    public long responsiveMillis() {
        return wasSuspended() ? 0 : TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - responsiveSinceNanos);
    }

    private boolean wasSuspended() {
        return System.nanoTime() - tickNanos
                > contacts.timing().unreachableTimeout().toNanos();
    }

    @Override
    public synchronized void close() {
        closed = true;
        scheduler.close();
        retain(List.of());
    }
}
