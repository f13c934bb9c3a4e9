package kvstore.cli.data;

import static kvstore.cli.command.FlagGroup.STORE;

import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import kvstore.Entry;
import kvstore.KeyValueStore;
import kvstore.Limits;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.Escaping;
import kvstore.cli.terminal.ExitStatus;
import kvstore.net.ClusterEntry;
import kvstore.net.ClusterStore;
import kvstore.net.KvClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kv get KEY}. */
@Command(
        name = "get",
        description = "Prints the value of a key.",
        footer = {
            "",
            "A file or pipe receives exactly the value's bytes. On a terminal, a line feed follows, and"
                    + " control characters and invalid UTF-8 are shown as \\xNN. Exit status 1 if the key does not"
                    + " exist.",
            "Put -- before a key that is also an option name: kv get -- --plain"
        })
@Uses(STORE)
public final class GetCommand extends Subcommand {
    private static final String VALUE = "value";

    @Parameters(arity = "0..*", paramLabel = "KEY", description = "The key.")
    List<String> words = List.of();

    @Option(
            names = "--show",
            paramLabel = "WHAT",
            completionCandidates = Shown.class,
            description = "ttl: the key's remaining TTL. With --connect also version, for put --if-version.")
    String show = VALUE;

    public GetCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException {
        byte[] key = SingleKeyParser.of("get", words);
        Limits.checkKey(key);
        if (!show.equals(VALUE)) {
            return show(key);
        }
        byte[] value;
        try (KeyValueStore store = context.openToRead()) {
            value = store.get(key);
        }
        if (value == null) {
            return notFound();
        }
        if (context.environment().terminals().out()) {
            context.out().println(Escaping.visible(value));
        } else {
            context.out().write(value);
        }
        return ExitStatus.DONE;
    }

    private int notFound() {
        context.note("kv: key not found: " + words.get(0));
        return ExitStatus.NOT_FOUND;
    }

    private int show(byte[] key) throws IOException {
        if (!Shown.NAMES.contains(show)) {
            throw new IllegalArgumentException(
                    "--show takes " + String.join(", ", Shown.NAMES) + ", not '" + show + "'");
        }
        if (show.equals("ttl")) {
            return showTimeToLive(key);
        }
        ClusterEntry entry;
        try (ClusterStore store = context.openCluster("get --show " + show)) {
            entry = store.getEntry(key);
            if (entry.isPresent() && entry.version() == 0) { // version 0 otherwise means "absent"
                throw new IllegalArgumentException("this server does not report versions;"
                        + " connect to a writable server of this release: engine="
                        + (store instanceof KvClient client ? client.engine() : "sharded"));
            }
        }
        if (!entry.isPresent()) {
            return notFound();
        }
        context.out().println(Long.toString(entry.version()));
        return ExitStatus.DONE;
    }

    private int showTimeToLive(byte[] key) throws IOException {
        Entry entry;
        try (KeyValueStore store = context.openToRead()) {
            entry = store.find(key);
        }
        if (entry == null) {
            return notFound();
        }
        context.out()
                .println(entry.timeToLive().map(left -> left.toMillis() + "ms").orElse("forever"));
        return ExitStatus.DONE;
    }

    /** The values of {@code --show}, for help and completion. */
    static final class Shown implements Iterable<String> {
        private static final List<String> NAMES = List.of(VALUE, "version", "ttl");

        @Override
        public Iterator<String> iterator() {
            return NAMES.iterator();
        }
    }
}
