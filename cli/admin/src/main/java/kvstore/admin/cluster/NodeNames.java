package kvstore.admin.cluster;

import java.util.Comparator;
import kvstore.cluster.node.NodeName;
import kvstore.cluster.v1.Member;

/** Parses and orders node names. */
final class NodeNames {
    /** Orders members by name, numerically: n2 comes before n10. */
    static final Comparator<Member> IN_ORDER = Comparator.comparing(
            (Member member) -> NodeName.of(member.getId()),
            Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()));

    private NodeNames() {}

    /** Expands a bare number to a node name: {@code 2} becomes {@code n2}. */
    static String of(String given) {
        return given.matches("[0-9]+") ? "n" + given : given;
    }
}
