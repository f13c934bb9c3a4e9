package kvstore.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AtomicFileTest {
    @TempDir
    Path temporary;

    private Path file = Path.of("unused");

    @BeforeEach
    void anOldFile() throws IOException {
        file = Files.writeString(temporary.resolve("file"), "old");
    }

    @Test
    void replacedFileKeepsItsPermissions() throws IOException {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw--w----"));

        AtomicFile.write(file, out -> out.print("new"));

        assertThat(file).hasContent("new");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw--w----");
    }

    @Test
    void aPrivateFileIsPrivateBeforeItIsFinished() throws IOException {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));

        AtomicFile.write(file, out -> {
            try (var files = Files.list(temporary)) {
                for (Path unfinished : files.toList()) {
                    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(unfinished)))
                            .isEqualTo("rw-------");
                }
            }
        });
    }

    @Test
    void linksStayAndTheirTargetIsReplaced() throws IOException {
        Path directory = Files.createDirectory(temporary.resolve("directory"));
        Path link = Files.createSymbolicLink(directory.resolve("link"), Path.of("../file"));
        Path first = Files.createSymbolicLink(temporary.resolve("first"), link);

        AtomicFile.write(first, out -> out.print("new"));

        assertThat(first).isSymbolicLink();
        assertThat(link).isSymbolicLink();
        assertThat(file).hasContent("new").isRegularFile();
        assertThat(directory).isDirectoryNotContaining("glob:**.part");
    }

    @Test
    void installReplacesALinkAndLeavesItsTarget() throws IOException {
        Path link = Files.createSymbolicLink(temporary.resolve("link"), file);

        AtomicFile.install(link, new byte[] {'x'});

        assertThat(link).hasContent("x");
        assertThat(file).hasContent("old");
    }

    @Test
    void linkToNoFileYetMakesIt() throws IOException {
        Path link = Files.createSymbolicLink(temporary.resolve("link"), Path.of("new"));

        AtomicFile.write(link, out -> out.print("new"));

        assertThat(link).isSymbolicLink();
        assertThat(temporary.resolve("new")).hasContent("new");
    }

    @Test
    void linksThatLeadRoundInACircleAreRefused() throws IOException {
        Path link = Files.createSymbolicLink(temporary.resolve("link"), Path.of("other"));
        Files.createSymbolicLink(temporary.resolve("other"), Path.of("link"));

        assertThatThrownBy(() -> AtomicFile.write(link, out -> {})).hasMessageContaining("form a loop");
    }

    @Test
    void openDescriptorIsWrittenToAndNotReplaced() throws IOException {
        assumeTrue(Files.exists(Path.of("/proc/self/fd")));
        Path link = Files.createSymbolicLink(temporary.resolve("link"), Path.of("/proc/self/fd/1"));

        assertThat(Destination.of(link).isStream()).isTrue();
        assertThat(Destination.of(Path.of("/dev/null")).isStream()).isTrue();
        assertThat(Destination.of(file).isStream()).isFalse();
    }

    @Test
    void failureLeavesTheOldFileAndNothingBeside() {
        assertThatThrownBy(() -> AtomicFile.write(file, out -> {
                    out.print("half");
                    throw new IOException("no more");
                }))
                .hasMessage("no more");

        assertThat(file).hasContent("old");
        assertThat(temporary).isDirectoryNotContaining("glob:**.part");
    }
}
