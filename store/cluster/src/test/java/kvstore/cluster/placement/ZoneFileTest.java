package kvstore.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import kvstore.io.RealDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ZoneFileTest {
    private static final Map<String, String> ZONES = Map.of("n1-aaaaaa", "rack 1", "n2-bbbbbb", "");

    @TempDir
    private Path directory;

    @Test
    void zonesSurviveARestart() {
        file().keep(ZONES);

        assertThat(file().read()).isEqualTo(ZONES);
    }

    @Test
    void corruptFileCountsAsEmptyAndIsRewritten() throws IOException {
        file().keep(ZONES);
        Path path = directory.resolve("ZONES");
        Files.writeString(path, Files.readString(path).replace("rack 1", "rack 2"));
        ZoneFile restarted = file();

        assertThat(restarted.read()).isEmpty();
        restarted.keep(ZONES);
        assertThat(file().read()).isEqualTo(ZONES);
    }

    private ZoneFile file() {
        return new ZoneFile(directory, RealDisk.instance());
    }
}
