package kvstore.cli.coordination;

import static kvstore.cli.command.FlagGroup.LOCATION;
import static kvstore.cli.command.FlagGroup.LOGIN;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.process.PathLookup;
import kvstore.cli.process.ProcessTree;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cli.terminal.TimeSpan;
import kvstore.cluster.recipes.Lease;
import kvstore.cluster.recipes.Lock;
import kvstore.net.ClusterStore;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kv lock NAME -- COMMAND}. */
@Command(
        name = "lock",
        preprocessor = CommandSplitter.class,
        description = "Runs a command while holding a lock on a server, sharded servers or a cluster. Waits"
                + " until the lock is free.",
        footer = {
            "",
            "For example: kv --connect 127.0.0.1:7401 lock backup -- ./backup.sh",
            "The command receives the fencing token in KV_LOCK_TOKEN; the token increases each time the"
                    + " lock is acquired. If the lock is lost or kv is terminated, the command and its child"
                    + " processes are terminated. The exit status is that of the command."
        })
@Uses({LOCATION, LOGIN})
public final class LockCommand extends Subcommand {
    @Option(
            names = "--ttl",
            paramLabel = "TIME",
            description = "TTL of the lock: if this machine fails, another client can acquire the lock after this"
                    + " time. Default ${DEFAULT-VALUE}.")
    String timeToLive = "15s";

    @Parameters(index = "0", paramLabel = "NAME", description = "The lock's key.")
    String name = "";

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "COMMAND",
            description = "The command to run, with its arguments. Options of kv must come before it.")
    List<String> command = List.of();

    public LockCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        byte[] key = CommandContext.bytes(name);
        Duration time = TimeSpan.parse("--ttl", timeToLive);
        try (ClusterStore store = context.openCluster("lock")) {
            Lease lease = take(store, key, time);
            ProcessTree started;
            try {
                started = start(lease);
            } catch (IOException e) {
                lease.close();
                return statusWithoutCommand();
            }
            return new LockedCommand(started, lease, time, context).await();
        }
    }

    private Lease take(ClusterStore store, byte[] key, Duration time) throws IOException, InterruptedException {
        byte[] owner = CommandContext.bytes("process " + ProcessHandle.current().pid());
        Lock lock = new Lock(store, key);
        Optional<Lease> free = lock.tryTake(owner, time);
        if (free.isPresent()) {
            return free.get();
        }
        LockNameGuard.refuse(store, key);
        context.note("kv: waiting for the lock");
        return lock.take(owner, time);
    }

    private ProcessTree start(Lease lease) throws IOException {
        ProcessBuilder builder = CallerContext.builderOf(command);
        builder.environment().put("KV_LOCK_TOKEN", Long.toString(lease.token()));
        return ProcessTree.start(builder);
    }

    private int statusWithoutCommand() {
        String program = command.get(0);
        if (PathLookup.has(program, context.environment().variable("PATH"))) {
            context.note(
                    "kv: " + program + " cannot be run; check its permissions, and its first line if it is a script");
            return ExitStatus.CANNOT_RUN;
        }
        context.note("kv: there is no command '" + program + "'");
        return ExitStatus.NO_COMMAND;
    }
}
