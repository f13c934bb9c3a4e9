package kvstore.io.sim;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import kvstore.io.AppendFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which states a power cut may leave. Each test covers one rule of the crash model. */
class CrashStatesTest {
    private static final Path DIRECTORY = Path.of("/data");
    private static final Path FILE = DIRECTORY.resolve("file");
    private static final Path OTHER = DIRECTORY.resolve("other");

    private final SimulatedDisk disk = new SimulatedDisk();

    @BeforeEach
    void makeDirectory() throws IOException {
        disk.createDirectories(DIRECTORY);
    }

    @Test
    void syncedBytesUnderASyncedNameAlwaysSurvive() throws IOException {
        AppendFile file = disk.create(FILE);
        append(file, "safe");
        file.force();
        disk.forceDirectory(DIRECTORY);
        append(file, "gone?");

        assertThat(contentsAfterCrash()).allSatisfy(text -> assertThat(text).startsWith("safe"));
    }

    @Test
    void fileFsyncDoesNotMakeItsNameDurable() throws IOException {
        AppendFile file = disk.create(FILE);
        append(file, "safe");
        file.force();

        assertThat(contentsAfterCrash()).contains("-", "safe");
    }

    @Test
    void directoryFsyncDoesNotMakeFileContentsDurable() throws IOException {
        append(disk.create(FILE), "ab");
        disk.forceDirectory(DIRECTORY);

        assertThat(contentsAfterCrash()).contains("", "a", "ab", "\0\0").doesNotContain("-");
    }

    @Test
    void unsyncedAppendMayBeIntactTornZeroedCorruptOrLost() throws IOException {
        AppendFile file = disk.create(FILE);
        append(file, "safe");
        file.force();
        disk.forceDirectory(DIRECTORY);
        append(file, "abcd");

        assertThat(contentsAfterCrash())
                .contains("safe", "safea", "safeab", "safeabc", "safeabcd", "safe\0\0\0\0", "safe`bcd")
                .doesNotContain("-");
    }

    @Test
    void lostAppendBeforeASurvivingOneLeavesZeros() throws IOException {
        AppendFile file = disk.create(FILE);
        disk.forceDirectory(DIRECTORY);
        append(file, "ab");
        append(file, "cd");

        assertThat(contentsAfterCrash()).contains("\0\0cd");
    }

    @Test
    void unsyncedRenameMayBeLost() throws IOException {
        create(FILE, "old");
        create(OTHER, "new");
        disk.forceDirectory(DIRECTORY);
        disk.rename(OTHER, FILE);

        assertThat(listingsAfterCrash()).containsOnly("file=old other=new", "file=new");
    }

    @Test
    void syncedRenameSurvives() throws IOException {
        create(FILE, "old");
        create(OTHER, "new");
        disk.rename(OTHER, FILE);
        disk.forceDirectory(DIRECTORY);

        assertThat(listingsAfterCrash()).containsOnly("file=new");
    }

    @Test
    void aRenameMayReachTheDiskBeforeTheBytesOfTheFile() throws IOException {
        create(FILE, "old");
        disk.forceDirectory(DIRECTORY);
        append(disk.create(OTHER), "new");
        disk.rename(OTHER, FILE);

        assertThat(listingsAfterCrash()).contains("file=");
    }

    @Test
    void deletionMayReachTheDiskBeforeTheReplacementFile() throws IOException {
        create(FILE, "old");
        disk.forceDirectory(DIRECTORY);
        create(OTHER, "new");
        disk.delete(FILE);

        assertThat(listingsAfterCrash()).contains("", "file=old", "other=new", "file=old other=new");
    }

    @Test
    void renameAcrossDirectoriesNeedsAnFsyncOfBoth() throws IOException {
        Path below = DIRECTORY.resolve("below");
        disk.createDirectories(below);
        create(FILE, "it");
        disk.forceDirectory(DIRECTORY);
        disk.rename(FILE, below.resolve("file"));
        disk.forceDirectory(below);
        int before = disk.operationCount();
        disk.forceDirectory(DIRECTORY);

        assertThat(disk.history().pendingAfter(before)).hasSize(1);
        assertThat(disk.history().pendingAfter(before + 1)).isEmpty();
    }

