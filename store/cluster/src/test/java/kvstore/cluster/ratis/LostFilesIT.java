package kvstore.cluster.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import kvstore.CorruptionException;
import kvstore.cluster.state.Directories;
import kvstore.io.RealDisk;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Startup of a member whose files were lost or changed while it was down. */
@Timeout(600)
@LongTest
class LostFilesIT {
    private static final String NAME = "n1";

    @TempDir
    private Path directory;

    private TestGroup group;

    @BeforeEach
    void writeAndStop() throws Exception {
        group = new TestGroup(directory, 1);
        group.startAll();
        group.write(TestGroup.put("a", "1"));
        group.stop(NAME);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "log", "data"})
    void aMemberWithoutItsPastDoesNotStart(String deleted) throws IOException {
        Directories.remove(RealDisk.instance(), group.directoryOf(NAME).resolve(deleted));

        assertThatThrownBy(() -> group.start(NAME))
                .isInstanceOf(CorruptionException.class)
                .hasMessageContaining("kv cluster replace");
        assertThatThrownBy(() -> group.start(NAME)).as("a second attempt").isInstanceOf(IOException.class);
    }

    @Test
    void aMemberOfAnEarlierVersionStarts() throws Exception {
        Files.delete(directory.resolve(NAME + ".watermark"));

        group.start(NAME);

        assertThat(TestGroup.get(group.leader(), "a")).isEqualTo("1");
        group.close();
    }

    @Test
    void logThatStartsAfterTheEndOfTheStoreIsCorrupt(@TempDir Path earlier) throws Exception {
        Path data = group.directoryOf(NAME).resolve("data/state-1");
        for (String name : RealDisk.instance().list(data)) {
            Files.copy(data.resolve(name), earlier.resolve(name));
        }
        for (int term = 0; term < 2; term++) {
            group.start(NAME);
            group.write(TestGroup.put("a", "2"));
            group.stop(NAME);
        }
        Directories.remove(RealDisk.instance(), data);
        Files.move(earlier, data); // as if the later writes had not been flushed
        for (LogSegment segment : group.logOf(NAME)) {
            if (!segment.isOpen()) {
                Files.delete(segment.path());
            }
        }

        assertThatThrownBy(() -> group.start(NAME))
                .isInstanceOf(DamagedStoreException.class)
                .hasMessageContaining("a segment of the log is missing");
    }

    @Test
    void aMemberWithATornTailStarts() throws Exception {
        Path newest = group.logOf(NAME).get(0).path();
        byte[] written = Files.readAllBytes(newest);
        byte[] torn = Arrays.copyOf(written, written.length + 8_192);
        System.arraycopy(written, 8, torn, written.length, 20); // the beginning of an entry, and then zeros
        Files.write(newest, torn);

        group.start(NAME);

        assertThat(TestGroup.get(group.leader(), "a")).isEqualTo("1");
        group.close();
    }

    @Test
    void memberWhoseConfigurationIsNeitherRecordedNorInItsLogDoesNotStart() throws Exception {
        Path segment = group.logOf(NAME).get(0).path();
        RatisLog.write(segment, 0, 1, 1, 1, 1, 1, 1); // no configuration entry, as after a purge
        for (String suffix : List.of("", ".forced", ".forced.copy")) {
            Files.delete(segment.resolveSibling("raft-meta.conf" + suffix));
        }

        assertThatThrownBy(() -> group.start(NAME))
                .isInstanceOf(CorruptionException.class)
                .hasMessageContainingAll("raft-meta.conf.forced", "kv cluster replace");
    }

    @Test
    void aDamagedLogIsRefusedInPlainWords() throws Exception {
        Path newest = group.logOf(NAME).get(0).path();
        byte[] written = Files.readAllBytes(newest);
        written[written.length - 10] ^= 1;
        Files.write(newest, written);

        assertThatThrownBy(() -> group.start(NAME))
                .hasMessageStartingWith("damaged file " + newest + " at offset ")
                .hasMessageContaining("kv cluster replace");
    }
}
