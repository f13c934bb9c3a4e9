package kvstore.course.standalone;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.ServiceLoader;
import kvstore.Durability;
import kvstore.codec.Printable;
import kvstore.directory.DataDirectory;
import kvstore.simple.Bytes;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import kvstore.simple.adapter.ManagedStore;
import kvstore.simple.adapter.StoreFactory;
import kvstore.watch.StorePicture;

/** A shell on the store whose {@link StoreFactory} is registered in {@code META-INF/services}. */
public final class StartShell {
    private static final String HELP = "Commands: PUT key value, GET key, DELETE key, SCAN, FLUSH, STATS, QUIT";
    private static final long MEMTABLE_BYTES = 64 << 20;
    private static final int MAX_KEY_BYTES = 64 << 10;
    private static final int MAX_VALUE_BYTES = 64 << 20;

    private StartShell() {}

    public static void main(String[] args) {
        String directory = args.length > 0 ? args[0] : "data";
        String limit = args.length > 1 ? args[1] : Long.toString(MEMTABLE_BYTES);
        if (args.length > 2 || !directory.matches("[^-].*") || !limit.matches("[1-9][0-9]{0,8}")) {
            System.err.println("usage: java -jar target/store.jar [DIRECTORY [MEMTABLE_BYTES, 1 to 999999999]]");
            System.exit(2);
        }
        boolean succeeded;
        try (ManagedStore store = ManagedStore.open(
                engineOf(Path.of(directory)),
                Path.of(directory),
                new PlainDisk(),
                Long.parseLong(limit),
                Durability.SYNC)) {
            succeeded = run(store, System.in, System.out);
        } catch (IOException | IllegalArgumentException | UnsupportedOperationException e) {
            System.err.println("store: " + reason(e));
            succeeded = false;
        }
        System.exit(succeeded ? 0 : 1);
    }

    /** Returns the registered engine that has created a store, or else the first. */
    private static StoreFactory engineOf(Path directory) throws IOException {
        ServiceLoader<StoreFactory> engines = ServiceLoader.load(StoreFactory.class);
        String owner = DataDirectory.engineOf(directory, new PlainDisk()).orElse("");
        for (StoreFactory engine : engines) {
            if (engine.name().equals(owner)) {
                return engine;
            }
        }
        return engines.iterator().next();
    }

    /** Returns whether all commands succeeded. Continues after a failed write, because reads still work. */
    static boolean run(ManagedStore store, InputStream input, PrintStream out) throws IOException {
        // This encoding maps each byte to one character, so keys and values keep the bytes that were typed.
        BufferedReader in = new BufferedReader(new InputStreamReader(input, ISO_8859_1));
        boolean succeeded = true;
        out.println(HELP);
        String line;
        while ((line = in.readLine()) != null && !line.strip().equalsIgnoreCase("QUIT")) {
            try {
                execute(words(line), store, out);
            } catch (IOException | IllegalArgumentException e) {
                out.println("Error: " + reason(e));
                succeeded = false;
            }
        }
        return succeeded;
    }

    /** Splits a command. Spaces after a complete command are ignored, except in the value of a put. */
    private static String[] words(String line) {
        String command = line.stripLeading();
        return command.split(" +", command.matches("(?i)((GET|DELETE) +[^ ]+|SCAN|FLUSH|STATS) +") ? 0 : 3);
    }

    private static void execute(String[] words, ManagedStore store, PrintStream out) throws IOException {
        switch (words[0].toUpperCase(Locale.ROOT) + "/" + (words.length - 1)) {
            case "PUT/2" -> {
                store.put(key(words[1]), bytes("value", words[2], 0, MAX_VALUE_BYTES));
                out.println("OK");
            }
            case "GET/1" -> {
                byte[] value = store.get(key(words[1]));
                out.println(value == null ? "(not found)" : Printable.of(value));
            }
            case "DELETE/1" -> {
                store.delete(key(words[1]));
                out.println("OK");
            }
            case "SCAN/0" -> {
                EntryIterator entries = store.scan(Bytes.EMPTY);
                for (KeyValue entry = entries.next(); entry != null; entry = entries.next()) {
                    out.println(Printable.of(entry.key()) + " " + Printable.of(requireNonNull(entry.value())));
                }
            }
            case "FLUSH/0" -> {
                store.flush();
                out.println("OK");
            }
            case "STATS/0" -> {
                StorePicture picture = store.picture();
                boolean known = !picture.memtables().isEmpty(); // an own design need not describe itself
                out.println("memtable_size: "
                        + (known ? picture.memtables().getFirst().bytes() : "-"));
                out.println("num_sstables: " + (known ? picture.tables().size() : "-"));
                out.println("log_size: " + (known ? picture.log().bytes() : "-"));
            }
            default -> out.println(HELP);
        }
    }

    private static byte[] key(String word) {
        return bytes("key", word, 1, MAX_KEY_BYTES);
    }

    private static byte[] bytes(String kind, String word, int min, int max) {
        if (word.length() < min || word.length() > max) {
            throw new IllegalArgumentException("a " + kind + " has " + min + " to " + max + " bytes");
        }
        return word.getBytes(ISO_8859_1);
    }

    /** The message of a {@link FileSystemException} may be only a path. */
    private static String reason(Exception e) {
        return e instanceof FileSystemException || e.getMessage() == null ? e.toString() : e.getMessage();
    }
}
