package kvstore.course.standalone;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.Locale;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.codec.Printable;

/** A shell on the engine that {@code META-INF/services} registers. */
public final class StartShell {
    private static final String HELP = "Commands: PUT key value, GET key, DELETE key, SCAN, QUIT";

    private StartShell() {}

    public static void main(String[] args) throws InterruptedException {
        Invocation.run(args, 1, invocation -> {
            try (KeyValueStore store =
                    StorageEngine.all().get(0).open(invocation.directory(), StoreOptions.defaults())) {
                System.out.println(HELP);
                // This encoding maps each byte to one character, so keys and values keep the bytes that were typed.
                BufferedReader in = new BufferedReader(new InputStreamReader(System.in, ISO_8859_1));
                for (String line = in.readLine();
                        line != null && !line.strip().equalsIgnoreCase("QUIT");
                        line = in.readLine()) {
                    try {
                        execute(line.stripLeading().split(" +", 3), store);
                    } catch (IllegalArgumentException e) {
                        System.out.println("Error: " + e.getMessage());
                    }
                }
            }
        });
    }

    private static void execute(String[] words, KeyValueStore store) throws IOException {
        switch (words[0].toUpperCase(Locale.ROOT) + "/" + (words.length - 1)) {
            case "PUT/2" -> {
                store.put(words[1].getBytes(ISO_8859_1), words[2].getBytes(ISO_8859_1));
                System.out.println("OK");
            }
            case "GET/1" -> {
                byte[] value = store.get(words[1].getBytes(ISO_8859_1));
                System.out.println(value == null ? "(not found)" : Printable.of(value));
            }
            case "DELETE/1" -> {
                store.delete(words[1].getBytes(ISO_8859_1));
                System.out.println("OK");
            }
            case "SCAN/0" -> {
                try (Cursor cursor = store.scan(KeyRange.all())) {
                    while (cursor.next()) {
                        System.out.println(Printable.of(cursor.key()) + " " + Printable.of(cursor.value()));
                    }
                }
            }
            default -> System.out.println(HELP);
        }
    }
}
