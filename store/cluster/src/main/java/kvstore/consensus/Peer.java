package kvstore.consensus;

/**
 * The identity and addresses of a member of a Raft group.
 *
 * @param id the member's permanent identifier
 * @param address the address for traffic from other members
 * @param clientAddress the address for clients; the group only stores it on their behalf
 */
public record Peer(String id, String address, String clientAddress) {}
