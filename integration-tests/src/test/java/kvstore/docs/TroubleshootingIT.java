package kvstore.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;

/**
 * Checks that every message that the troubleshooting pages quote exists in the sources. Messages are compared in
 * fragments, because they contain names and numbers.
 */
@LongTest
class TroubleshootingIT {
    private static final List<String> PAGES =
            List.of("docs/use/troubleshooting.md", "docs/use/messages.md", "docs/operate/cluster-failures.md");
    private static final List<String> MODULES = List.of(
            "common",
            "week1-wal",
            "store/wal",
            "week2-lsm",
            "store/lsm",
            "week3-compaction",
            "store/leveled",
            "week4-network",
            "store/base",
            "store/client",
            "store/server",
            "store/redis",
            "cli/admin",
            "week5-hashing",
            "store/sharded",
            "week6-replication",
            "store/standby",
            "week7-raft",
            "week9-cluster",
            "store/cluster",
            "week10-production",
            "store/operations",
            "week11-transactions",
            "store/view",
            "week12-etcd",
            "store/etcd",
            "kafka-streams",
            "cli",
            "packages/program",
            "course",
            "course/crash-lab",
            "benchmarks");

    private static final Pattern CONCATENATION = Pattern.compile("\"\\s*\\+\\s*\"");
    private static final Pattern QUOTED = Pattern.compile("`([^`]+)`");
    private static final List<String> HEADS = List.of("| message |", "| expected |");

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
}
