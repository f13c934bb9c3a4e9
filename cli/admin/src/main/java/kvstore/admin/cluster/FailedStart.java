package kvstore.admin.cluster;

import kvstore.cli.terminal.ExitStatus;

/**
 * A node that failed to start.
 *
 * @param isDamaged whether the cause is corrupt data
 * @param reason the node's error message
 */
record FailedStart(LocalNode node, boolean isDamaged, String reason) {
    static FailedStart of(LocalNode node, int status) {
        String said = NodeProcesses.lastWords(node.log(), status);
        if (said.contains(OutOfMemoryError.class.getName())) { // the exit status does not identify this cause
            return new FailedStart(node, false, "not enough memory; increase the heap with KV_JAVA_OPTS=-Xmx2g");
        }
        return new FailedStart(node, status == ExitStatus.DAMAGED, said);
    }

    /**
     * Returns the reason with a suggested action.
     *
     * @param othersWork whether the other nodes are available to supply the data for a replacement
     */
    String withNextStep(boolean othersWork) {
        String name = node.name();
        String retry = "'kv cluster restart " + name + "' retries";
        String replace = "'kv cluster replace " + name + "' rebuilds it from the other replicas";
        if (!othersWork) {
            return this + "; " + retry;
        }
        return this + "; " + (isDamaged ? replace : retry + "; if its data is lost, " + replace);
    }

    @Override
    public String toString() {
        return node.name() + " did not start: " + reason;
    }
}
