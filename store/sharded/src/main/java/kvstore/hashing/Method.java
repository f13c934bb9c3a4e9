package kvstore.hashing;

import java.util.List;

/** The available key placement algorithms. */
public enum Method {
    RING("many points of each node on a ring"),
    BOUNDED("a ring on which no node has more than 1.25 times the average"),
    RENDEZVOUS("each node draws a number for each key; the highest has it"),
    JUMP("keys jump from node to node; only the last node may go"),
    MAGLEV("nodes take turns in choosing places of a table"),
    MODULO("the hash modulo the number of nodes: what all others avoid");

    private final String description;

    Method(String description) {
        this.description = description;
    }

    public Placement place(List<String> nodes) {
        return switch (this) {
            case RING -> new Ring(nodes);
            case BOUNDED -> new BoundedRing(nodes);
            case RENDEZVOUS -> new Rendezvous(nodes);
            case JUMP -> new Jump(nodes);
            case MAGLEV -> new Maglev(nodes);
            case MODULO -> new Modulo(nodes);
        };
    }

    /** Returns a short human-readable description. */
    public String description() {
        return description;
    }
}
