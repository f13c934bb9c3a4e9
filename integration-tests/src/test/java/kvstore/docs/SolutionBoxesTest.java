package kvstore.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Checks that a box titled "Our solution" passes when pasted in: its code blocks must be exactly the marked regions of
 * one exercise. A box that shows less needs another title, such as "Part of our solution".
 */
class SolutionBoxesTest {
    private static final Pattern BOX = Pattern.compile("(?s)<summary>Our solution</summary>(.*?)</details>");
    private static final Pattern CODE = Pattern.compile("(?s)```java\n(.*?)```");
    private static final Pattern REGION =
            Pattern.compile("(?ms)^ *// exercise (week[0-9]+/\\S+)\n(.*?)// exercise ends");

    @Test
    void solutionBoxShowsEveryLineOfOneExercise() throws IOException {
        List<List<String>> solutions = solutions();
        List<String> incomplete = new ArrayList<>();
        for (Chapter chapter : Chapter.all()) {
            String text = Files.readString(chapter.page().file());
            BOX.matcher(text).results().forEach(box -> {
                List<String> shown = CODE.matcher(box.group(1))
                        .results()
                        .map(code -> withoutWhiteSpace(code.group(1)))
                        .sorted()
                        .toList();
                if (!solutions.contains(shown)) {
                    incomplete.add(chapter + ":"
                            + text.substring(0, box.start()).lines().count());
                }
            });
        }

        assertThat(incomplete)
                .as("boxes that differ from 'kv learn solution'; complete them, or title them \"Part of our solution\"")
                .isEmpty();
    }

    /** Returns the sorted regions of each exercise. */
    private static List<List<String>> solutions() throws IOException {
        Map<String, List<String>> regions = new HashMap<>();
        for (List<Path> files : Documentation.sources().values()) {
            for (Path file : files) {
                if (file.toString().contains("/src/main/")) {
                    REGION.matcher(Files.readString(file))
                            .results()
                            .forEach(region -> regions.computeIfAbsent(region.group(1), name -> new ArrayList<>())
                                    .add(withoutWhiteSpace(region.group(2))));
                }
            }
        }
        return regions.values().stream()
                .map(parts -> parts.stream().sorted().toList())
                .toList();
    }

    private static String withoutWhiteSpace(String code) {
        return code.replaceAll("\\s", "");
    }
}
