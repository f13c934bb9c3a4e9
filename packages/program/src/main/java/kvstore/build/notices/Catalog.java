package kvstore.build.notices;

import com.google.gson.Gson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The contents of {@code catalog.json}: the facts about libraries that cannot be read from their jars.
 *
 * @param projects the first project of a Maven group is the library itself; further ones are native code that it
 *     bundles
 * @param shaded for each artifact that has other artifacts shaded into it, those that remain after the shade plugin's
 *     filters
 */
record Catalog(List<Project> projects, Map<String, List<String>> shaded) {
    static final String FILE = "catalog.json";

    /**
     * An upstream project.
     *
     * @param license an SPDX identifier; a file of that name beside the catalog contains the standard text
     * @param copyright needed if the license requires the notice and the project's jars contain no license file
     */
    record Project(
            String name,
            String group,
            String license,
            @Nullable String copyright) {
        boolean requiresCopyrightNotice() {
            return !license.equals("Apache-2.0") && !license.equals("MIT-0");
        }
    }

    static Catalog read(Path directory) throws IOException {
        return new Gson().fromJson(Files.readString(directory.resolve(FILE)), Catalog.class);
    }

    /** @throws IllegalStateException if the library is not in the catalog */
    Project projectOf(Library library) {
        return projects.stream()
                .filter(project -> project.group().equals(library.group()))
                .findFirst()
                .orElseThrow(() -> incomplete("the license of " + library.name() + " is unknown; add its project"));
    }

    /** Returns an exception that fails the build and names the file to edit. */
    static IllegalStateException incomplete(String problem) {
        return new IllegalStateException("packages/program/src/main/shade/licenses/" + FILE + ": " + problem);
    }
}
