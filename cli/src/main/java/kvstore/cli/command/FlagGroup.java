package kvstore.cli.command;

import java.util.Locale;

/**
 * The sets of global options that a command can declare with {@link Uses}. Prefer the largest group that fits, so that
 * the command also accepts the options that are added to it later.
 */
public enum FlagGroup {
    /** The options of {@link CommandContext#open}: the location, {@code --mine}, and the settings or the login. */
    STORE,
    /** The directory of a local cluster, or the addresses of a remote one with a login. */
    CLUSTER,
    /** The options that {@link StoreFlags#server} and {@link StoreFlags#directoryPath} use or reject. */
    LOCATION,
    /** The options that configure a local store. */
    SETTINGS,
    /** Every option of {@link TuningFlags}. */
    TUNING,
    /** A client's credentials. */
    LOGIN,
    /** A server's TLS options. */
    LISTENER,
    /** The options that apply to every command, without a declaration. */
    OUTPUT,

    // Single options, named after their flags.
    DATA,
    CONNECT,
    MINE,
    ENGINE,
    DURABILITY,
    MEMTABLE_SIZE,
    CACHE_SIZE,
    COMPRESSION,
    COMPACTION;

    /**
     * Returns whether one of the groups contains an option.
     *
     * @param flag the option's long name, such as {@code --data}
     * @param connected whether the command was given the address of a server
     */
    public static boolean isIn(String flag, boolean connected, FlagGroup... groups) {
        for (FlagGroup group : groups) {
            if (group.contains(flag, connected)) {
                return true;
            }
        }
        return false;
    }

    private boolean contains(String flag, boolean connected) {
        return switch (this) {
            case STORE -> isIn(flag, connected, LOCATION, MINE, connected ? LOGIN : SETTINGS);
            case CLUSTER -> isIn(flag, connected, DATA, CONNECT) || (connected && isIn(flag, true, LOGIN));
            case LOCATION -> flag.equals("--sharded") || isIn(flag, connected, DATA, CONNECT);
            case SETTINGS -> flag.equals("--create") || isIn(flag, connected, ENGINE, DURABILITY, TUNING);
            case TUNING -> TuningFlags.declares(flag);
            case LOGIN -> flag.equals("--certs") || flag.equals("--user");
            case LISTENER -> flag.equals("--certs") || flag.equals("--insecure");
            case OUTPUT -> flag.equals("--plain") || flag.equals("--verbose");
            default -> flag.substring(2).equals(name().toLowerCase(Locale.ROOT).replace('_', '-'));
        };
    }
}
