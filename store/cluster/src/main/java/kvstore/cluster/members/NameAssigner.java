package kvstore.cluster.members;

import static kvstore.cluster.contacts.TimingOption.NAME_RESERVATION;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.cluster.contacts.NodeIds;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NewName;

/** Assigns names to joining nodes. Runs on the leader, so that concurrent joiners get different names. Thread-safe. */
public final class NameAssigner {

    private final Map<String, Long> givenNanos = new HashMap<>();
    private final long reservationNanos;
    private final LongSupplier nanoTime;

    public NameAssigner(ClusterTiming timing, LongSupplier nanoTime) {
        this.reservationNanos = timing.get(NAME_RESERVATION).toNanos();
        this.nanoTime = nanoTime;
    }

    /**
     * Returns the requested name, else the name of the replaced node, else the first free one of n1, n2 and so on.
     *
     * @throws IllegalArgumentException if a member already has the requested name
     */
    public synchronized String give(List<Member> members, NewName asked) {
        String replaces = asked.getReplaces();
        Optional<Member> leaving = members.stream()
                .filter(member -> member.getId().equals(replaces)
                        || NodeIds.nameOf(member.getId()).equals(replaces))
                .findFirst();
        Set<String> taken = members.stream()
                .filter(member -> leaving.isEmpty() || !member.equals(leaving.get()))
                .map(member -> NodeIds.nameOf(member.getId()))
                .collect(Collectors.toSet());
        String wanted = asked.getWanted();
        if (taken.contains(wanted)) {
            throw new IllegalArgumentException("the cluster has a node " + wanted
                    + " already; give this one another --name, or --replaces " + wanted
                    + " if that one does not come back");
        }
        givenNanos.values().removeIf(given -> nanoTime.getAsLong() - given > reservationNanos);
        String name = Optional.of(wanted)
                .filter(given -> !given.isEmpty())
                .or(() -> leaving.map(member -> NodeIds.nameOf(member.getId())))
                .orElseGet(() -> Stream.iterate(1, number -> number + 1)
                        .map(number -> "n" + number)
                        .filter(free -> !taken.contains(free) && !givenNanos.containsKey(free))
                        .findFirst()
                        .orElseThrow());
        givenNanos.put(name, nanoTime.getAsLong());
        return name;
    }
}
