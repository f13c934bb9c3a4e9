package kvstore.suite;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import kvstore.repeat.Project;

/** The rules of {@code .ci/suites}, which assign tests to the CI gate and to the parts of the full suite. */
public record Suites(List<Rule> rules) {
    private static final String FILE = ".ci/suites";
    private static final String GATE = "gate";
    private static final String MAY_SKIP = "may-skip";
    private static final List<String> PARTS = List.of("engine", "cluster", "course", "interop");

    /** One name of a line, with the line's first word. */
    public record Rule(String kind, TestId tests) {}

    /** Returns the suite that this build runs: the gate, a part, or none. */
    public static Optional<String> selected() {
        return Optional.ofNullable(System.getProperty("kvstore.suite"));
    }

    public static Suites read() {
        try {
            return parse(Files.readString(Project.root().resolve(FILE)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Suites parse(String text) {
        List<Rule> rules = new ArrayList<>();
        for (String line : text.lines()
                .filter(each -> !each.isBlank() && !each.startsWith("#"))
                .toList()) {
            List<String> words = List.of(line.strip().split(" +", -1));
            String kind = words.get(0);
            if (words.size() < 2
                    || !(PARTS.contains(kind) || List.of(GATE, MAY_SKIP).contains(kind))) {
                throw new IllegalArgumentException(
                        "a line of " + FILE + " must begin with a kind and a module: " + line);
            }
            if (words.size() == 2) {
                rules.add(new Rule(kind, new TestId(words.get(1), "kvstore")));
            }
            for (String name : words.subList(2, words.size())) {
                rules.add(new Rule(kind, new TestId(words.get(1), "kvstore." + name)));
            }
        }
        return new Suites(rules);
    }

    /**
     * Returns the part of the full suite that runs a test.
     *
     * @throws IllegalArgumentException if there is none, so that no test is silently dropped
     */
    public String partOf(TestId test) {
        return rules.stream()
                .filter(rule -> PARTS.contains(rule.kind()) && rule.tests().contains(test))
                .max(Comparator.comparingInt(rule -> rule.tests().name().length()))
                .orElseThrow(() -> new IllegalArgumentException(
                        test.name() + " belongs to no part; add the module " + test.module() + " to " + FILE))
                .kind();
    }

    boolean runs(String suite, TestId test, boolean isLong) {
        if (suite.equals(GATE)) {
            return !isLong || lists(GATE, test);
        }
        if (!PARTS.contains(suite)) {
            throw new IllegalArgumentException("there is no suite '" + suite + "'; use gate or one of " + PARTS);
        }
        return partOf(test).equals(suite);
    }

    boolean maySkip(TestId test) {
        return lists(MAY_SKIP, test);
    }

    private boolean lists(String kind, TestId test) {
        return rules.stream()
                .anyMatch(rule -> rule.kind().equals(kind) && rule.tests().contains(test));
    }
}
