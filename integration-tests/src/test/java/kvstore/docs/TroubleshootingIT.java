package kvstore.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;

/**
 * Cross-checks the troubleshooting pages and the sources: every CLI error is documented, and every quoted message
 * exists in the sources. Messages are compared in fragments, because they contain names and numbers.
 */
@LongTest
class TroubleshootingIT {
    private static final List<String> PAGES = List.of("docs/troubleshooting.md", "docs/messages.md");
    private static final List<String> MODULES = List.of(
            "common",
            "week1-wal",
            "week2-lsm",
            "week3-compaction",
            "week4-network",
            "week5-hashing",
            "week6-replication",
            "week7-raft",
            "week9-cluster",
            "week10-production",
            "week12-etcd",
            "cli",
            "course",
            "crash-lab",
            "benchmarks");

    private static final Pattern THROWN = Pattern.compile("throw new (?:IllegalArgumentException|IOException)\\(");
    private static final Pattern LITERAL = Pattern.compile("\"((?:[^\"\\\\]|\\\\.)*)\"");
    private static final Pattern CONCATENATION = Pattern.compile("\"\\s*\\+\\s*\"");
    private static final Pattern PLACEHOLDER = Pattern.compile("%[0-9,.$-]*[a-z]");
    private static final Pattern QUOTED = Pattern.compile("`([^`]+)`");
    private static final List<String> HEADS = List.of("| message |", "| expected |");

    @Test
    void everyErrorOfTheCommandLineIsOnAPage() throws IOException {
        String pages = String.join("\n", lines());

        Map<String, String> missing = new TreeMap<>();
        for (Path source : sourcesOf("cli", "course")) {
            String code = joined(Files.readString(source));
            Matcher thrown = THROWN.matcher(code);
            while (thrown.find()) {
                String longest = longestPiece(argumentsFrom(code, thrown.end()));
                boolean isForDevelopers = longest.endsWith("="); // API misuse, which users cannot trigger
                if (!isForDevelopers && !pages.contains(longest)) {
                    missing.put(longest, String.valueOf(source.getFileName()));
                }
            }
        }

        assertThat(missing)
                .as("errors, and where they are thrown, that none of %s has", PAGES)
                .isEmpty();
    }

    @Test
    void everyMessageOnAPageIsOneOfTheProgram() throws IOException {
        StringBuilder all =
                new StringBuilder(Files.readString(Documentation.root().resolve("kv")));
        for (Path source : sourcesOf(MODULES.toArray(String[]::new))) {
            all.append(joined(Files.readString(source)));
        }
        String program = withoutSpaces(all.toString().replace("\\\"", "\""));

        List<String> messages = messages();
        List<String> strangers = messages.stream()
                .filter(message -> !Stream.of(message.split("…", -1))
                        .map(TroubleshootingIT::withoutSpaces)
                        .allMatch(program::contains))
                .toList();

        assertThat(messages).hasSizeGreaterThan(80);
        assertThat(strangers).as("what %s quote and no source has", PAGES).isEmpty();
    }

    private static String withoutSpaces(String text) {
        return text.replaceAll("\\s", "");
    }

    private static List<String> lines() throws IOException {
        List<String> lines = new ArrayList<>();
        for (String page : PAGES) {
            lines.addAll(Files.readAllLines(Documentation.root().resolve(page)));
        }
        return lines;
    }

    /** The first column of the tables of messages. */
    private static List<String> messages() throws IOException {
        List<String> messages = new ArrayList<>();
        boolean inTable = false;
        for (String line : lines()) {
            if (HEADS.stream().anyMatch(line::startsWith)) {
                inTable = true;
            } else if (!line.startsWith("|")) {
                inTable = false;
            } else if (inTable) {
                String firstCell = line.split("(?<!\\\\)\\|", -1)[1];
                QUOTED.matcher(firstCell)
                        .results()
                        .forEach(quoted -> messages.add(quoted.group(1).replaceFirst("^kv: ", "")));
            }
        }
        return messages;
    }

    private static List<Path> sourcesOf(String... modules) throws IOException {
        List<Path> sources = new ArrayList<>();
        for (String module : modules) {
            Path root = Documentation.root().resolve(module).resolve("src/main/java");
            try (Stream<Path> files = Files.walk(root)) {
                files.filter(file -> file.toString().endsWith(".java")).sorted().forEach(sources::add);
            }
        }
        return sources;
    }

    /** Joins string literals that were split only by line wrapping. */
    private static String joined(String code) {
        return CONCATENATION.matcher(code).replaceAll("");
    }

    /** Returns the argument text of a call, starting after its opening parenthesis. */
    private static String argumentsFrom(String code, int begin) {
        int depth = 1;
        boolean quoted = false;
        int at = begin;
        while (depth > 0) {
            char character = code.charAt(at);
            if (character == '"' && code.charAt(at - 1) != '\\') {
                quoted = !quoted;
            } else if (!quoted && character == '(') {
                depth++;
            } else if (!quoted && character == ')') {
                depth--;
            }
            at++;
        }
        return code.substring(begin, at - 1);
    }

    private static String longestPiece(String arguments) {
        return LITERAL.matcher(arguments)
                .results()
                .flatMap(literal -> PLACEHOLDER.splitAsStream(literal.group(1).replace("\\\"", "\"")))
                .max(Comparator.comparingInt(String::length))
                .map(String::strip)
                .orElse("");
    }
}
