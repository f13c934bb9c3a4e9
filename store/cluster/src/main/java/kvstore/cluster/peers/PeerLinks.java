package kvstore.cluster.peers;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import kvstore.cluster.contacts.Contacts;
import kvstore.cluster.v1.Member;

/** A node's links to other nodes. Each is open while any group has that node as a member. Thread-safe. */
public final class PeerLinks {
    private final Contacts contacts;
    private final LinkMonitor monitor;
    private final Map<Member, Shared> links = new HashMap<>();

    private record Shared(PeerLink link, AtomicInteger users) {}

    PeerLinks(Contacts contacts) {
        this.contacts = contacts;
        this.monitor = new LinkMonitor(contacts);
    }

    LinkMonitor monitor() {
        return monitor;
    }

    /** Returns the link to a node. The caller must {@link #release} it exactly once. */
    synchronized PeerLink acquire(Member member) {
        Shared shared = links.computeIfAbsent(
                member,
                first -> new Shared(
                        new PeerLink(member, contacts.login(), contacts.timing().unreachableTimeout()),
                        new AtomicInteger()));
        shared.users.incrementAndGet();
        return shared.link;
    }

    synchronized void release(Member member) {
        Shared shared = Objects.requireNonNull(links.get(member));
        if (shared.users.decrementAndGet() == 0) {
            links.remove(member);
            shared.link.close();
        }
    }
}
