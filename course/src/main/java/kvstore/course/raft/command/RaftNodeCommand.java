package kvstore.course.raft.command;

import static kvstore.cli.command.FlagGroup.DATA;
import static kvstore.cli.command.FlagGroup.MINE;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ExitStatus;
import kvstore.course.gym.raft.RaftProgram;
import kvstore.course.launch.Program;
import kvstore.course.raft.node.RaftCluster;
import kvstore.course.raft.node.RaftNodeMain;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kv raft node}. */
@Command(
        name = "node",
        description = "Runs a Raft node: as a program for 'kv gym', or as a node created by 'kv raft start'.",
        footer = {
            "",
            "For example: kv gym -w lin-kv --bin ./kv -- raft node --stdio",
            "With --mine, the node runs your Raft on your engine.",
            "This node is for teaching. For real data, use 'kv cluster start'."
        })
@Uses({DATA, MINE})
final class RaftNodeCommand extends Subcommand {
    @Option(names = "--stdio", description = "Read messages from standard input, and write them to standard output.")
    boolean stdio;

    @Option(
            names = "--name",
            paramLabel = "NODE",
            description = "Run this node of a cluster created by 'kv raft start', in the foreground.")
    @Nullable
    String name;

    RaftNodeCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (stdio == (name != null)) {
            throw new IllegalArgumentException(
                    "raft node needs --stdio, and is started by 'kv gym'; or --name NODE, and is started by 'kv raft start'");
        }
        if (name != null) {
            RaftCluster cluster = RaftStartCommand.existing(context);
            if (context.flags().mine || cluster.usesSimpleEngine()) {
                cluster.requireSimpleEngine();
                RaftStartCommand.program(context)
                        .runHere(RaftNodeMain.class, cluster.directory().toString(), cluster.known(name));
            } else {
                cluster.run(name);
            }
            return ExitStatus.DONE;
        }
        if (context.flags().mine) {
            Program.ofOwnRaft(context.environment())
                    .runHere(RaftProgram.class, Objects.requireNonNullElse(context.flags().data, "data"));
            return ExitStatus.DONE;
        }
        PrintStream out = new PrintStream(context.environment().out(), false, StandardCharsets.UTF_8);
        RaftProgram.run(context.environment().in(), out, context.flags().directoryPath());
        return ExitStatus.DONE;
    }
}
