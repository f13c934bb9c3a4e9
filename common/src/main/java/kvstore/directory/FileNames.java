package kvstore.directory;

import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Formats and parses the names of all files in a data directory. The store ignores files with other names. */
public final class FileNames {
    /** Locked while the store is open. */
    public static final String LOCK = "LOCK";

    /** Names the engine that owns the directory. */
    public static final String STORE = "STORE";

    /** The active write-ahead log. */
    public static final String LOG = "wal.log";

    /** Records which operations and tables must exist; see {@code Inventory}. */
    public static final String INVENTORY = "INVENTORY";

    /** Records the time up to which entries may have expired. */
    public static final String CLOCK = "CLOCK";

    /** Lists the tables, from week 3 on. */
    public static final String MANIFEST = "MANIFEST";

    /** Present if the store was last served with TLS; see {@link TlsMarker}. */
    public static final String TLS = "TLS";

    private static final String TEMPORARY = ".tmp";
    private static final Pattern SEALED_LOG = Pattern.compile("wal_(0|[1-9][0-9]{0,17})\\.log");
    private static final Pattern TABLE = Pattern.compile("sstable_(0|[1-9][0-9]{0,17})\\.db");

    private FileNames() {}

    /** Returns the name of a sealed log: a full log whose memtable awaits a flush. */
    public static String sealedLog(long number) {
        return "wal_" + number + ".log";
    }

    public static String table(long number) {
        return "sstable_" + number + ".db";
    }

    /** Returns the name that a file has while it is being written. */
    public static String temporary(String name) {
        return name + TEMPORARY;
    }

    /** Returns the log number, if the name is that of a sealed log. */
    public static OptionalLong sealedLogNumber(String name) {
        return number(SEALED_LOG, name);
    }

    /** Returns the table number, if the name is that of a table. */
    public static OptionalLong tableNumber(String name) {
        return number(TABLE, name);
    }

    /** Returns whether the name is that of one of the store's data files. */
    public static boolean isData(String name) {
        return name.equals(LOG)
                || name.equals(INVENTORY)
                || name.equals(CLOCK)
                || name.equals(MANIFEST)
                || sealedLogNumber(name).isPresent()
                || tableNumber(name).isPresent();
    }

    /** Returns whether the name is that of one of the store's temporary files. */
    public static boolean isLeftOver(String name) {
        if (!name.endsWith(TEMPORARY)) {
            return false;
        }
        String whole = name.substring(0, name.length() - TEMPORARY.length());
        return isData(whole) || whole.equals(STORE);
    }

    /** Returns the numbers of the names that {@code numberOf} recognizes, in ascending order. */
    public static List<Long> numbers(List<String> names, Function<String, OptionalLong> numberOf) {
        return names.stream()
                .map(numberOf)
                .flatMapToLong(OptionalLong::stream)
                .sorted()
                .boxed()
                .toList();
    }

    private static OptionalLong number(Pattern pattern, String name) {
        Matcher matcher = pattern.matcher(name);
        return matcher.matches() ? OptionalLong.of(Long.parseLong(matcher.group(1))) : OptionalLong.empty();
    }
}
