package kvstore.cluster.contacts;

import kvstore.net.Login;

/**
 * State for reaching other nodes, shared by all groups of a node.
 *
 * @param partitions the injected network partitions
 * @param addressBook the discovered addresses of nodes
 * @param votingRight whether this node may vote
 * @param login the credentials for calls to other nodes
 * @param timing this node's timeouts
 */
public record Contacts(
        Partitions partitions, AddressBook addressBook, VotingRight votingRight, Login login, ClusterTiming timing) {

    /** Creates contacts with no partitions, no discovered addresses, and voting enabled. */
    public Contacts(Login login, ClusterTiming timing) {
        this(new Partitions(), new AddressBook(), new VotingRight(), login, timing);
    }

    /** Like {@link #Contacts(Login, ClusterTiming)}, with the default timing. */
    public Contacts(Login login) {
        this(login, ClusterTiming.DEFAULT);
    }

    /** Creates default contacts without certificates. */
    public Contacts() {
        this(Login.NONE);
    }
}
