package kvstore.course.learn;

import static kvstore.course.learn.Week.WEEK4;
import static kvstore.course.learn.Week.WEEK6;
import static kvstore.course.learn.Week.WEEK9;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import kvstore.cli.Main;
import kvstore.cli.Run;
import kvstore.cli.terminal.ExitStatus;
import kvstore.repeat.LongTest;
import kvstore.simple.operations.PasswordFile;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Compares the processes of weeks 4 to 10, with our code and with planted bugs. */
@LongTest
class CompareWeeksIT {
    private static final String NONE = "0 of [0-9,]+";
    private static final String SOME = "[1-9][0-9,]* of [0-9,]+";

    private final Student student;
    private final Path scratch;
    private final Run run;
    private final List<ProcessHandle> unrelated =
            ProcessHandle.current().children().toList();

    CompareWeeksIT(@TempDir Path directory) throws IOException {
        student = new Student(directory);
        scratch = Files.createDirectory(directory.resolve("with space"));
        run = new Run(directory.resolve("unused"));
    }

    @Test
    void primaryThatDoesNotWaitForItsStandbyLosesWritesOnlyWithItsDisk() throws IOException {
        student.solve(WEEK6);
        student.prepend(
                WEEK6, "simple/replication/Primary", "simple-acks", "if (true) return commands.handle(command);");
        Student.edit(
                student.source(WEEK6, "simple/replication/ReplicaMain"), "TICK_MILLIS = 100", "TICK_MILLIS = 2000");

        assertThat(compareMine(WEEK6)).as(run::errors).isZero();

        assertThat(cells("writes lost, no fault")).singleElement().asString().matches(NONE);
        assertThat(cells("  writes lost").get(0)).as("killed").matches(NONE);
        assertThat(cells("  writes lost").get(1)).as("disk lost").matches(SOME);
        assertThat(cells("  operator's action")).containsExactly("restart", "promote b");
    }

    @Test
    void writeThatRecoveryDropsAndMissingFsyncsShowInTheirCells() throws IOException {
        student.solve(WEEK4);
        Path main = student.source(WEEK4, "simple/server/ServerMain");
        Student.edit(main, "Durability.SYNC", "Durability.NONE");
        Student.edit(main, "Handler commands = .*;", "$0 commands.handle(Command.of(\"DEL\", \"key7\"));");

        assertThat(compareMine(WEEK4)).as(run::errors).isEqualTo(ExitStatus.DAMAGED);

        assertThat(cells("writes lost, no fault")).singleElement().asString().matches(NONE);
        assertThat(cells("  writes lost").get(0)).as("killed").startsWith("1 of ");
        assertThat(cells("fsyncs per write")).singleElement().asString().startsWith("0.");
        assertThat(run.errors()).contains("my-week4 lost acknowledged writes with all disks intact");
    }

    @Test
    void processThatCrashesLeavesDashesAndItsStackTrace() throws IOException {
        student.solve(WEEK4);
        Student.edit(
                student.source(WEEK4, "simple/server/ServerMain"),
                "grpcPort.get\\(\\)",
                "Integer.parseInt(\"no port\")");

        assertThat(compareMine(WEEK4)).as(run::errors).isEqualTo(ExitStatus.IO_ERROR);

        assertThat(cells("  writes lost")).containsExactly("–", "–");
        assertThat(run.errors())
                .containsOnlyOnce("ServerMain.java")
                .contains("my-week4: server exited while starting; to keep the logs");
    }

