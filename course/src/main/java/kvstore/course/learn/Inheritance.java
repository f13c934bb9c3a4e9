package kvstore.course.learn;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The files that a copy of week 8 takes from the student's week 7: its sources, resources and own tests. */
final class Inheritance {
    /** Lists the files that have ever differed from ours in the student's week 7. */
    static final String FILE = ".inherited";

    /** Excludes the temporary files of editors. */
    private static final Pattern INHERITED =
            Pattern.compile("src/.*/[^./][^/]*\\.java|src/\\w+/resources/(.*/)?[^./][^/]*(?<!~)");

    private Inheritance() {}

    /** Returns the files that a copy has taken from the student's week 7. */
    static List<String> namesIn(WorkingCopy copy) throws IOException {
        return Baseline.decode(copy.files().read(FILE))
                .lines()
                .filter(name -> name.contains("/src/"))
                .toList();
    }

    /** Substitutes the files of week 7 in {@code given}, and records their names. */
    static void take(WorkingCopy week7, WorkingCopy copy, Map<String, String> given) throws IOException {
        List<String> names = new ArrayList<>();
        for (String name : week7.sources()) {
            String file = name.split("/", 2)[1];
            boolean isGivenTest =
                    file.startsWith("src/test/") && (given.containsKey(name) || file.endsWith("/FirstTest.java"));
            if (!isGivenTest && !Track.isOwn(name) && INHERITED.matcher(file).matches()) {
                String text = week7.files().unstamped(name);
                String ours = given.put(name, text);
                if (ours == null || !MergeBases.isSame(ours, text)) {
                    names.add(name);
                }
            }
        }
        copy.files().addLines(FILE, names);
    }

    /**
     * Substitutes the versions that were merged last. They stay while week 7 is missing or has a stub, because week 8's
     * code may depend on them.
     */
    static void keep(WorkingCopy copy, MergeBases bases, Map<String, String> given) throws IOException {
        for (String name : namesIn(copy)) {
            if (copy.files().exists(name)) {
                given.put(name, bases.of(name));
            } else if (given.containsKey(name)) {
                bases.latest(name).ifPresent(text -> given.put(name, text));
            }
        }
    }
}
