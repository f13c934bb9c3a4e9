package kvstore.cluster.hosting;

import static kvstore.cluster.contacts.TimingOption.DISCOVERY_INTERVAL;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.cluster.contacts.AddressBook;
import kvstore.cluster.members.NodeIdentity;
import kvstore.cluster.peers.NodeStatuses;
import kvstore.cluster.ratis.Receiver;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import kvstore.net.Address;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Discovers the new addresses of peers that have moved. If most nodes change address at once, no group has a leader to
 * which they could announce it.
 *
 * <p>Not thread-safe.
 */
public final class Discovery {
    private static final Logger LOG = LoggerFactory.getLogger(Discovery.class);

    private final NodeIdentity identity;
    private final HostedGroups groups;
    private final Receiver receiver;
    private final List<String> given;
    private long askedNanos = System.nanoTime();

    /** @param given seed addresses at which other nodes may be */
    public Discovery(NodeIdentity identity, HostedGroups groups, Receiver receiver, List<String> given) {
        this.identity = identity;
        this.groups = groups;
        this.receiver = receiver;
        this.given =
                given.stream().map(address -> Address.parse(address).toString()).toList();
    }

    /** Searches for unreachable peers. Call periodically. */
    public void look() {
        AddressBook addressBook = receiver.addressBook();
        addressBook.forget(this::isNoted);
        if (!receiver.contacts().timing().hasElapsed(DISCOVERY_INTERVAL, askedNanos)) {
            return;
        }
        askedNanos = System.nanoTime();
        Set<String> silent = groups.all().stream()
                .flatMap(group ->
                        group
                                .neighbours()
                                .silentFor(
                                        group.member().timing().recentContact().toMillis())
                                .keySet()
                                .stream())
                .collect(Collectors.toSet());
        if (!silent.isEmpty()) {
            NodeStatuses.at(whereToAsk(silent), receiver.contacts()).forEach(status -> take(status, silent));
        }
    }

    /** Returns the addresses to probe, which exclude those of reachable nodes. */
    private Set<String> whereToAsk(Set<String> silent) {
        Set<String> addresses = new LinkedHashSet<>(given);
        addresses.remove(identity.self().getAddress());
        members()
                .filter(member -> !silent.contains(member.getId()))
                .map(member -> receiver.addressBook().now(member).getAddress())
                .forEach(addresses::remove);
        members()
                .filter(member -> silent.contains(member.getId()))
                .map(Member::getAddress)
                .forEach(addresses::add);
        return addresses;
    }

    private Stream<Member> members() {
        return groups.all().stream().flatMap(group -> group.member().members().stream());
    }

    private void take(NodeStatus status, Set<String> silent) {
        if (status.getCluster().equals(identity.cluster().toString()) && silent.contains(status.getNode())) {
            take(NodeStatuses.memberOf(status));
        }
    }

    private void take(Member found) {
        AddressBook addressBook = receiver.addressBook();
        if (isNoted(found)) {
            addressBook.forget(earlier -> earlier.getId().equals(found.getId()));
        } else if (!found.equals(addressBook.all().get(found.getId()))) {
            LOG.info("{} is at {} now", found.getId(), found.getAddress());
            addressBook.found(found);
        }
    }

    /** Whether all groups know a member with these addresses. */
    private boolean isNoted(Member found) {
        return members().filter(member -> member.getId().equals(found.getId())).allMatch(found::equals);
    }
}