    @Test
    void shardsLoseTheirShareAndRaftLosesNothing() throws IOException {
        Path file = student.directory().resolve("weeks.json");

        assertThat(compare("week5", "week10", "--json=" + file)).as(run::errors).isZero();

        List<JsonObject> weeks =
                JsonParser.parseString(Files.readString(file))
                        .getAsJsonObject()
                        .getAsJsonArray("weeks")
                        .asList()
                        .stream()
                        .map(week -> week.getAsJsonObject())
                        .toList();
        JsonObject sharded = weeks.get(0);
        assertThat(number(sharded, "fsyncsPerWrite")).isBetween(0.9, 1.3);
        assertThat(number(sharded, "messagesPerWrite")).isBetween(3.9, 4.1);
        assertThat(number(sharded, "largestShare")).isBetween(0.5, 0.8);
        assertThat(number(sharded, "killed.loss.lost")).isZero();
        assertThat(number(sharded, "diskLost.loss.lost") / number(sharded, "diskLost.loss.acknowledged"))
                .isBetween(0.4, 0.8);
        JsonObject raft = weeks.get(1);
        assertThat(number(raft, "fsyncsPerWrite")).isGreaterThanOrEqualTo(2);
        assertThat(number(raft, "largestShare")).isBetween(0.5, 0.8);
        assertThat(number(raft, "diskLost.loss.lost")).isZero();
        assertThat(cells("  operator's action"))
                .satisfiesExactly(
                        killed -> assertThat(killed).matches("restart +none"),
                        diskLost -> assertThat(diskLost).matches("restart empty +none"));
    }

    @Test
    void ownRaftGroupsKeepTheirShareThroughBothFaults() throws IOException {
        student.solve(WEEK9);

        assertThat(compareMine(WEEK9)).as(run::errors).isZero();

        assertThat(cells("largest share of keys")).singleElement().asString().matches("[5-7][0-9] %");
        assertThat(cells("  writes lost")).hasSize(2).allMatch(cell -> cell.matches(NONE));
        assertThat(cells("  operator's action")).containsExactly("none", "none");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Java cannot send a signal there")
    void signalWhileProcessesStartLeavesNothingBehind() throws Exception {
        Process kv = process("week6").start();
        try {
            Eventually.isTrue(() -> kv.children().count() == 2);
            List<ProcessHandle> servers = kv.children().toList();

            kv.toHandle().destroy(); // SIGTERM runs the same shutdown hooks as Ctrl-C

            assertThat(kv.getInputStream()).hasContent("measuring week6");
            kv.waitFor();
            assertThat(servers).noneMatch(ProcessHandle::isAlive);
            assertThat(scratch).isEmptyDirectory();
        } finally {
            kv.destroyForcibly();
        }
    }

    /** The chapters export a password. Its slow hash would turn the login at a new leader into an outage. */
    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Java cannot send a signal there")
    void exportedPasswordDoesNotSlowTheLogins() throws Exception {
        ProcessBuilder builder = process("week10");
        builder.environment().put(PasswordFile.VARIABLE, "from the chapter");
        Process kv = builder.start();
        try {
            Eventually.isTrue(() -> kv.children().count() == 3);
            Path node;
            try (Stream<Path> directories = Files.list(scratch)) {
                node = directories.findFirst().orElseThrow().resolve("week10/cluster/n1");
            }
            Eventually.isTrue(() -> Files.readString(node.resolve("log.txt")).contains("listens on port"));

            assertThat(node.resolve("PASSWORD")).content().contains("iterations 1\n");
        } finally {
            kv.toHandle().destroy();
            kv.waitFor();
        }
    }

    private ProcessBuilder process(String week) {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String classPath = System.getProperty("java.class.path");
        return new ProcessBuilder(java, "-cp", classPath, Main.class.getName(), "compare", week, "--in=" + scratch)
                .redirectErrorStream(true);
    }

    private int compareMine(Week week) {
        run.variable("KV_WORKING_COPY", student.copy(week).toString());
        return compare(week.toString(), "--mine");
    }

    /** Runs a comparison, which must leave no file and no process. */
    private int compare(String... arguments) {
        int status = run.kv(Stream.concat(Stream.of("compare", "--in=" + scratch), Stream.of(arguments))
                .toArray(String[]::new));
        System.out.print(run.output()); // the whole table, for a failing test
        assertThat(scratch).isEmptyDirectory();
        assertThat(ProcessHandle.current().children().filter(ProcessHandle::isAlive))
                .isSubsetOf(unrelated);
        return status;
    }

    /** Returns the rest of each row with a label. */
    private List<String> cells(String label) {
        return run.output()
                .lines()
                .filter(line -> line.startsWith(label + "  "))
                .map(line -> line.substring(label.length()).strip())
                .toList();
    }

    private static double number(JsonObject object, String path) {
        String[] names = path.split("\\.", 2);
        return names.length == 1 ? object.get(path).getAsDouble() : number(object.getAsJsonObject(names[0]), names[1]);
    }
}
