package kvstore.cluster.members;

import kvstore.cluster.contacts.NodeIds;

/** Thrown if a new member has made no progress. It is a rejection, so that a joining node stops instead of retrying. */
final class StalledJoinException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    /** @param reason the obstacle, with a suggested action */
    StalledJoinException(String node, String reason, Throwable cause) {
        super(NodeIds.nameOf(node) + " was not added, because it has stopped catching up: " + reason, cause);
    }
}
