package kvstore.bench.disk;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DiskMainTest {
    @ParameterizedTest
    @ValueSource(doubles = {0, -1, Double.NaN})
    void sizeWithoutKeysIsRejected(double size, @TempDir Path directory) {
        DiskMain command = new DiskMain();
        command.peer = "lsm";
        command.directory = directory;
        command.size = size;

        assertThatIllegalArgumentException().isThrownBy(command::call).withMessageContaining("--size");
    }
}
