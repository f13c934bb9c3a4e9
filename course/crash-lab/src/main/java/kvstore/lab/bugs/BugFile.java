package kvstore.lab.bugs;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kvstore.lab.Promise;
import kvstore.lab.experiments.SmallExperiment;

/**
 * Parser for bug files: header lines, then the source changes. The {@code seen as} header ({@link Symptoms}) is
 * optional.
 *
 * <pre>
 * what: A flush leaves out deletions.
 * cost: A deleted key comes back once its deletion is flushed.
 * promise: P13
 * engines: lsm
 * experiment: model
 * seen as: P2
 * --- store/lsm/src/main/java/kvstore/lsm/MemtableWriter.java
 * the text to replace
 * +++
 * the replacement
 * </pre>
 *
 * For a bug outside the engines, {@code test: kvstore.net.resp.CommandReaderTest#aCommandIsItsWords} replaces the
 * {@code engines} and {@code experiment} headers, and {@code seen as} gives text expected in that test's failure.
 * {@code test in} names the test's module if it is not the module of the bug.
 */
final class BugFile {
    private static final String FROM = "--- ";
    private static final String TO = "+++";

    private static final String TEST = "test";
    private static final String TEST_IN = "test in";
    private static final String SEEN_AS = "seen as";

    private BugFile() {}

    static Bug parse(String name, String text) {
        List<String> lines = text.lines().toList();
        Map<String, String> header = header(name, lines);
        String what = field(name, header, "what");
        String cost = field(name, header, "cost");
        Promise promise = Promise.valueOf(field(name, header, "promise"));
        List<SourceChange> changes = changes(name, lines.subList(header.size(), lines.size()));
        return header.containsKey(TEST)
                ? new TestedBug(
                        name,
                        what,
                        cost,
                        promise,
                        field(name, header, TEST),
                        header.getOrDefault(TEST_IN, TestedBug.moduleOf(changes)),
                        field(name, header, SEEN_AS),
                        changes)
                : new PlantedBug(
                        name,
                        what,
                        cost,
                        promise,
                        Symptoms.parse(promise, header.getOrDefault(SEEN_AS, "")),
                        List.of(field(name, header, "engines").split(", ", -1)),
                        SmallExperiment.named(field(name, header, "experiment")),
                        changes);
    }

    static Map<String, String> header(String name, List<String> lines) {
        Map<String, String> header = new HashMap<>();
        for (String line : lines.subList(0, next(lines, 0, FROM))) {
            int colon = line.indexOf(": ");
            if (colon < 0) {
                throw new IllegalArgumentException("no header of a bug: bug=" + name + ", line=" + line);
            }
            header.put(line.substring(0, colon), line.substring(colon + 2));
        }
        return header;
    }

    static List<SourceChange> changes(String name, List<String> lines) {
        List<SourceChange> changes = new ArrayList<>();
        for (int at = 0; at < lines.size(); ) {
            String file = lines.get(at).substring(FROM.length());
            int to = next(lines, at + 1, TO);
            int end = next(lines, to + 1, FROM);
            if (to == lines.size()) {
                throw new IllegalArgumentException("a change of a bug has no " + TO + ": bug=" + name);
            }
            changes.add(new SourceChange(
                    file, String.join("\n", lines.subList(at + 1, to)), String.join("\n", lines.subList(to + 1, end))));
            at = end;
        }
        if (changes.isEmpty()) {
            throw new IllegalArgumentException("a bug changes nothing: bug=" + name);
        }
        return changes;
    }

    private static int next(List<String> lines, int from, String marker) {
        int at = from;
        while (at < lines.size() && !lines.get(at).startsWith(marker)) {
            at++;
        }
        return at;
    }

    static String field(String name, Map<String, String> header, String key) {
        String value = header.get(key);
        if (value == null) {
            throw new IllegalArgumentException("a bug lacks a header: bug=" + name + ", header=" + key);
        }
        return value;
    }
}
