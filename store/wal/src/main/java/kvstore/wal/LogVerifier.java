package kvstore.wal;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import kvstore.CorruptionException;
import kvstore.VerifyReport.FileReport;
import kvstore.directory.DataDirectory;
import kvstore.io.Disk;

/** Verifies the integrity of a log by reading all of it. */
public final class LogVerifier {
    private static final String KIND = "log";

    private LogVerifier() {}

    /** Verifies a log in isolation. */
    public static FileReport verify(Disk disk, Path file) throws IOException {
        return verify(disk, file, 0);
    }

    /** Verifies a store's only log, which must contain all operations up to {@code durable}. */
    public static FileReport verify(Disk disk, Path file, long durable) throws IOException {
        return verify(disk, file, durable, false);
    }

    /** Verifies one log of a directory, which may contain range deletions if the directory's format allows them. */
    public static FileReport verify(DataDirectory directory, String name) throws IOException {
        return verify(directory.disk(), directory.file(name), 0, directory.mayHaveRangeTombstones());
    }

    private static FileReport verify(Disk disk, Path file, long durable, boolean allowsRanges) throws IOException {
        if (!disk.exists(file)) {
            return new FileReport(file, KIND, 0, 0, "", Optional.of(DataDirectory.missing(file)));
        }
        long bytes = disk.size(file);
        long records = 0;
        String note = "";
        try (LogReader reader = LogReader.open(disk, file).allowingRanges(allowsRanges)) {
            while (true) {
                ReadResult result = reader.next();
                switch (result) {
                    case ReadResult.Batch _ -> records++;
                    case ReadResult.Mark(long offset, boolean sound) ->
                        note = sound ? note : "damaged mark at offset " + offset + ", where no operation is missing";
                    case ReadResult.TornTail _, ReadResult.EndOfLog _
                    when reader.nextSequence() <= durable -> {
                        String found = result instanceof ReadResult.TornTail ? "no whole record" : "the end of the log";
                        throw LogChain.endsTooEarly(file, reader.position(), reader.nextSequence(), found);
                    }
                    case ReadResult.TornTail tail -> {
                        note = "torn tail of " + tail.bytes() + " bytes at offset " + tail.offset() + " (" + tail.why()
                                + "), which the next open cuts off";
                        return new FileReport(file, KIND, bytes, records, note, Optional.empty());
                    }
                    case ReadResult.EndOfLog _ -> {
                        return new FileReport(file, KIND, bytes, records, note, Optional.empty());
                    }
                }
            }
        } catch (CorruptionException e) {
            return new FileReport(file, KIND, bytes, records, note, Optional.of(e));
        }
    }
}
