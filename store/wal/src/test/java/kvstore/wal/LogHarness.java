package kvstore.wal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import kvstore.codec.Operations;
import kvstore.directory.DataDirectory;
import kvstore.directory.ExistingDirectory;
import kvstore.directory.FileNames;
import kvstore.directory.GuardedDirectory;
import kvstore.io.sim.SimulatedDisk;

/**
 * A directory with one log on a simulated disk. Operations are given as {@code key=value} or {@code -key}. A batch is
 * written to the operating system immediately, and is durable after {@link #force} or {@link #mark}.
 */
final class LogHarness {
    static final long NUMBER = 7;
    static final Path DIRECTORY = Path.of("/data");
    static final Path LOG = DIRECTORY.resolve(FileNames.LOG);

    final SimulatedDisk disk;
    final DataDirectory directory;
    LogWriter writer;

    private LogHarness(SimulatedDisk disk) throws IOException {
        this.disk = disk;
        this.directory = GuardedDirectory.open(DIRECTORY, "test", disk, created -> {});
        this.writer = LogWriter.create(directory, FileNames.LOG, NUMBER, FirstLog.SEQUENCE, FirstLog.SEQUENCE - 1);
    }

    private LogHarness(SimulatedDisk disk, DataDirectory directory, LogWriter writer) {
        this.disk = disk;
        this.directory = directory;
        this.writer = writer;
    }

    /** Creates an empty log with number {@link #NUMBER} and first sequence number 1. */
    static LogHarness begin() throws IOException {
        return new LogHarness(new SimulatedDisk());
    }

    /** Replaces the log with an empty one. */
    LogHarness beginAnew(long number, long firstSequence, long syncedTo) throws IOException {
        writer.close();
        writer = LogWriter.create(directory, FileNames.LOG, number, firstSequence, syncedTo);
        return this;
    }

    /** Simulates a process kill and resumes the log in a new process. The log must end in a mark. */
    LogHarness resumedAfterKill(long nextSequence) throws IOException {
        SimulatedDisk sameFiles = disk.killed();
        DataDirectory sameDirectory = ExistingDirectory.open(DIRECTORY, "test", sameFiles);
        return new LogHarness(
                sameFiles,
                sameDirectory,
                LogWriter.resume(sameDirectory, FileNames.LOG, writer.number(), nextSequence, writer.size()));
    }

    LogHarness batch(String... operations) throws IOException {
        writer.append(operations(operations));
        writer.write();
        return this;
    }

    LogHarness force() throws IOException {
        writer.force();
        return this;
    }

    LogHarness mark() throws IOException {
        writer.mark();
        return this;
    }

    /** Returns the current bytes of the log. */
    LogImage image() throws IOException {
        return new LogImage(disk.bytesOf(LOG));
    }

    /** Returns the current length of the log in bytes. */
    int length() throws IOException {
        return image().length();
    }

    static Operations operations(String... operations) {
        Operations batch = new Operations();
        for (String operation : operations) {
            if (operation.startsWith("-")) {
                batch.delete(operation.substring(1).getBytes(UTF_8));
            } else {
                List<String> parts = List.of(operation.split("=", 2));
                batch.put(parts.get(0).getBytes(UTF_8), parts.get(1).getBytes(UTF_8));
            }
        }
        return batch;
    }
}
