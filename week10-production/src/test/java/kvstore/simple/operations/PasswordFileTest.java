package kvstore.simple.operations;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static kvstore.simple.check.Fixtures.DATA;
import static kvstore.simple.operations.Stores.ITERATIONS;
import static kvstore.simple.operations.Stores.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import kvstore.io.sim.SimulatedDisk;
import org.junit.jupiter.api.Test;

class PasswordFileTest {
    private final SimulatedDisk disk = new SimulatedDisk();
    private final PasswordFile file = new PasswordFile(disk, DATA);

    @Test
    void storedHashVerifiesThePasswordWithoutContainingIt() throws IOException {
        file.write(PasswordHash.of(PASSWORD, ITERATIONS));

        assertThat(file.open(null).matches(PASSWORD)).isTrue();
        assertThat(new String(disk.bytesOf(DATA.resolve("PASSWORD")), ISO_8859_1))
                .doesNotContain(PASSWORD);
    }

    @Test
    void serverWithoutAPasswordDoesNotStart() {
        assertThatThrownBy(() -> file.open(null)).hasMessageContaining(PasswordFile.VARIABLE);
    }

    @Test
    void shortPasswordIsRejectedAndTheOldOneStays() throws IOException {
        file.write(PasswordHash.of(PASSWORD, ITERATIONS));

        assertThatThrownBy(() -> file.open("short")).isInstanceOf(IllegalArgumentException.class);

        assertThat(file.open(null).matches(PASSWORD)).isTrue();
    }
}
