package kvstore.course.learn;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The Java files that an update has renamed or moved to another package.
 *
 * @param oldNames by the new name
 */
record RenamedFiles(Map<String, String> oldNames) {
    private static final Pattern PACKAGE = Pattern.compile("(?m)^package [\\w.]+;");

    /**
     * Pairs each removed file with the only added file that has its class name or all of its exercises' methods.
     *
     * @param removed the bases of the files that are no longer given, by name
     * @param added the given files that the copy did not have at first, by name
     */
    static RenamedFiles find(Week week, Map<String, String> removed, Map<String, String> added) throws IOException {
        Map<String, String> oldNames = new TreeMap<>();
        for (Map.Entry<String, String> old : removed.entrySet()) {
            if (!old.getKey().matches(".*/\\w+\\.java")) {
                continue;
            }
            List<Part> parts = Part.in(week, old.getValue());
            List<String> candidates = new ArrayList<>();
            for (Map.Entry<String, String> file : added.entrySet()) {
                if (parts.isEmpty()
                        ? classOf(file.getKey()).equals(classOf(old.getKey()))
                        : Part.pair(parts, Part.in(week, file.getValue())).size() == parts.size()) {
                    candidates.add(file.getKey());
                }
            }
            if (candidates.size() == 1) {
                oldNames.putIfAbsent(candidates.get(0), old.getKey());
            }
        }
        return new RenamedFiles(oldNames);
    }

    /** Gives the renamed classes their new names in a text, so that solutions that use them still compile. */
    String apply(String text) {
        String renamed = text;
        for (Map.Entry<String, String> file : oldNames.entrySet()) {
            renamed = renamed.replaceAll(
                    "\\b" + classOf(file.getValue()) + "\\b", Matcher.quoteReplacement(classOf(file.getKey())));
        }
        return renamed;
    }

    /**
     * Moves a version of a file from the package of its base to that of the newer text. The merge then sees no change of
     * that line, which would conflict with an edit next to it.
     */
    static String inPackageOf(String newer, String base, String text) {
        Matcher from = PACKAGE.matcher(base);
        Matcher to = PACKAGE.matcher(newer);
        return from.find() && to.find() ? text.replace(from.group(), to.group()) : text;
    }

    private static String classOf(String name) {
        return name.substring(name.lastIndexOf('/') + 1).replace(".java", "");
    }
}
