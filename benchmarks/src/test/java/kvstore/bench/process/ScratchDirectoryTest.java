package kvstore.bench.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScratchDirectoryTest {
    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    private final List<String> told = new ArrayList<>();

    @Test
    void nothingIsLeftWhenItIsClosed() throws IOException {
        try (ScratchDirectory place = ScratchDirectory.in(directory, "compare")) {
            place.mark();
            Files.writeString(place.path().resolve("some"), "data");
        }

        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void leftoversOfAKilledComparisonAreRemovedAndReported() throws Exception {
        Process other = other();
        Path left = only(directory);
        other.destroyForcibly().waitFor();

        try (ScratchDirectory place = ScratchDirectory.in(directory, "compare")) {
            place.removeLeftOvers("a comparison", told::add);

            assertThat(told).containsExactly("removed " + left + ", which a comparison that was killed had left");
            assertThat(directory.toFile().list())
                    .containsExactly(String.valueOf(place.path().getFileName()));
        }
    }

    @Test
    void directoryOfARunningComparisonIsKept() throws Exception {
        Process other = other();
        Path used = only(directory);

        try (ScratchDirectory place = ScratchDirectory.in(directory, "compare")) {
            place.removeLeftOvers("a comparison", told::add);

            assertThat(told).isEmpty();
            assertThat(used.resolve("store/data")).hasContent("entries");
        } finally {
            other.destroyForcibly().waitFor();
        }
    }

    @Test
    void twoOfOneProcessLeaveEachOtherAlone() throws Exception {
        try (ScratchDirectory first = ScratchDirectory.in(directory, "compare");
                ScratchDirectory second = ScratchDirectory.in(directory, "compare")) {
            second.mark();
            first.removeLeftOvers("a comparison", told::add);
            second.removeLeftOvers("a comparison", told::add);

            assertThat(told).isEmpty();
            assertThat(first.path()).isDirectory();
            assertThat(second.path()).isDirectory();
        }
    }

    @Test
    void filesOfUncertainOwnershipAreKept() throws IOException {
        Path unmarked = Files.createDirectory(directory.resolve("kv-bench-compare-1"));
        Path file = Files.writeString(directory.resolve("kv-bench-compare-2"), "letter");
        Path elsewhere = Files.createDirectory(directory.resolve("elsewhere"));
        Files.writeString(elsewhere.resolve("owner"), "process 1");
        Path link = Files.createSymbolicLink(directory.resolve("kv-bench-compare-3"), elsewhere);
        Path linked = Files.createDirectory(directory.resolve("kv-bench-compare-4"));
        Files.createSymbolicLink(linked.resolve("owner"), file);

        try (ScratchDirectory place = ScratchDirectory.in(directory, "compare")) {
            place.removeLeftOvers("a comparison", told::add);
        }

        assertThat(told).isEmpty();
        assertThat(unmarked).isDirectory();
        assertThat(file).hasContent("letter");
        assertThat(link).isSymbolicLink();
        assertThat(elsewhere.resolve("owner")).exists();
        assertThat(linked).isDirectory();
    }

    /** Starts a process that owns a non-empty directory. */
    private Process other() throws IOException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx64m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        ScratchDirectoryTest.class.getName(),
                        directory.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        assertThat(process.getInputStream().read()).isEqualTo('w');
        return process;
    }

    private static Path only(Path directory) throws IOException {
        try (var all = Files.list(directory)) {
            List<Path> list = all.toList();
            assertThat(list).hasSize(1);
            return list.get(0);
        }
    }

    /** Entry point of the child process that the tests start. */
    public static void main(String[] arguments) throws Exception {
        try (ScratchDirectory place = ScratchDirectory.in(Path.of(arguments[0]), "compare")) {
            place.mark();
            Path store = Files.createDirectory(place.path().resolve("store"));
            Files.writeString(store.resolve("data"), "entries");
            System.out.println("works");
            Thread.sleep(Long.MAX_VALUE);
        }
    }
}