    @Test
    void lostDirectoryLosesItsFiles() throws IOException {
        Path below = DIRECTORY.resolve("below");
        int created = disk.operationCount() + 1;
        disk.createDirectories(below);
        create(below.resolve("file"), "it");
        disk.forceDirectory(below);
        DiskHistory history = disk.history();

        SimulatedDisk after = history.state("after " + (created + 1) + ": none").disk();

        assertThat(history.operations().get(created)).isInstanceOf(DiskOperation.CreateDirectory.class);
        assertThat(after.exists(below)).isFalse();
        after.createDirectories(below);
        assertThat(after.list(below)).isEmpty();
    }

    @Test
    void dataLostByAFailedFsyncStaysLost() throws IOException {
        AppendFile file = disk.create(FILE);
        disk.forceDirectory(DIRECTORY);
        append(file, "ab");
        disk.inject(Fault.at(1).on(OperationKind.FORCE));
        assertThatThrownBy(file::force).isInstanceOf(IOException.class);

        file.force();

        assertThat(contentsAfterCrash()).contains("", "ab");
    }

    @Test
    void killKeepsAllDataButSyncsNothing() throws IOException {
        Closeable lock = disk.lock(OTHER);
        append(disk.create(FILE), "ab");

        SimulatedDisk killed = disk.killed();

        assertThat(lock).isNotNull();
        assertThat(killed.bytesOf(FILE)).asString(UTF_8).isEqualTo("ab");
        killed.lock(OTHER).close();
        DiskHistory history = killed.history();
        assertThat(history.pendingAfter(killed.operationCount())).hasSize(3);
    }

    @Test
    void killedDiskIsIndependentOfItsOrigin() throws IOException {
        AppendFile file = disk.create(FILE);
        append(file, "ab");

        SimulatedDisk killed = disk.killed();
        append(file, "cd");
        append(killed.openLog(FILE, 2), "ef");

        assertThat(disk.bytesOf(FILE)).asString(UTF_8).isEqualTo("abcd");
        assertThat(killed.bytesOf(FILE)).asString(UTF_8).isEqualTo("abef");
    }

    @Test
    void dataThatSurvivedACrashIsDurable() throws IOException {
        append(disk.create(FILE), "ab");
        DiskHistory history = disk.history();
        SimulatedDisk after =
                history.state("after " + disk.operationCount() + ": all").disk();

        append(after.openLog(FILE, 2), "cd");
        SimulatedDisk later = after.history().state("after 1: none").disk();

        assertThat(later.bytesOf(FILE)).asString(UTF_8).isEqualTo("ab");
    }

    @Test
    void survivingEmptyFileSharesNoDataWithANewFile() throws IOException {
        disk.create(FILE).close();
        disk.forceDirectory(DIRECTORY);
        SimulatedDisk after = disk.history()
                .state("after " + disk.operationCount() + ": none")
                .disk();

        append(after.create(OTHER), "ab");

        assertThat(after.bytesOf(FILE)).isEmpty();
    }

    @Test
    void stateIsReproducibleFromItsDescription() throws IOException {
        AppendFile file = disk.create(FILE);
        append(file, "abcdef");
        append(file, "ghi");
        disk.rename(FILE, OTHER);
        DiskHistory history = disk.history();

        for (CrashState state : history.statesAfter(disk.operationCount(), 20)) {
            CrashState again = history.state(state.toString());

            assertThat(again).hasToString(state.toString());
            assertThat(describe(again.disk())).as(state.toString()).isEqualTo(describe(state.disk()));
        }
    }

