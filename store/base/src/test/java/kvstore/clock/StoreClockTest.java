package kvstore.clock;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.CorruptionException;
import kvstore.UnsupportedFormatException;
import kvstore.codec.Crc32c;
import kvstore.directory.ClockFile;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.io.AppendFile;
import kvstore.io.sim.CrashState;
import kvstore.io.sim.SimulatedDisk;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StoreClockTest {
    private static final Path PATH = Path.of("/data");
    private static final Path FILE = PATH.resolve(FileNames.CLOCK);

    private final SimulatedDisk disk = new SimulatedDisk();
    private final ManualTime time = new ManualTime();

    @SuppressWarnings("NullAway.Init")
    private DataDirectory directory;

    @SuppressWarnings("NullAway.Init")
    private StoreClock clock;

    @BeforeEach
    void open() throws IOException {
        directory = DataDirectory.open(PATH, "lsm", disk, ignored -> {});
        clock = StoreClock.open(directory, time);
    }

    @Test
    void followsTheSystemClockWhileNoKeyHasATtl() {
        assertThat(clock.now()).isEqualTo(time.wallMillis);
        time.pass(5);
        assertThat(clock.now()).isEqualTo(time.wallMillis);
        time.wallMillis += 3_600_000;
        assertThat(clock.now()).isEqualTo(time.wallMillis);
    }

    @Test
    void keepsItsRateIfTheSystemClockIsSetForwardAndBackAgain() throws IOException {
        directory.allowExpiringEntries();
        long before = clock.now();

        time.wallMillis += 60_000;
        for (int hours = 1; hours <= 24; hours++) {
            time.pass(3_600_000);
            assertThat(clock.now()).isEqualTo(before + hours * 3_600_000L);
        }
        time.wallMillis -= 60_000;

        assertThat(clock.now()).isEqualTo(before + 86_400_000).isEqualTo(time.wallMillis);
    }

    @Test
    void stepForwardThatIsUndoneAfterACrashExpiresNothing() throws IOException {
        directory.allowExpiringEntries();
        time.wallMillis += 86_400_000;
        clock.promise(clock.nowForWrite() - 1);
        time.wallMillis -= 86_400_000;

        assertThat(reopened(disk.killed(), time).now()).isEqualTo(time.wallMillis);
    }

    @Test
    void lastingStepForwardSurvivesACrash() throws IOException {
        directory.allowExpiringEntries();
        time.wallMillis += 86_400_000;
        long stepped = clock.now();
        time.pass(5_000);

        for (CrashState crash : disk.history().statesAfter(disk.operationCount(), 10)) {
            assertThat(reopened(crash.disk(), time).now()).as(crash.toString()).isEqualTo(stepped + 5_000);
        }
    }

    @Test
    void writeWithATtlFailsUntilTheLagIsStored() throws IOException {
        directory.allowExpiringEntries();
        disk.limitBytes(disk.usedBytes());
        time.wallMillis += 86_400_000;
        long stepped = clock.now();

        assertThatThrownBy(clock::nowForWrite).isInstanceOf(IOException.class);
        disk.limitBytes(Long.MAX_VALUE);
        assertThat(clock.nowForWrite()).isEqualTo(stepped);
        time.pass(5_000);
        assertThat(reopened(disk.killed(), time).now()).isEqualTo(stepped + 5_000);
    }

    @Test
    void fileWithoutALagKeepsFormatOne() {
        assertThat(new String(new ClockFile(1234, 1000, 0, 0).encode(), US_ASCII))
                .startsWith("kvstore clock format 1\ntime 1234 ahead 1000\n");
    }

    @Test
    void countsTheTimeForWhichTheMachineWasSuspended() throws IOException {
        directory.allowExpiringEntries();

        for (int i = 0; i < 2; i++) {
            time.wallMillis += 3_600_000;
            time.suspendedMillis += 3_600_000;
            assertThat(clock.now()).isEqualTo(time.wallMillis);
        }
    }

    @Test
    void followsTheDriftOfAnIdleDay() throws IOException {
        directory.allowExpiringEntries();
        time.pass(86_400_000);
        time.wallMillis += 5_000;

        assertThat(clock.now()).isEqualTo(time.wallMillis);
    }

    @Test
    void keepsItsRateIfTheSystemClockIsSetBack() {
        long before = clock.now();
        time.wallMillis -= 3_600_000;

        time.pass(70);
        assertThat(clock.now()).isEqualTo(before + 70);
        time.pass(70);
        assertThat(clock.now()).isEqualTo(before + 140);
    }

    @Test
    void followsTheSystemClockAgainOnceItIsCorrected() {
        clock.now();
        time.wallMillis -= 3_600_000;
        time.pass(70);
        clock.now();
        time.wallMillis += 3_600_000;

        assertThat(clock.now()).isEqualTo(time.wallMillis);
    }

    @Test
    void pausesIfTheSystemClockIsSetBackSlightly() {
        long before = clock.now();
        time.wallMillis -= 500;

        time.pass(400);
        assertThat(clock.now()).isEqualTo(before);
        time.pass(200);
        assertThat(clock.now()).isEqualTo(before + 100);
    }

    @Test
    void writesNothingAsLongAsNothingHasExpired() throws IOException {
        clock.now();
        clock.close();

        assertThat(disk.exists(FILE)).isFalse();
    }

    @Test
    void neverRegressesPastAnExpiryAfterACrash() throws IOException {
        long deadline = clock.now();
        time.pass(1);
        clock.promise(deadline);

        for (CrashState crash : disk.history().statesAfter(disk.operationCount(), 10)) {
            ManualTime next = new ManualTime();
            next.wallMillis = time.wallMillis - 3_600_000;
            assertThat(reopened(crash.disk(), next).now()).as(crash.toString()).isGreaterThan(deadline);
        }
    }

    @Test
    void noKeyExpiresEarlyAfterACrash() throws IOException {
        clock.promise(clock.now() - 1);
        time.pass(300);

        StoreClock next = reopened(disk.killed(), time);

        assertThat(next.now()).isEqualTo(time.wallMillis);
        assertThat(time.sleptMillis).isEqualTo(700);
    }

    @Test
    void noCallerBlocksAfterClose() throws IOException {
        clock.promise(clock.now() - 1);
        long last = clock.now();
        clock.close();
        time.wallMillis -= 3_600_000;

        assertThat(reopened(disk.killed(), time).now()).isEqualTo(last);
        assertThat(time.sleptMillis).isZero();
    }

    @Test
    void clockFileIsWrittenAtMostOncePerSecond() {
        clock.promise(clock.now() - 1);
        int operations = disk.operationCount();
        for (int i = 0; i < 999; i++) {
            time.pass(1);
            clock.promise(clock.now() - 1);
        }
        assertThat(disk.operationCount()).isEqualTo(operations);

        time.pass(2);
        clock.promise(clock.now() - 1);
        assertThat(disk.operationCount()).isGreaterThan(operations);
    }

    @Test
    void readingManyExpiredKeysRarelyRewritesTheClockFile() {
        long first = clock.now();
        time.pass(100_000_000);
        int writes = 0;
        for (long deadline = first; deadline < first + 86_400_000; deadline += 1000) {
            int operations = disk.operationCount();
            clock.promise(deadline);
            writes += disk.operationCount() > operations ? 1 : 0;
        }

        assertThat(writes).isBetween(1, 20);
    }

    @Test
    void fullDiskDoesNotPreventReads() {
        disk.limitBytes(disk.usedBytes());

        clock.promise(clock.now() - 1);

        assertThat(clock.now()).isEqualTo(time.wallMillis);
    }

    @Test
    void aDamagedFileIsReported() throws IOException {
        byte[] sound = new ClockFile(1234, 1000, 56, 78).encode();
        for (int at = 0; at < sound.length; at++) {
            byte[] damaged = sound.clone();
            damaged[at] ^= 1;
            assertThatThrownBy(() -> read(damaged)).as("byte %d", at).isInstanceOf(CorruptionException.class);
        }
        assertThat(read(sound)).isEqualTo(new ClockFile(1234, 1000, 56, 78));
    }

    @Test
    void newerFormatIsNotReportedAsCorruption() {
        String lines = "kvstore clock format 3\ntime 1 ahead 0\n";
        String checksum = Crc32c.toString(new Crc32c().of(lines.getBytes(US_ASCII), 0, lines.length()));

        assertThatThrownBy(() -> read((lines + "crc32c " + checksum + "\n").getBytes(US_ASCII)))
                .isInstanceOf(UnsupportedFormatException.class)
                .hasMessageContaining("clock format version 3");
    }

    private static StoreClock reopened(SimulatedDisk left, ManualTime time) throws IOException {
        return StoreClock.open(DataDirectory.open(PATH, "lsm", left, ignored -> {}), time);
    }

    private static ClockFile read(byte[] text) throws IOException {
        SimulatedDisk disk = new SimulatedDisk();
        Path file = Path.of("/CLOCK");
        try (AppendFile out = disk.create(file)) {
            out.append(text, 0, text.length);
        }
        return ClockFile.read(disk, file);
    }
}
