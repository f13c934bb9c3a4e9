package kvstore.admin.node;

import static kvstore.admin.cluster.PersistentOption.CERTS;
import static kvstore.admin.cluster.PersistentOption.ETCD_CLIENT_CA;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import kvstore.admin.cluster.PersistentOption;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The persistent options of one start: those on the command line, and for the rest, those of the last successful start.
 */
final class RememberedOptions {
    private final Path directory;
    private final Map<PersistentOption, String> values = new EnumMap<>(PersistentOption.class);

    /** The values that were read from the directory. */
    private final Map<PersistentOption, String> restored = new EnumMap<>(PersistentOption.class);

    private RememberedOptions(Path directory) {
        this.directory = directory;
    }

    /**
     * Completes a parsed command with the options in a node's directory, as if they had been typed. Writes nothing.
     *
     * @param reset the options that return to their defaults
     */
    static RememberedOptions applyTo(CommandSpec command, Path directory, Set<PersistentOption> reset)
            throws IOException {
        RememberedOptions options = new RememberedOptions(directory);
        for (PersistentOption option : PersistentOption.values()) {
            OptionSpec field = command.findOption(option.flag());
            Object given = field.getValue();
            if (reset.contains(option)) {
                field.setValue(null);
                continue;
            }
            Optional<String> value =
                    given == null ? options.restore(option) : Optional.of(storable(option, given.toString()));
            value.filter(text -> !text.isEmpty()).ifPresent(text -> {
                options.values.put(option, text);
                field.<Object>setValue(field.type() == Integer.class ? Integer.valueOf(text) : text);
            });
        }
        return options;
    }

    private Optional<String> restore(PersistentOption option) throws IOException {
        if (option == ETCD_CLIENT_CA && !values.containsKey(CERTS)) {
            return Optional.empty(); // disabling TLS also removes the client CA
        }
        Optional<String> value = option.read(directory);
        if (option == CERTS && value.equals(Optional.of(PersistentOption.UNDECIDED))) {
            throw new IllegalArgumentException("this restored data was protected; start the node with"
                    + " --certs DIR, or with --no-certs to allow unauthenticated access");
        }
        value.ifPresent(text -> restored.put(option, text));
        return value;
    }

    private static String storable(PersistentOption option, String given) throws IOException {
        String value = option.isPath() ? absolute(Path.of(given)).toString() : given.strip();
        option.check(value);
        return value;
    }

    /** Makes a path independent of the working directory. Keeps symbolic links, because a renewal may redirect them. */
    private static Path absolute(Path given) throws IOException {
        Path path = given.toAbsolutePath();
        Path normal = path.normalize();
        return Files.exists(path) && Files.exists(normal) && Files.isSameFile(path, normal) ? normal : path;
    }

    boolean isRestored(PersistentOption option) {
        return restored.containsKey(option);
    }

    /** Stores only the certificate directory, so that a node that has run with TLS never silently starts without it. */
    void saveCertificates() throws IOException {
        String certificates = values.get(CERTS);
        if (certificates != null) {
            CERTS.write(directory, certificates);
        }
    }

    /** Stores all options. The caller must hold the node's lock. After a crash, each has its old or its new value. */
    void save() throws IOException {
        for (Map.Entry<PersistentOption, String> value : values.entrySet()) {
            value.getKey().write(directory, value.getValue());
        }
        PersistentOption[] all = PersistentOption.values();
        for (int i = all.length - 1; i >= 0; i--) {
            if (!values.containsKey(all[i])) {
                all[i].delete(directory);
            }
        }
    }

    /**
     * Returns the options as a command line. None is a secret: keys are only named by their directory.
     *
     * @param defaults the effective values of options that may be unset
     */
    String describe(Map<PersistentOption, String> defaults) {
        Map<PersistentOption, String> effective = new EnumMap<>(values);
        defaults.forEach(effective::putIfAbsent);
        return commandLine(effective);
    }

    /** Returns a note for a failed start, whose cause may be an option that is not on the command line. */
    Optional<String> failureNote() {
        return restored.isEmpty()
                ? Optional.empty()
                : Optional.of("this start used the remembered options " + commandLine(restored)
                        + "; to change one, give a new value or --reset NAME");
    }

    private static String commandLine(Map<PersistentOption, String> options) {
        return options.entrySet().stream()
                .map(option -> option.getKey().flag() + " " + quoted(option.getValue()))
                .collect(Collectors.joining(" "));
    }

    private static String quoted(String value) {
        return value.matches("[\\w.,:/@+=-]+") ? value : "'" + value.replace("'", "'\\''") + "'";
    }
}