    @Test
    void stateTextShowsLastOperationsAndSurvivingFiles() throws IOException {
        create(FILE, "old");
        disk.forceDirectory(DIRECTORY);
        append(disk.create(OTHER), "new");

        assertThat(disk.history().state("after 8: torn 7 at 1").describe()).isEqualTo("""
                after 8: torn 7 at 1
                The power went after these operations:
                  0 create directory data
                  1 force directory /
                  2 create file
                  3 append 3 bytes at 0 to file
                  4 force file
                  5 force directory data
                  6 create other, not forced: whole
                  7 append 3 bytes at 0 to other, not forced: torn at 1
                Left on the disk:
                  file, 3 bytes
                  other, 1 bytes""");
    }

    @Test
    void stateTextAbbreviatesALongHistory() throws IOException {
        for (int i = 0; i < 30; i++) {
            create(DIRECTORY.resolve("file" + i), "it");
        }

        CrashState state = disk.history().state("after " + disk.operationCount() + ": all");

        assertThat(state.describe().lines()).hasSizeLessThan(20).contains("  and 24 more");
    }

    @Test
    void invalidDescriptionIsRejected() {
        DiskHistory history = disk.history();

        for (String wrong : List.of("", "after", "after 1: nonsense", "after 99: all", "after 2: only 0")) {
            assertThatThrownBy(() -> history.state(wrong)).as(wrong).isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void descriptionWithInapplicableDetailsIsRejected() throws IOException {
        AppendFile file = disk.create(FILE);
        append(file, "abcdef");
        disk.rename(FILE, OTHER);
        DiskHistory history = disk.history();
        int end = disk.operationCount();
        int written = end - 2;
        int renamed = end - 1;

        for (String wrong : List.of(
                "none 7",
                "all at 3",
                "only " + written + " at 2",
                "torn " + written + " at 6",
                "flipped " + written + " at 6",
                "torn " + renamed + " at 1",
                "zeroed " + renamed)) {
            String description = "after " + end + ": " + wrong;
            assertThatThrownBy(() -> history.state(description)).as(wrong).isInstanceOf(IllegalArgumentException.class);
        }
        assertThat(history.state("after " + end + ": flipped " + written + " at 5"))
                .hasToString("after " + end + ": flipped " + written + " at 5");
    }

    @Test
    void eachStateHasAUniqueDescription() throws IOException {
        AppendFile file = disk.create(FILE);
        append(file, "a");
        append(file, "bc");
        append(file, "x".repeat(2000));

        List<String> names = new ArrayList<>();
        disk.history().statesAfter(disk.operationCount(), 5).forEach(state -> names.add(state.toString()));

        assertThat(names).doesNotHaveDuplicates().contains("after 6: torn 5 at 1536");
    }

    /** Returns every possible content of the file after a power cut following the last operation; "-" means no file. */
    private Set<String> contentsAfterCrash() throws IOException {
        Set<String> contents = new TreeSet<>();
        for (CrashState state : disk.history().statesAfter(disk.operationCount(), 10)) {
            SimulatedDisk after = state.disk();
            contents.add(after.exists(FILE) ? new String(after.bytesOf(FILE), UTF_8) : "-");
        }
        return contents;
    }

    private Set<String> listingsAfterCrash() throws IOException {
        Set<String> listings = new TreeSet<>();
        for (CrashState state : disk.history().statesAfter(disk.operationCount(), 10)) {
            listings.add(describe(state.disk()));
        }
        return listings;
    }

    private static String describe(SimulatedDisk disk) throws IOException {
        List<String> files = new ArrayList<>();
        for (String name : disk.list(DIRECTORY)) {
            files.add(name + "=" + new String(disk.bytesOf(DIRECTORY.resolve(name)), UTF_8));
        }
        return String.join(" ", files);
    }

    /** Creates a file whose content is durable but whose directory entry is not. */
    private void create(Path path, String text) throws IOException {
        try (AppendFile file = disk.create(path)) {
            append(file, text);
            file.force();
        }
    }

    private static void append(AppendFile file, String text) throws IOException {
        file.append(text.getBytes(UTF_8), 0, text.length());
    }
}
