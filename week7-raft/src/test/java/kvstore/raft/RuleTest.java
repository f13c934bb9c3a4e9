package kvstore.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that each rule is implemented in one place and has a test named after it. */
class RuleTest {
    private static final Path CODE = Path.of("src/main/java/kvstore/raft");
    private static final Path TESTS = Path.of("src/test/java/kvstore/raft");

    @ParameterizedTest
    @EnumSource
    void eachRuleIsNamedInTheOneLineThatKeepsIt(Rule rule) throws IOException {
        Pattern reference = Pattern.compile("\\bRule\\." + rule.name() + "\\b");

        assertThat(lines(CODE, Integer.MAX_VALUE))
                .filteredOn(line -> line.contains(rule.name()))
                .filteredOn(reference.asPredicate())
                .hasSize(1);
    }

    @ParameterizedTest
    @EnumSource
    void eachRuleIsInTheNameOfATest(Rule rule) throws IOException {
        assertThat(lines(TESTS, Integer.MAX_VALUE))
                .anyMatch(line -> line.contains("@DisplayName(\"rule " + rule.number() + ": "));
    }

    @Test
    void nodeIsShortEnoughToBeReadInAnEvening() throws IOException {
        assertThat(lines(CODE, 1))
                .filteredOn(line -> !line.contains("// exercise "))
                .hasSizeLessThanOrEqualTo(1300);
    }

    private static List<String> lines(Path directory, int depth) throws IOException {
        try (Stream<Path> files = Files.walk(directory, depth)) {
            List<Path> sources = files.filter(file -> file.toString().endsWith(".java"))
                    .sorted()
                    .toList();
            List<String> lines = new ArrayList<>();
            for (Path source : sources) {
                lines.addAll(Files.readAllLines(source));
            }
            return lines;
        }
    }
}
