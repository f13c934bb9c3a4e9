package kvstore.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import kvstore.suite.TestId;

/**
 * A test that a page names, such as {@code `LogWriterTest#operationsGetConsecutiveSequenceNumbers`}.
 *
 * @param className without its package
 * @param method empty if the whole class is meant
 */
record NamedTest(String className, Optional<String> method) {
    private static final Pattern NAME = Pattern.compile("`([A-Z][A-Za-z0-9]*(?:Test|IT))(?:#([A-Za-z0-9]+))?`");

    /** Returns the distinct tests named in the lines. */
    static Set<NamedTest> in(List<String> lines) {
        Set<NamedTest> found = new LinkedHashSet<>();
        for (String line : lines) {
            NAME.matcher(line)
                    .results()
                    .forEach(match -> found.add(new NamedTest(match.group(1), Optional.ofNullable(match.group(2)))));
        }
        return found;
    }

    /** Returns the tests for a week's exercises, which its tasks file lists on indented lines. */
    static Set<NamedTest> ofTasks(Path file) throws IOException {
        Set<NamedTest> found = new LinkedHashSet<>();
        for (String line : Files.readAllLines(file)) {
            if (line.startsWith("  ")) {
                found.addAll(in(List.of("`" + line.substring(line.lastIndexOf('.') + 1) + "`")));
            }
        }
        return found;
    }

    /** Returns the classes that this name may mean. If several share the name, the method tells them apart. */
    List<TestId> classesIn(Map<TestId, Path> sources) throws IOException {
        List<TestId> named = new ArrayList<>();
        List<TestId> declaring = new ArrayList<>();
        for (Map.Entry<TestId, Path> source : sources.entrySet()) {
            if (source.getKey().name().endsWith("." + className)) {
                named.add(source.getKey());
                if (method.isPresent() && Files.readString(source.getValue()).contains(" " + method.get() + "(")) {
                    declaring.add(source.getKey());
                }
            }
        }
        return declaring.isEmpty() ? named : declaring;
    }

    @Override
    public String toString() {
        return className + method.map(name -> "#" + name).orElse("");
    }
}
