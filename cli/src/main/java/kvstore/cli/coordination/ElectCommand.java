package kvstore.cli.coordination;

import static kvstore.cli.command.FlagGroup.LOCATION;
import static kvstore.cli.command.FlagGroup.LOGIN;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Optional;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.ShutdownHook;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cli.terminal.Failures;
import kvstore.cli.terminal.TimeSpan;
import kvstore.cluster.recipes.Lease;
import kvstore.cluster.recipes.Lock;
import kvstore.net.ClusterStore;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kv elect NAME --value ADDRESS}. */
@Command(
        name = "elect",
        description = "Campaigns in a leader election until Ctrl-C. One candidate per name is the leader.",
        footer = {
            "",
            "Prints a line when it gains leadership, and another when it loses it. Any client can look up"
                    + " the leader with 'kv get NAME'."
        })
@Uses({LOCATION, LOGIN})
public final class ElectCommand extends Subcommand {
    @Parameters(paramLabel = "NAME", description = "The key that identifies the current leader.")
    String name = "";

    @Option(
            names = "--value",
            paramLabel = "ADDRESS",
            required = true,
            description = "The key's value while this candidate leads, such as its address.")
    String value = "";

    @Option(
            names = "--ttl",
            paramLabel = "TIME",
            description = "TTL of the lease: if this machine fails, another candidate can lead after this time."
                    + " Default ${DEFAULT-VALUE}.")
    String timeToLive = "15s";

    public ElectCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Duration time = TimeSpan.parse("--ttl", timeToLive);
        byte[] candidate = CommandContext.bytes(value);
        try (ClusterStore store = context.openCluster("elect")) {
            Lock office = new Lock(store, CommandContext.bytes(name));
            LockNameGuard.refuse(store, CommandContext.bytes(name));
            boolean ending = false;
            while (!ending && !Thread.currentThread().isInterrupted()) {
                Optional<Lease> won = stand(office, candidate, time);
                ending = won.isPresent() && lead(won.get());
            }
        }
        return ExitStatus.DONE;
    }

    /** Blocks until elected. Returns empty if the client gave up because the cluster was unreachable. */
    private Optional<Lease> stand(Lock office, byte[] candidate, Duration time)
            throws InterruptedException, InterruptedIOException {
        try {
            return Optional.of(office.take(candidate, time));
        } catch (InterruptedIOException e) {
            throw e;
        } catch (IOException e) {
            context.note("kv: " + Failures.message(e) + "; trying again");
            return Optional.empty();
        }
    }

    /**
     * Leads until the lease is lost. Returns true if the JVM is shutting down; the caller must then stop campaigning.
     */
    private boolean lead(Lease lease) throws IOException, InterruptedException {
        ShutdownHook atEnd = ShutdownHook.closes(lease, context.environment().err());
        try (lease) {
            say("leading, token " + lease.token());
            lease.lost().join();
            say("not leading any more");
        } finally {
            atEnd.close();
        }
        return atEnd.hasBegun();
    }

    private void say(String line) throws IOException {
        context.out().println(line);
        context.out().flush();
    }
}
