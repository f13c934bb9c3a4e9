package kvstore.simple.leveled;

import static kvstore.simple.check.Fixtures.DATA;
import static kvstore.simple.check.Fixtures.directory;
import static kvstore.simple.check.Fixtures.flipped;
import static kvstore.simple.check.Fixtures.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import kvstore.CorruptionException;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.io.sim.CrashState;
import kvstore.io.sim.SimulatedDisk;
import org.junit.jupiter.api.Test;

class SimpleManifestTest {
    private final SimulatedDisk disk = new SimulatedDisk();
    private final DataDirectory directory = directory(disk);

    @Test
    void latestListIsReadBack() throws IOException {
        Map<Long, Integer> many = new TreeMap<>();
        IntStream.range(0, 5000).forEach(i -> many.put((long) i << 24, i % Version.LEVELS));

        for (Map<Long, Integer> tables : List.of(Map.of(7L, 1, 9L, 0), many, Map.<Long, Integer>of())) {
            ManifestFile.write(directory, tables);
            assertThat(ManifestFile.read(directory)).isEqualTo(tables);
        }
    }

    @Test
    void anyFlippedByteIsCorruption() throws IOException {
        ManifestFile.write(directory, Map.of(17L, 1));
        byte[] file = disk.bytesOf(DATA.resolve(FileNames.MANIFEST));

        for (int at = 0; at < file.length; at++) {
            write(disk, FileNames.MANIFEST, flipped(file, at));
            assertThatThrownBy(() -> ManifestFile.read(directory)).isInstanceOf(CorruptionException.class);
        }
    }

    @Test
    void powerCutLeavesTheOldListOrTheNewOne() throws IOException {
        ManifestFile.write(directory, Map.of(1L, 0));
        int start = disk.operationCount();
        ManifestFile.write(directory, Map.of(2L, 1));

        for (int cut = start; cut <= disk.operationCount(); cut++) {
            for (CrashState state : disk.history().statesAfter(cut, 2)) {
                assertThat(ManifestFile.read(directory(state.disk()))).isIn(Map.of(1L, 0), Map.of(2L, 1));
            }
        }
    }
}
