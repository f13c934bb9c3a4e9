package kvstore.cluster.node;

import kvstore.cluster.contacts.NodeIds;

/** Converts between a node's name, such as {@code n1}, and its unique ID. The public facade of {@link NodeIds}. */
public final class NodeName {
    private NodeName() {}

    /** Returns a new ID for a node with this name. */
    public static String newId(String name) {
        return NodeIds.newId(name);
    }

    /** Returns the name of the node with this ID. */
    public static String of(String id) {
        return NodeIds.nameOf(id);
    }
}
