package kvstore.admin.cluster.command;

import static kvstore.cli.command.FlagGroup.CONNECT;
import static kvstore.cli.command.FlagGroup.DATA;

import java.io.IOException;
import kvstore.admin.cluster.LocalCluster;
import kvstore.admin.cluster.LocalNode;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ExitStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code kv cluster kill|pause|resume|cut|heal}: fault injection in a local cluster. */
final class FaultCommands {
    private FaultCommands() {}

    /** A command that acts on the process of one node. */
    abstract static class OnNode extends Subcommand {
        @Parameters(paramLabel = "NODE", description = "The node's name or number, such as n1 or 1; or leader.")
        String name = "";

        OnNode(CommandContext context) {
            super(context);
        }

        /** Acts on the node, and returns the success message. */
        abstract String apply(LocalCluster cluster, LocalNode node) throws IOException, InterruptedException;

        @Override
        public Integer call() throws IOException, InterruptedException {
            LocalCluster cluster = ClusterCommand.of(context);
            context.printDone(apply(cluster, cluster.node(name)));
            return ExitStatus.DONE;
        }
    }

    @Command(
            name = "kill",
            description = "Kills a node, like 'kill -9', for example to test failover.",
            footer = {"", "Example: kv cluster kill leader"})
    @Uses({DATA, CONNECT})
    static final class Kill extends OnNode {
        Kill(CommandContext context) {
            super(context);
        }

        @Override
        String apply(LocalCluster cluster, LocalNode node) throws IOException, InterruptedException {
            cluster.kill(node);
            return node.name() + " killed; 'kv cluster restart' brings it back";
        }
    }

    @Command(
            name = "pause",
            description = "Freezes a node, as if its machine were suspended, for example to test failover.",
            footer = {"", "Example: kv cluster pause leader"})
    @Uses({DATA, CONNECT})
    static final class Pause extends OnNode {
        Pause(CommandContext context) {
            super(context);
        }

        @Override
        String apply(LocalCluster cluster, LocalNode node) throws IOException, InterruptedException {
            cluster.pause(node);
            return node.name() + " is paused; 'kv cluster resume " + node.name() + "' resumes it";
        }
    }

    @Command(
            name = "resume",
            description = "Resumes a paused node.",
            footer = {"", "Example: kv cluster resume n1"})
    @Uses({DATA, CONNECT})
    static final class Resume extends OnNode {
        Resume(CommandContext context) {
            super(context);
        }

        @Override
        String apply(LocalCluster cluster, LocalNode node) throws IOException, InterruptedException {
            cluster.resume(node);
            return node.name() + " resumed";
        }
    }

    @Command(
            name = "cut",
            description = "Injects a network partition between two nodes.",
            footer = {
                "",
                "Both nodes keep running and clients can reach them, but they cannot reach each",
                "other until 'kv cluster heal'.",
                "",
                "Example: kv cluster cut leader n2"
            })
    @Uses({DATA, CONNECT})
    static final class Cut extends Subcommand {
        @Parameters(
                index = "0",
                paramLabel = "A",
                description = "A node: its name or number, such as n1 or 1; or leader.")
        String one = "";

        @Parameters(index = "1", paramLabel = "B", description = "Another node.")
        String other = "";

        Cut(CommandContext context) {
            super(context);
        }

        @Override
        public Integer call() throws IOException {
            LocalCluster cluster = ClusterCommand.of(context);
            LocalNode first = cluster.node(one);
            LocalNode second = cluster.node(other);
            cluster.network().cut(first, second);
            context.printDone(first.name() + " and " + second.name()
                    + " are partitioned from each other; 'kv cluster heal' reconnects them");
            return ExitStatus.DONE;
        }
    }

    @Command(
            name = "heal",
            description = "Removes all network partitions injected by 'kv cluster cut'.",
            footer = {"", "Example: kv cluster heal"})
    @Uses({DATA, CONNECT})
    static final class Heal extends Subcommand {
        Heal(CommandContext context) {
            super(context);
        }

        @Override
        public Integer call() throws IOException {
            ClusterCommand.of(context).network().heal();
            context.printDone("All network partitions are healed");
            return ExitStatus.DONE;
        }
    }
}
