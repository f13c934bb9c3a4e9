package kvstore.lab.damage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.NavigableSet;
import java.util.Optional;
import kvstore.CorruptionException;
import kvstore.KeyValueStore;
import kvstore.StoreOptions;
import kvstore.UnsupportedFormatException;
import kvstore.VerifyReport;
import kvstore.io.sim.SimulatedDisk;
import org.jspecify.annotations.Nullable;

/** Opens corrupted copies of one sample with its engine, reads all their data, and classifies the results. */
final class CorruptionCheck {
    private final SampleStore sample;
    private final NavigableSet<String> keys;

    CorruptionCheck(SampleStore sample) {
        this.sample = sample;
        this.keys = sample.keys();
    }

    Finding of(Corruption corruption) throws IOException {
        try {
            return judge(corruption);
        } catch (RuntimeException | OutOfMemoryError | StackOverflowError e) {
            return Finding.broken("damage must be reported as such, and not as " + e);
        }
    }

    private Finding judge(Corruption corruption) throws IOException {
        SimulatedDisk disk = corruption.image().onDisk();
        Optional<String> verified = verify(disk, corruption);
        if (!DirectoryImage.of(disk).sameAs(corruption.image())) {
            return Finding.broken("verify changed the directory");
        }
        ReadResults answers;
        try (KeyValueStore store = open(disk)) {
            answers = ReadResults.of(store, keys);
        } catch (CorruptionException e) {
            return refused(corruption, disk, verified, blames(corruption, e.file()), e);
        } catch (UnsupportedFormatException e) {
            return refused(corruption, disk, verified, true, e);
        }
        return answers.damage().isEmpty()
                ? answered(corruption, disk, verified, answers)
                : answeredInPart(corruption, disk, verified, answers);
    }

    /** Handles a store that refused to open. The directory must be unchanged. */
    private static Finding refused(
            Corruption corruption, SimulatedDisk disk, Optional<String> verified, boolean named, IOException why)
            throws IOException {
        if (!named) {
            return Finding.broken("opening blames another file: " + why.getMessage());
        }
        if (!DirectoryImage.of(disk).sameAs(corruption.image())) {
            return Finding.broken("opening was refused, and the directory is changed: " + why.getMessage());
        }
        return detected(verified, why);
    }

    /** Handles a store that opened but failed some reads. All other reads must be correct. */
    private Finding answeredInPart(
            Corruption corruption, SimulatedDisk disk, Optional<String> verified, ReadResults answers)
            throws IOException {
        CorruptionException why = answers.damage().get(0);
        if (!answers.damage().stream().allMatch(damage -> blames(corruption, damage.file()))) {
            return Finding.broken("reading blames another file: " + why.getMessage());
        }
        if (!answers.agreeWith(sample.history().get(sample.newest()))) {
            return Finding.broken("beside refused answers there are wrong ones: " + answers);
        }
        DirectoryImage after = DirectoryImage.of(disk);
        if (!corruption.files().stream().allMatch(file -> after.sameFile(file, corruption.image()))) {
            return Finding.broken("a damaged file was changed: " + why.getMessage());
        }
        return detected(verified, why);
    }

    private static Finding detected(Optional<String> verified, IOException why) {
        return verified.isPresent() && verified.get().isEmpty()
                ? Finding.of(CorruptionOutcome.DETECTED)
                : Finding.broken("reading says: " + why.getMessage() + "; but verify "
                        + verified.map(text -> "says: " + text).orElse("finds nothing"));
    }

    /** Handles a store whose reads all succeeded. They must match the intact store or a prefix of its commits. */
    private Finding answered(Corruption corruption, SimulatedDisk disk, Optional<String> verified, ReadResults answers)
            throws IOException {
        int held = newestHeld(answers);
        if (held < 0) {
            return Finding.broken("wrong answers: " + answers);
        }
        if (verified.isPresent()) {
            return Finding.broken("all questions were answered, and verify finds damage");
        }
        SimulatedDisk later = disk.killed();
        try (KeyValueStore store = open(later)) {
            if (newestHeld(ReadResults.of(store, keys)) != held) {
                return Finding.broken("opened again, the store answers otherwise");
            }
        }
        if (held == sample.newest()) {
            return Finding.of(CorruptionOutcome.HARMLESS);
        }
        if (held >= sample.durable()) {
            return Finding.of(CorruptionOutcome.LEGAL_LOSS);
        }
        return limitOf(corruption, held)
                .map(Finding::limit)
                .orElseGet(() -> Finding.broken("holds " + held + " commits of " + sample.newest()
                        + ", without a word; durable were " + sample.durable()));
    }

    private Optional<DetectionLimit> limitOf(Corruption corruption, int held) {
        int owed = corruption.kind() == CorruptionKind.FLIPPED ? sample.covered() : sample.noted();
        if (held < owed) {
            return Optional.empty();
        }
        boolean gone = corruption.kind() == CorruptionKind.REMOVED;
        return Optional.of(gone ? DetectionLimit.NEWEST_LOG_GONE : DetectionLimit.END_OF_A_KILLED_LOG);
    }

    /** Returns the largest commit count consistent with the reads, or -1 if there is none. */
    private int newestHeld(ReadResults answers) {
        for (int commit = sample.newest(); commit >= 0; commit--) {
            if (answers.agreeWith(sample.history().get(commit))) {
                return commit;
            }
        }
        return -1;
    }

    private KeyValueStore open(SimulatedDisk disk) throws IOException {
        return sample.engine().open(DirectoryImage.DIRECTORY, options(disk));
    }

    /**
     * Runs verify. Returns empty if it finds no corruption, an empty string if it reports the corrupted file, or its
     * message if it reports a different file.
     */
    private Optional<String> verify(SimulatedDisk disk, Corruption corruption) throws IOException {
        @Nullable CorruptionException found = null;
        try {
            VerifyReport report = sample.engine().verify(DirectoryImage.DIRECTORY, options(disk));
            for (VerifyReport.FileReport file : report.files()) {
                found = file.damage().orElse(found);
            }
        } catch (CorruptionException e) {
            found = e;
        } catch (UnsupportedFormatException e) {
            return Optional.of("");
        }
        return Optional.ofNullable(found).map(damage -> blames(corruption, damage.file()) ? "" : damage.getMessage());
    }

    private static boolean blames(Corruption corruption, Path file) {
        return corruption.files().contains(String.valueOf(file.getFileName()));
    }

    private static StoreOptions options(SimulatedDisk disk) {
        return StoreOptions.defaults()
                .withMemtableBytes(StoreOptions.MIN_MEMTABLE_BYTES)
                .withDisk(disk);
    }
}
