package kvstore.lab;

/**
 * The guarantees of a store (P1 to P16, P23) and of a cluster (P17 to P22), one sentence each. The pages in {@code
 * docs/contracts} specify each in detail, in clauses numbered like P1.2. A test checks that the pages match this enum.
 */
public enum Promise {
    P1("Durability", "Acknowledged writes survive a crash, as far as the durability mode promises."),
    P2(
            "Prefix consistency",
            "After a crash the store holds a prefix of its commits: none is missing before a later one."),
    P3("Atomicity", "A batch is applied completely or not at all, after any crash and for any reader."),
    P4("Durable reads", "Data that was read after a recovery survives the next power loss."),
    P5(
            "Corruption detection",
            "Damaged files never produce wrong values, keys that were never written, or missing keys."),
    P6("Write failures", "After a failed write the store refuses writes until it is reopened; reads still work."),
    P7("Full disk", "A full disk never loses acknowledged writes; reads and close still work."),
    P8("Recovery", "Recovery may crash at any point, any number of times; the store can still be recovered."),
    P9(
            "Exclusive access",
            "An open directory cannot be opened a second time, by any path, and its owner is not disturbed."),
    P10("Size limits", "Keys, values and batches have size limits, which are checked before anything is written."),
    P11("Linearizability", "Each write takes effect for all readers at one moment between its call and its return."),
    P12("Fault isolation", "An interrupted or failing caller does not break the store for other callers."),
    P13("Read semantics", "A get returns the latest value of a key, or reports that it has none."),
    P14("API contract", "Arrays, calls in a wrong state, and statistics behave as the API documents."),
    P15("Checkpoints", "A checkpoint is an independent store, and never overwrites anything."),
    P16("Directory validation", "The store refuses data that is not its own, and leaves foreign files alone."),
    P17(
            "Fault tolerance",
            "A cluster stays available and keeps all acknowledged writes while each Raft group has a healthy quorum."),
    P18("Actionable diagnostics", "If something is wrong, `kv cluster status` names a command that helps."),
    P19(
            "Idempotent commands",
            "A `kv cluster` command terminates, acts on the target that it names, and is safe to rerun."),
    P20(
            "Cluster consistency",
            "Despite node failures, no write is lost, fabricated or applied twice, and no read is stale."),
    P21(
            "Access control",
            "A user reads and writes only keys with a permitted prefix; any other request is rejected, never filtered."),
    P22(
            "Backup pruning",
            "Pruning deletes only the old backups of one cluster, and nothing that a remaining backup needs."),
    P23(
            "Strict serializability",
            "Transactions behave as if they ran one at a time, in an order that respects real time.");

    private final String title;
    private final String sentence;

    Promise(String title, String sentence) {
        this.title = title;
        this.sentence = sentence;
    }

    /** Returns a short title. */
    public String title() {
        return title;
    }

    /** Returns the guarantee in one sentence. */
    public String sentence() {
        return sentence;
    }

    /** Returns the path of the page that specifies this guarantee, relative to the repository root. */
    public String page() {
        return switch (this) {
            case P1, P2, P3, P4, P8, P15 -> "docs/contracts/durability.md";
            case P11, P13, P14, P23 -> "docs/contracts/consistency.md";
            case P5, P6, P7, P9, P10, P12, P16 -> "docs/contracts/errors.md";
            case P17, P18, P19, P20, P21, P22 -> "docs/contracts/cluster.md";
        };
    }

    /** Returns the number, title and sentence, as printed in failure messages. */
    @Override
    public String toString() {
        return name() + " " + title + ": " + sentence;
    }
}
