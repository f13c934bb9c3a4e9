package kvstore.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.TimeSource;
import kvstore.cli.Run;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DoctorCommandTest {
    @TempDir
    Path temporary;

    private Path data = Path.of("unused");
    private Run run = new Run(data);

    @BeforeEach
    void freshDirectory() {
        data = temporary.resolve("data");
        run = new Run(data);
    }

    @Test
    void existingStoreIsNotModified() throws IOException {
        run.kv("put", "a", "1");
        Map<String, String> before = contents();

        run.kv("doctor");
        assertThat(contents()).isEqualTo(before);
        assertThat(said())
                .contains("java", "memory", "terminal", "letters", "directory", "files", "space", "fsyncs: p50")
                .contains("of the engine lsm");
        assertThat(run.errors()).isEmpty();
    }

    @Test
    void directoryThatIsNotThereIsNotMade() {
        run.kv("doctor", temporary.resolve("not/yet").toString());

        assertThat(said()).contains("does not exist yet, and can be created in " + temporary);
        assertThat(temporary).isEmptyDirectory();
    }

    @Test
    void jsonHasEachFindingWithItsMetricsAndTheStatus() {
        int status = run.kv("doctor", "--json");

        JsonObject object = JsonParser.parseString(run.output()).getAsJsonObject();
        assertThat(object.get("status").getAsInt()).isEqualTo(status);
        assertThat(object.getAsJsonArray("findings"))
                .extracting(finding -> finding.getAsJsonObject().get("about").getAsString())
                .containsExactly("java", "memory", "terminal", "letters", "directory", "files", "space", "force");
        JsonObject force = object.getAsJsonArray("findings").get(7).getAsJsonObject();
        assertThat(force.get("force_p50_nanos").getAsLong()).isPositive();
        assertThat(force.get("force_p99_nanos").getAsLong())
                .isGreaterThanOrEqualTo(force.get("force_p50_nanos").getAsLong());
    }

    @Test
    void fileInTheWayIsAProblem() throws IOException {
        Files.writeString(temporary.resolve("file"), "mine");

        assertThat(run.kv("doctor", temporary.resolve("file").toString())).isEqualTo(4);
        assertThat(said()).contains("problem directory").contains("is a file");
        assertThat(run.kv("doctor", temporary.resolve("file/below").toString())).isEqualTo(4);
        assertThat(temporary.resolve("file")).content().isEqualTo("mine");
    }

    @Test
    void openStoreIsReportedAndKeepsWorking() throws IOException {
        StorageEngine engine = StorageEngine.named("lsm");
        try (KeyValueStore store = engine.open(data, StoreOptions.defaults())) {
            assertThat(run.kv("doctor")).isEqualTo(4);
            assertThat(said())
                    .contains("the store is open in process "
                            + ProcessHandle.current().pid());
            assertThat(data.resolve("LOCK"))
                    .content()
                    .contains(Long.toString(ProcessHandle.current().pid()));
            store.put(new byte[] {1}, new byte[] {2});
        }
        assertThat(run.kv("doctor")).isLessThan(2);
    }

    @Test
    void engineThatDoesNotOpenTheStoreIsAProblemOnlyIfItWasAskedFor() {
        run.variable("KV_ENGINE", "map").kv("put", "a", "1");

        assertThat(run.variable("KV_ENGINE", "").kv("doctor")).isLessThan(2);
        assertThat(said()).contains("fine store of the engine map");
        assertThat(run.kv("doctor", "--engine", "lsm")).isEqualTo(4);
        assertThat(said()).contains("it belongs to the engine map, and lsm does not open it");
    }

    @Test
    void damagedStoreFileIsStatusThree() throws IOException {
        run.kv("put", "a", "1");
        Files.writeString(data.resolve("STORE"), "something else");

        assertThat(run.kv("doctor")).isEqualTo(3);
        assertThat(said()).contains("damaged store");
    }

    @Test
    @LongTest
    void directoryOpenToAllUsersIsReported() throws IOException {
        assumeTrue(temporary.getFileSystem().supportedFileAttributeViews().contains("posix"));
        Files.createDirectory(data);
        Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwxrwxrwx"));

        run.kv("doctor");
        assertThat(said()).as(run::errors).contains("warning directory").contains("chmod o-w " + data);
    }

    @Test
    void otherPeoplesFilesAreNotedAndLeftAlone() throws IOException {
        Files.createDirectory(data);
        Files.writeString(data.resolve("letter.txt"), "dear");

        run.kv("doctor");
        assertThat(said()).contains("none, but other files");
        assertThat(contents()).isEqualTo(Map.of("letter.txt", "dear"));
    }

    @Test
    void lineIsNotWiderThanEightyColumnsButForNames() {
        run.kv("doctor");

        assertThat(run.output().lines())
                .allSatisfy(line -> assertThat(line.length() <= 80 || line.contains(temporary.toString()))
                        .as(line)
                        .isTrue());
    }

    @Test
    void storeWhoseClockIsAheadIsAWarning() throws IOException {
        runStoreAYearAhead();

        assertThat(run.kv("doctor")).isEqualTo(1);
        assertThat(said()).contains("warning clock", "is ahead of the machine's", "kv doctor --reset-clock");
    }

    @Test
    void doctorAdvisesNoResetThatWouldDeleteTheKeysThatAReadHasHidden() throws IOException {
        run.kv("put", "a", "1", "--ttl", "1h");
        long tomorrow = System.currentTimeMillis() + Duration.ofDays(1).toMillis();
        Path mark = Files.createFile(data.resolve("CLOCK." + tomorrow));
        assertThat(run.kv("get", "a")).isOne();

        run.kv("doctor");

        assertThat(said()).contains("CLOCK.*").doesNotContain("--reset-clock");
        Files.delete(mark);
        assertThat(run.kv("get", "a")).isZero();
    }

    @Test
    void resetClockRemovesTheWarningAndKeepsTheKeys() throws IOException {
        runStoreAYearAhead();

        run.kv("doctor", "--reset-clock");

        assertThat(run.errors()).contains("expired keys deleted: 1, deadlines moved: 1");
        assertThat(said()).doesNotContain("warning clock");
        assertThat(run.kv("get", "live")).isZero();
    }

    @Test
    void exportNeedsNoResetOfTheClock() throws IOException {
        runStoreAYearAhead();

        assertThat(run.kv("export", "-")).isZero();

        long deadline = Long.parseLong(run.output().replaceAll("(?s).*:(\\d+)}.*", "$1"));
        assertThat(deadline - System.currentTimeMillis())
                .isBetween(0L, Duration.ofHours(1).toMillis());
    }

    @Test
    void resetClockChangesNothingInAStoreThatIsNotAhead() throws IOException {
        run.kv("put", "a", "1", "--ttl", "1h");
        Map<String, String> before = contents();

        run.kv("doctor", "--reset-clock");

        assertThat(run.errors()).contains("nothing was reset");
        assertThat(contents()).isEqualTo(before);
    }

    private void runStoreAYearAhead() throws IOException {
        TimeSource future = new TimeSource() {
            private long millis = SYSTEM.wallMillis() + Duration.ofDays(365).toMillis();

            @Override
            public synchronized long wallMillis() {
                return millis;
            }

            @Override
            public long steadyNanos() {
                return 0;
            }

            @Override
            public synchronized void sleep(long duration) {
                millis += duration;
            }
        };
        try (KeyValueStore store =
                StorageEngine.named("lsm").open(data, StoreOptions.defaults().withTimeSource(future))) {
            byte[] expired = {1};
            store.put(expired, expired, Duration.ofMillis(1));
            store.put("live".getBytes(StandardCharsets.UTF_8), expired, Duration.ofHours(1));
            future.sleep(2);
            assertThat(store.get(expired)).isNull();
        }
    }

    private String said() {
        return run.output().replaceAll("\\s+", " ");
    }

    private Map<String, String> contents() throws IOException {
        Map<String, String> contents = new TreeMap<>();
        try (Stream<Path> files = Files.list(data)) {
            for (Path file : files.toList()) {
                contents.put(
                        String.valueOf(file.getFileName()),
                        new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1));
            }
        }
        return contents;
    }
}
