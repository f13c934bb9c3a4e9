package kvstore.docs;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The tests marked {@code @LongTest} or {@code @GateTest}. They are found in the sources, because
 * Maven's reports omit tags.
 *
 * @param names qualified class names, and names of the form {@code Class#method}
 */
record LongTests(Set<String> names) {
    private static final Pattern ON_CLASS = Pattern.compile("(?m)^@(?:Long|Gate)Test\\b");
    private static final Pattern ON_METHOD = Pattern.compile("(?ms)^ +@(?:Long|Gate)Test\\b.*?^ +void (\\w+)\\(");

    static LongTests in(List<Path> modules) throws IOException {
        Set<String> names = new HashSet<>();
        for (Path module : modules) {
            Path sources = module.resolve("src/test/java");
            try (Stream<Path> files = Files.walk(sources)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    String className = sources.relativize(file)
                            .toString()
                            .replaceFirst("\\.java$", "")
                            .replace(File.separatorChar, '.');
                    String source = Files.readString(file);
                    if (ON_CLASS.matcher(source).find()) {
                        names.add(className);
                    }
                    ON_METHOD.matcher(source).results().forEach(found -> names.add(className + "#" + found.group(1)));
                }
            }
        }
        return new LongTests(names);
    }

    boolean contains(TestReports.Run run) {
        String className = run.className().replaceAll("\\$.*", "");
        return names.contains(className)
                || names.contains(className + "#" + run.method().replaceAll("\\W.*", ""));
    }
}
