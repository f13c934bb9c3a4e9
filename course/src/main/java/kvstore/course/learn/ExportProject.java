package kvstore.course.learn;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kvstore.base.Html;

/** The POM and the README of an export. In their templates, {@code {{name}}} is a variable. */
final class ExportProject {
    /** Matches the jars that the POM can provide, by the start of their names. */
    static final Pattern LIBRARY =
            Pattern.compile("jspecify|slf4j-api|gson|grpc-|protobuf-java|guava|junit-|opentest4j|apiguardian|assertj");

    static final String PROTO = "src/main/proto/kvstore/v1/store.proto";

    private static final Pattern VARIABLE = Pattern.compile("\\{\\{([\\w.-]+)}}");

    /** Lines that are needed only if a source mentions the named package. */
    private static final Pattern CONDITIONAL = Pattern.compile("(?s)\\{\\{if (\\S+)}}\n(.*?)\\{\\{end}}\n");

    private ExportProject() {}

    /**
     * Returns the POM, with the versions of the repository's.
     *
     * @param code the text of all sources
     * @param blocked the test classes that need an unfinished exercise
     */
    static String pom(Path root, String code, Class<?> main, Set<String> blocked) throws IOException {
        Map<String, String> values = new HashMap<>();
        String parent = (Files.readString(root.resolve("pom.xml")) + Files.readString(root.resolve("versions.xml")))
                .replaceAll("(?s)<!--.*?-->", "");
        for (String version :
                List.of("<([\\w-]+\\.version)>([^<]+)", "<artifactId>([\\w-]+)</artifactId>\\s*<version>([^<]+)")) {
            Pattern.compile(version)
                    .matcher(parent)
                    .results()
                    .forEach(found -> values.putIfAbsent(found.group(1), found.group(2)));
        }
        values.put("main", main.getName());
        values.put(
                "excludes",
                blocked.stream()
                        .map(test -> "\n            <exclude>" + Html.escape(test) + "</exclude>")
                        .collect(Collectors.joining()));
        String template = CONDITIONAL
                .matcher(WeekFile.text("export/pom.template"))
                .replaceAll(found -> code.contains(found.group(1)) ? "$2" : "");
        return fill(template, values);
    }

    /** Returns the README, which explains the program {@code main}, and has {@code engine} as the section on storage. */
    static String readme(
            List<ExportedWeek> weeks,
            List<OwnDesign> designs,
            ExportSources sources,
            Class<?> main,
            String engine,
            boolean hasStubs)
            throws IOException {
        StringBuilder authors = new StringBuilder();
        for (ExportedWeek week : weeks) {
            week.states().forEach((task, state) -> {
                String author = switch (state) {
                    case OWN -> "**me**";
                    case REFERENCE -> "the course";
                    case STUB -> "not written yet";
                };
                String files = week.exercises().files(task).stream()
                        .map(file -> link(sources.pathOf(file)))
                        .collect(Collectors.joining(", "));
                authors.append("| `" + week.week() + "/" + task.name() + "` | " + task.title() + " | " + author + " | "
                        + files + " |\n");
            });
        }
        for (OwnDesign design : designs) {
            authors.append("| `" + design.week() + "/" + design.task().name() + "` | "
                    + design.task().title() + " | **me** | " + linkToPackage(design) + " |\n");
        }
        authors.append(list("I added these files:", sources.added()))
                .append(list("I also changed these given files:", sources.edited()));
        if (hasStubs) {
            authors.append(
                    "\nThe tests that need an unwritten exercise are excluded in `pom.xml`. Delete their lines there to run them.\n");
        }
        return fill(
                WeekFile.text("export/README.template"),
                Map.of("authors", authors.toString(), "design", engine, "usage", usage(main)));
    }

    /** Returns the section on storage for an engine whose design only the student knows. */
    static String describe(OwnDesign engine) {
        return "The storage engine is my own design, in " + linkToPackage(engine) + ".\n";
    }

    private static String linkToPackage(OwnDesign design) {
        String name = design.provider().substring(0, design.provider().lastIndexOf('.'));
        return "[" + name + "](" + ExportSources.MAIN + name.replace('.', '/') + ")";
    }

    private static String usage(Class<?> main) throws IOException {
        return fill(
                WeekFile.text("export/" + main.getSimpleName() + ".template"),
                Map.of("operations", WeekFile.text("export/operations.template")));
    }

    private static String list(String heading, List<String> files) {
        return files.isEmpty()
                ? ""
                : "\n" + heading + "\n\n"
                        + files.stream().map(file -> "- " + link(file) + "\n").collect(Collectors.joining());
    }

    private static String link(String file) {
        return "[" + file.substring(file.lastIndexOf('/') + 1) + "](" + file + ")";
    }

    private static String fill(String template, Map<String, String> values) {
        return VARIABLE.matcher(template)
                .replaceAll(found ->
                        Matcher.quoteReplacement(Objects.requireNonNull(values.get(found.group(1)), found.group())));
    }
}
