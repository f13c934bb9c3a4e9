package kvstore.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;

/** Prevents a new internal type from becoming API by being listed as kept for compatibility in docs/api.md. */
class SupportedTypesTest {
    private static final Pattern ROW = Pattern.compile("(?m)^\\| (`kvstore.*?) \\| (.+) \\|$");

    @Test
    void onlyReleasedTypesAreKeptForCompatibility() throws IOException {
        try (ZipFile baseline =
                new ZipFile(Documentation.root().resolve(".ci/released-api.jar").toFile())) {
            List<String> released = baseline.stream().map(ZipEntry::getName).toList();

            assertThat(keptForCompatibility())
                    .isNotEmpty()
                    .allMatch(path -> released.stream().anyMatch(file -> file.startsWith(path)), "in the released API");
        }
    }

    /** Returns the path of each listed class file, and the directory of each package that is listed as a whole. */
    private static List<String> keptForCompatibility() throws IOException {
        String page = Files.readString(Documentation.root().resolve("docs/api.md"));
        List<String> paths = new ArrayList<>();
        ROW.matcher(page.substring(page.indexOf("### Kept for compatibility")))
                .results()
                .forEach(row -> {
                    for (String packageName : names(row.group(1))) {
                        for (String type : names(row.group(2))) {
                            paths.add(
                                    packageName.replace('.', '/') + "/" + (type.equals("all") ? "" : type + ".class"));
                        }
                    }
                });
        return paths;
    }

    private static List<String> names(String cell) {
        return List.of(cell.replace("`", "").split(", ", -1));
    }
}
