package kvstore.cluster.ratis;

/** Probes the peers for their current term. The replies go to {@link RatisMember#heard}. */
public interface TermProbe {
    /** Probes only as many peers as a quorum needs, to reduce the load on the remaining peers. */
    void askMajority(long round);

    /** Probes all peers, because the round is slow. */
    void askAll(long round);
}
