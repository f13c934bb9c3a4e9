package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kvstore.course.learn.Student.commit;
import static kvstore.course.learn.Student.git;
import static kvstore.course.learn.Week.WEEK1;
import static kvstore.course.learn.Week.WEEK2;
import static kvstore.course.learn.Week.WEEK3;
import static kvstore.course.learn.Week.WEEK4;
import static kvstore.course.learn.Week.WEEK5;
import static kvstore.course.learn.Week.WEEK6;
import static kvstore.course.learn.Week.WEEK7;
import static kvstore.course.learn.Week.WEEK8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import kvstore.bench.process.ScratchDirectory;
import kvstore.cli.terminal.AtomicFile;
import kvstore.ports.FreePorts;
import kvstore.programs.ChildProcess;
import kvstore.repeat.LongTest;
import kvstore.simple.server.Client;
import kvstore.simple.server.Command;
import kvstore.simple.server.Reply;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows a student from the first exercise to a store of their own, with real clones, builds and processes. */
@LongTest
class LearnerJourneyIT {
    private static final String COMMANDS = "week4-network/src/main/java/kvstore/simple/server/Commands.java";
    private static final Pattern LEADER = Pattern.compile("n(\\d) \\S+ leader in term");
    private static final int KEYS = 50;

    @Test
    void ownCommandSurvivesAnUpdateASecondCloneAnExportAndAKilledLeader(@TempDir Path directory) throws Exception {
        ExportedStore store = new ExportedStore(directory.resolve("my store"));
        try (ScratchDirectory clones = ScratchDirectory.in(directory, "clones")) {
            Path upstream = publish(clones.path().resolve("upstream"));
            Path first = cloneOf(upstream, "first");
            Student student = new Student(first.resolve("learn"));
            student.solve(WEEK1, WEEK2, WEEK3, WEEK4, WEEK5, WEEK6, WEEK7, WEEK8);
            addCommand(student);
            commit(first);

            Student.edit(upstream.resolve(COMMANDS), "Executes commands on a store", "Executes updated commands");
            commit(upstream);
            git(first, "pull", "--no-rebase", "--no-edit");

            Path second = cloneOf(first, "second clone");
            assertThat(kv(second, "check", "week8", "simple-service")).containsPattern("Your code: .*week4, week7");
            assertThat(second.resolve("learn/week4").resolve(COMMANDS))
                    .content()
                    .contains("updated commands", "SETNX");
            kv(second, "export", store.directory().toString());
            assertCopiesPassInMaven(second);
        }

        assertThat(store.verify()).contains("SimpleMapCrashTest", "SimpleGrpcTest", "Week8SimulationTest");
        assertWritesSurviveTheLeader(store, directory.resolve("log.txt"));
    }

    /** Tests a new copy, and edited ones of version 0.7 with deeper exercises. */
    private static void assertCopiesPassInMaven(Path clone) throws IOException {
        assertThat(mavenTest(clone, clone.resolve("learn/week1"))).contains("SimpleMapCrashTest");
        Student earlier = new Student(clone.resolve("earlier"));
        for (Week week : List.of(WEEK1, WEEK6)) {
            Version07.restore(week, earlier);
            Version07.addOwnTest(week, earlier);
            if (week == WEEK1) { // version 0.7 did not have this exercise
                kv(clone, "solution", "week1", "fsync-budget", "--put", "--into=" + earlier.copy(week));
            }
            kv(clone, "check", week.toString(), "--into=" + earlier.copy(week));
            assertThat(mavenTest(clone, earlier.copy(week))).contains("MyLibraryTest", "kvstore.simple.");
        }
    }

    private static String mavenTest(Path clone, Path copy) throws IOException {
        String maven = MavenFiles.command(System.getenv("PATH"), copy, clone);
        return ExportedStore.run(new ProcessBuilder(maven, "-B", "--offline", "test"), copy);
    }

    /** Adds {@code SETNX} outside the markers, with a class in the student's own package. */
    private static void addCommand(Student student) throws IOException {
        AtomicFile.install(
                student.source(WEEK4, "mine/Values"),
                "package kvstore.mine; public class Values { public static boolean isAbsent(byte[] v) { return v == null; } }"
                        .getBytes(UTF_8));
        Student.edit(student.source(WEEK4, "simple/server/Commands"), "case \"DEL\"", """
        case "SETNX" -> kvstore.mine.Values.isAbsent(reader.get(key(command, 2)))
                ? set(command.bytes(1), command.bytes(2))
                : Reply.nil();
        $0""");
    }

    private static void assertWritesSurviveTheLeader(ExportedStore store, Path log) throws Exception {
        int port = FreePorts.firstOf(103);
        Process cluster = ChildProcess.start(store.start("data", Integer.toString(port)), log);
        try {
            try (Client client = new Client(port + leaderIn(log) - 1)) {
                for (int key = 0; key < KEYS; key++) {
                    execute(client, "SETNX", key, "first");
                    execute(client, "SETNX", key, "second");
                }
            }
            int leader = leaderIn(log);
            ProcessHandle process = ProcessHandle.of(
                            lastNumber(Pattern.compile("n" + leader + " is process (\\d+)"), log))
                    .orElseThrow();
            process.destroyForcibly();
            process.onExit().join();
            Eventually.isTrue(() -> leaderIn(log) != leader);

            try (Client client = new Client(port + leaderIn(log) - 1)) {
                for (int key = 0; key < KEYS; key++) {
                    assertThat(execute(client, "GET", key)).isEqualTo(new Reply.Bulk("first".getBytes(UTF_8)));
                }
            }
        } finally {
            ChildProcess.kill(cluster);
        }
    }

    /** Retries an idempotent command, because a busy machine causes elections. */
    private static Reply execute(Client client, Object... words) throws Exception {
        return Eventually.present(
                () -> Optional.of(client.handle(Command.of(words))).filter(reply -> !(reply instanceof Reply.Failure)));
    }

    private static int leaderIn(Path log) throws Exception {
        return lastNumber(LEADER, log);
    }

    private static int lastNumber(Pattern pattern, Path log) throws Exception {
        return Eventually.present(() -> pattern.matcher(Files.readString(log))
                .results()
                .map(found -> Integer.valueOf(found.group(1)))
                .reduce((earlier, later) -> later));
    }

    /** Creates a repository with the current sources, including uncommitted changes. */
    private static Path publish(Path upstream) throws IOException {
        Path root = StarterHarness.root();
        for (String file : git(root, "ls-files", "-zco", "--exclude-standard", "--", ":!learn/*/*")
                .split("\0", -1)) {
            if (Files.isRegularFile(root.resolve(file))) {
                Files.createDirectories(upstream.resolve(file).getParent());
                Files.copy(root.resolve(file), upstream.resolve(file));
            }
        }
        git(upstream, "init");
        commit(upstream);
        return upstream;
    }

    private static Path cloneOf(Path origin, String name) throws IOException {
        Path clone = origin.resolveSibling(name);
        git(origin, "clone", ".", clone.toString());
        return clone;
    }

    private static String kv(Path clone, String... arguments) throws IOException {
        ProcessBuilder kv = new ProcessBuilder("sh", "kv", "learn");
        kv.command().addAll(List.of(arguments));
        return ExportedStore.run(kv, clone);
    }
}
