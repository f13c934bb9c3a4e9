package kvstore.admin.node;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.StoreOptions;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.ScratchDirectory;
import kvstore.cli.terminal.EntryCount;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cluster.node.StoppedNode;
import kvstore.production.node.ReleaseCheck;

/** {@code kv node --check}. */
final class NodeCheck {
    private NodeCheck() {}

    static int run(CommandContext context, Path directory, StoreOptions options) throws IOException {
        StoppedNode node = StoppedNode.in(directory, options.disk());
        long entries;
        try (ScratchDirectory scratch = ScratchDirectory.create(context)) {
            entries = ReleaseCheck.run(node, scratch.path(), options);
        }
        context.printDone("This release reads the data and the log of " + node.name() + ": "
                + EntryCount.format(entries) + "; nothing was changed");
        return ExitStatus.DONE;
    }
}
