package kvstore.admin.cluster;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import kvstore.cluster.node.NodeName;
import kvstore.cluster.v1.Member;

/**
 * The relation between a local node and the cluster's members with the same name. It is derived from persistent data,
 * so it also applies to a stopped node. A running node reports in its status whether it is joining.
 */
enum ReplacementState {
    /** No member has the name: the local node has not joined yet, or was removed. */
    OUTSIDE,
    /** The local node is the only member with the name. */
    MEMBER,
    /** A member has the name, but there is no local node. */
    LOST,
    /** The local node has begun to replace another member. */
    UNFINISHED,
    /** Another member has taken over the name at a different address. */
    SUPERSEDED;

    /**
     * @param named the members with the name
     * @param isSetAside tests whether {@code kv cluster replace} has kept a member's directory
     */
    static ReplacementState of(Optional<Member> local, List<Member> named, Predicate<Member> isSetAside) {
        if (named.isEmpty()) {
            return OUTSIDE;
        }
        if (local.isEmpty()) {
            return LOST;
        }
        // 'kv cluster replace' keeps the address.
        return otherThan(local.get(), named)
                .map(other -> other.getAddress().equals(local.get().getAddress()) || isSetAside.test(other)
                        ? UNFINISHED
                        : SUPERSEDED)
                .orElse(MEMBER);
    }

    static List<Member> named(String name, List<Member> members) {
        return members.stream()
                .filter(member -> NodeName.of(member.getId()).equals(name))
                .toList();
    }

    static Optional<Member> otherThan(Member node, List<Member> named) {
        return named.stream()
                .filter(member -> !member.getId().equals(node.getId()))
                .findFirst();
    }
}
