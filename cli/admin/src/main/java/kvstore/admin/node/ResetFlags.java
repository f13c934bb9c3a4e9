package kvstore.admin.node;

import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import kvstore.admin.cluster.PersistentOption;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** The options of {@code kv node} that remove a remembered option. */
final class ResetFlags {
    @Option(
            names = "--reset",
            paramLabel = "NAME",
            split = ",",
            completionCandidates = Names.class,
            description = "Return remembered options to their defaults: ${COMPLETION-CANDIDATES}.")
    List<String> names = List.of();

    @Option(names = "--no-certs", description = "Disable TLS. Otherwise a node keeps using its previous certificates.")
    boolean noCerts;

    @Option(names = "--no-redis", description = "Stop serving Redis clients.")
    boolean noRedis;

    @Option(names = "--no-http", description = "Stop serving /metrics, /livez and /readyz.")
    boolean noHttp;

    @Option(names = "--no-etcd", description = "Stop serving etcd clients. Their keys are kept.")
    boolean noEtcd;

    /**
     * Returns the options to reset. A flag such as {@code --no-redis} overrides a port on the same command line.
     *
     * @throws IllegalArgumentException if a name is unknown, or its option is also given a value
     */
    Set<PersistentOption> options(CommandSpec command) {
        Set<PersistentOption> reset = EnumSet.noneOf(PersistentOption.class);
        for (String name : names) {
            PersistentOption option = named(name);
            requireAbsent(command, option, "--reset " + name);
            reset.add(option);
        }
        if (noCerts) {
            requireAbsent(command, PersistentOption.CERTS, "--no-certs");
        }
        Map.of(
                        PersistentOption.CERTS, noCerts,
                        PersistentOption.REDIS_PORT, noRedis,
                        PersistentOption.HTTP_PORT, noHttp,
                        PersistentOption.ETCD_PORT, noEtcd)
                .forEach((option, isDisabled) -> {
                    if (isDisabled) {
                        reset.add(option);
                    }
                });
        return reset;
    }

    private static PersistentOption named(String name) {
        return Stream.of(PersistentOption.values())
                .filter(option -> option.label().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "--reset takes " + String.join(", ", new Names()) + ", not '" + name + "'"));
    }

    private static void requireAbsent(CommandSpec command, PersistentOption option, String reset) {
        if (command.findOption(option.flag()).getValue() != null) {
            throw new IllegalArgumentException(
                    option.flag() + " and " + reset + " are mutually exclusive; use only one");
        }
    }

    /** For help and completion. */
    static final class Names implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Stream.of(PersistentOption.values())
                    .map(PersistentOption::label)
                    .iterator();
        }
    }
}
