package kvstore.admin.node;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import kvstore.cluster.node.ClusterNode;
import kvstore.cluster.v1.Member;
import kvstore.io.RealDisk;

/**
 * The changes that one start makes to a node's stored options and addresses. They last only if they are committed, so a
 * start that fails with a wrong option does not break the next one.
 *
 * <p><b>Lifecycle.</b> Close it after the node, because the rollback needs the node's lock.
 */
final class StartAttempt implements Closeable {
    private final Path directory;
    private final RememberedOptions options;
    private final Consumer<String> warnings;
    private final Optional<Member> stored;
    private boolean hasMoved;
    private boolean isCommitted;

    StartAttempt(Path directory, RememberedOptions options, Consumer<String> warnings) throws IOException {
        this.directory = directory;
        this.options = options;
        this.warnings = warnings;
        this.stored = ClusterNode.isNode(directory, RealDisk.instance())
                ? Optional.of(ClusterNode.selfOf(directory, RealDisk.instance()))
                : Optional.empty();
    }

    Path directory() {
        return directory;
    }

    RememberedOptions options() {
        return options;
    }

    /** Returns the node as it was before this start; empty if it is new. */
    Optional<Member> stored() {
        return stored;
    }

    /** Changes an existing node's addresses. This precedes the commit, because the node reads them when it opens. */
    void moveTo(Member self) throws IOException {
        if (stored.isPresent() && !stored.get().equals(self)) {
            writeAddresses(self);
            hasMoved = true;
        }
    }

    /** Stores the options. Call it once the node has bound all its ports. */
    void commit() throws IOException {
        options.save();
        isCommitted = true;
    }

    @Override
    public void close() throws IOException {
        if (!isCommitted) {
            options.failureNote().ifPresent(warnings);
            if (hasMoved) {
                writeAddresses(stored.orElseThrow());
            }
        }
    }

    private void writeAddresses(Member self) throws IOException {
        ClusterNode.move(directory, self.getAddress(), self.getLogAddress(), RealDisk.instance());
    }
}
