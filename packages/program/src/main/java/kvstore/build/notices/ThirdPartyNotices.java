package kvstore.build.notices;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.build.notices.Catalog.Project;

/**
 * Writes {@code THIRD-PARTY-NOTICES.txt} and {@code libraries.txt}. The output depends only on the libraries and the
 * catalog, so builds are reproducible. The build fails if a library's license or required copyright notice is unknown.
 *
 * <p>Each line of {@code libraries.txt} is {@code group:artifact:version}, the SPDX license identifier and, for a
 * shaded library, the artifact that contains it, separated by spaces.
 */
public final class ThirdPartyNotices {
    private static final String RULE = "\n" + "=".repeat(78) + "\n";
    private static final String HEADING = """
            Third-party notices

            kv.jar contains the following libraries, most of them relocated to the package
            "kvjar". Their license and notice texts follow the list, each text only once.
            These texts apply to the libraries, not to kvstore itself.
            """;

    private final Path catalogDirectory;
    private final Catalog catalog;
    private final List<Library> libraries;

    /** The distinct texts, in the order of their first use. */
    private final List<String> texts = new ArrayList<>();

    private ThirdPartyNotices(Path dependencyList, Path catalogDirectory) throws IOException {
        this.catalogDirectory = catalogDirectory;
        this.catalog = Catalog.read(catalogDirectory);
        this.libraries = Libraries.read(dependencyList, catalog);
    }

    /**
     * Takes three arguments: the output of {@code dependency:list}, the directory of the catalog, and the output
     * directory.
     */
    public static void main(String[] args) throws IOException {
        ThirdPartyNotices notices = new ThirdPartyNotices(Path.of(args[0]), Path.of(args[1]));
        Files.writeString(Path.of(args[2], "libraries.txt"), notices.libraryList());
        Files.writeString(Path.of(args[2], "THIRD-PARTY-NOTICES.txt"), notices.document());
    }

    private String libraryList() {
        return libraries.stream()
                .map(library ->
                        library.coordinates() + " " + catalog.projectOf(library).license()
                                + library.shadedInto().map(host -> " " + host).orElse("") + "\n")
                .collect(Collectors.joining());
    }

    private String document() throws IOException {
        StringBuilder document = new StringBuilder(HEADING).append(RULE);
        for (Project project : catalog.projects()) {
            List<Library> artifacts = libraries.stream()
                    .filter(library -> library.group().equals(project.group()))
                    .toList();
            if (!artifacts.isEmpty()) {
                document.append(section(project, artifacts));
            }
        }
        for (int index = 0; index < texts.size(); index++) {
            document.append(RULE + "Text " + (index + 1) + RULE + "\n" + texts.get(index) + "\n");
        }
        return document.toString();
    }

    private String section(Project project, List<Library> artifacts) throws IOException {
        StringBuilder section = new StringBuilder("\n" + project.name() + "\n");
        if (project.copyright() != null) {
            section.append("  " + project.copyright() + "\n");
        }
        Stream<String> notices = artifacts.stream().flatMap(library -> library.notices().stream());
        String numbers = Stream.concat(licenses(project, artifacts).stream(), notices)
                .map(text -> Integer.toString(numberOf(text)))
                .distinct()
                .collect(Collectors.joining(", "));
        section.append("  License: " + project.license() + "; see text " + numbers + "\n");
        for (Library library : artifacts) {
            section.append("  - " + library.coordinates()
                    + library.shadedInto().map(host -> ", in " + host).orElse("") + "\n");
        }
        return section.toString();
    }

    /**
     * Returns the license files of the project's jars or, if there are none, the standard text with the project's
     * copyright notice.
     */
    private List<String> licenses(Project project, List<Library> artifacts) throws IOException {
        List<String> bundled = artifacts.stream()
                .flatMap(library -> library.licenses().stream())
                .toList();
        if (!bundled.isEmpty() && project.equals(catalog.projectOf(artifacts.get(0)))) {
            return bundled;
        }
        String standard = Files.readString(catalogDirectory.resolve(project.license() + ".txt"));
        if (!project.requiresCopyrightNotice()) {
            return List.of(standard);
        }
        if (project.copyright() == null) {
            throw Catalog.incomplete(
                    "the jars of " + project.name() + " contain no license file; add its \"copyright\"");
        }
        return List.of(project.copyright() + "\n\n" + standard);
    }

    private int numberOf(String text) {
        String normalized =
                text.replace("\r\n", "\n").replaceFirst("\\A\\s*\n", "").stripTrailing();
        if (!texts.contains(normalized)) {
            texts.add(normalized);
        }
        return texts.indexOf(normalized) + 1;
    }
}
