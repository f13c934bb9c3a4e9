package kvstore.cluster.contacts;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import kvstore.cluster.v1.Member;

/**
 * Discovered addresses of members, which override those in the Raft configuration. Normally a node that has moved
 * notifies the leader, which records the address in the log. If most nodes have moved, there is no leader, and they
 * must discover each other first.
 *
 * <p>Thread-safe.
 */
public final class AddressBook {
    private volatile Map<String, Member> found = Map.of();

    /** Records that a member responds at these addresses. */
    public synchronized void found(Member member) {
        Map<String, Member> more = new HashMap<>(found);
        more.put(member.getId(), member);
        found = Map.copyOf(more);
    }

    /** Removes the members whose new addresses are now in the configuration. */
    public synchronized void forget(Predicate<Member> noted) {
        if (found.values().stream().anyMatch(noted)) {
            Map<String, Member> others = new HashMap<>(found);
            others.values().removeIf(noted);
            found = Map.copyOf(others);
        }
    }

    /** Returns all entries by ID. Each change produces a new map instance. */
    public Map<String, Member> all() {
        return found;
    }

    /** Returns the member with its latest known addresses. */
    public Member now(Member member) {
        return of(member.getId()).orElse(member);
    }

    public Optional<Member> of(String id) {
        return Optional.ofNullable(found.get(id));
    }
}
