package kvstore.lab.bugs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BugsPageTest {
    private static final Pattern ROW = Pattern.compile("(?m)^\\| ([^|]+) \\| (`[^|]+`) \\|$");

    @Test
    void pageListsEachBugUnderItsEnginesOrModuleAndNoOther() throws IOException {
        String page = SourceTree.find().read("docs/labs/bugs.md").orElseThrow();

        List<String> listed = ROW.matcher(page)
                .results()
                .flatMap(row -> Stream.of(row.group(2).split(", ", -1)).map(name -> name + " in " + row.group(1)))
                .toList();

        assertThat(listed)
                .containsExactlyInAnyOrderElementsOf(
                        Bug.all().stream().map(BugsPageTest::entry).toList());
        assertThat(page).contains(Bug.all().size() + " bugs");
    }

    private static String entry(Bug bug) {
        return "`" + bug.name() + "` in " + String.join(", ", bug.places());
    }
}
