package kvstore.sharded;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import kvstore.hashing.Method;
import kvstore.sharded.ListRecord.Step;
import org.jspecify.annotations.Nullable;

/**
 * The text format of a {@link ListRecord}, with one field per line.
 *
 * <pre>
 * kvstore shards format 1
 * store 5f3a21c09d1e77aa
 * version 3
 * step copying 1
 * list rendezvous
 * server 127.0.0.1:7401 127.0.0.1:7401
 * other rendezvous
 * server 127.0.0.1:7401 127.0.0.1:7401
 * server 127.0.0.1:7402 127.0.0.1:7402
 * </pre>
 */
final class ListText {
    private static final String FIRST_LINE = "kvstore shards format 1";

    private ListText() {}

    static String of(ListRecord record) {
        StringBuilder text = new StringBuilder(FIRST_LINE).append('\n');
        line(text, "store", record.store());
        line(text, "version", record.version());
        line(text, "step", record.round() == 0 ? word(record.step()) : word(record.step()) + " " + record.round());
        list(text, "list", record.list());
        record.otherIfAny().ifPresent(other -> list(text, "other", other));
        return text.toString();
    }

    private static void list(StringBuilder text, String name, ServerList list) {
        line(text, name, word(list.method()));
        list.servers().forEach(server -> line(text, "server", server.name() + " " + server.address()));
    }

    private static void line(StringBuilder text, String name, Object value) {
        text.append(name).append(' ').append(value).append('\n');
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    static ListRecord parse(String text) throws IOException {
        List<String> lines = text.lines().toList();
        if (lines.isEmpty() || !lines.get(0).equals(FIRST_LINE)) {
            throw new IOException(
                    "a server has a list of servers in a form that this version does not know; use a newer"
                            + " one: found=" + text.lines().findFirst().orElse("nothing"));
        }
        try {
            return parse(lines.subList(1, lines.size()));
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new IOException("a server has a list of servers that cannot be read: " + e.getMessage(), e);
        }
    }

    private static ListRecord parse(List<String> lines) {
        Map<String, String[]> facts = new LinkedHashMap<>();
        Map<String, List<Server>> servers = new LinkedHashMap<>();
        String list = "";
        for (String line : lines) {
            String[] words = line.split(" ", -1);
            if (words[0].equals("server")) {
                servers.computeIfAbsent(list, name -> new ArrayList<>()).add(new Server(words[1], words[2]));
            } else {
                list = words[0];
                facts.put(words[0], words);
            }
        }
        String[] step = fact(facts, "step");
        return new ListRecord(
                fact(facts, "store")[1],
                Long.parseLong(fact(facts, "version")[1]),
                Step.valueOf(step[1].toUpperCase(Locale.ROOT)),
                step.length > 2 ? Integer.parseInt(step[2]) : 0,
                list(fact(facts, "list"), servers),
                facts.containsKey("other") ? list(fact(facts, "other"), servers) : null);
    }

    private static ServerList list(String[] fact, Map<String, List<Server>> servers) {
        return new ServerList(
                Method.valueOf(fact[1].toUpperCase(Locale.ROOT)), servers.getOrDefault(fact[0], List.of()));
    }

    private static String[] fact(Map<String, String[]> facts, String name) {
        String @Nullable [] words = facts.get(name);
        if (words == null || words.length < 2) {
            throw new IllegalArgumentException("a line is missing: line=" + name + ", found=" + Arrays.toString(words));
        }
        return words;
    }
}
