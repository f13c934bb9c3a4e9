package kvstore.docs;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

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

    @Override
    public String toString() {
        return className + method.map(name -> "#" + name).orElse("");
    }
}
