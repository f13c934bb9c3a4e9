package kvstore.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kvstore.directory.FileNames;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class PersistentOptionTest {
    @TempDir
    private Path directory;

    @Test
    void valueIsKeptUntilItIsDeleted() throws IOException {
        PersistentOption.REDIS_PORT.write(directory, "6379");
        assertThat(PersistentOption.REDIS_PORT.read(directory)).hasValue("6379");

        PersistentOption.REDIS_PORT.delete(directory);
        assertThat(PersistentOption.REDIS_PORT.read(directory)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "CERTS, CERTS, /certs",
        "ZONE, ZONE, north",
        "REDIS_PORT, REDIS, 1",
        "HTTP_PORT, HTTP, 2",
        "ETCD_PORT, ETCD, 3",
        "ELECTION_TIMEOUT, ELECTION_TIMEOUT, 2s"
    })
    void releasedFilesKeepTheirFormat(PersistentOption option, String file, String value) throws IOException {
        option.write(directory, value);

        assertThat(Files.readString(directory.resolve(file))).isEqualTo(value + "\n");
    }

    @Test
    void tornWriteKeepsTheOldValueAndDoesNotBlockTheNext() throws IOException {
        PersistentOption.ZONE.write(directory, "north");
        Files.writeString(directory.resolve(FileNames.temporary("ZONE")), "sou");
        assertThat(PersistentOption.ZONE.read(directory)).hasValue("north");

        PersistentOption.ZONE.write(directory, "south");

        assertThat(PersistentOption.ZONE.read(directory)).hasValue("south");
    }

    @ParameterizedTest
    @EnumSource
    void zeroedFileIsReportedWithItsOption(PersistentOption option) throws IOException {
        option.write(directory, "\0\0\0\0");

        assertThatIOException()
                .isThrownBy(() -> option.read(directory))
                .withMessageContainingAll(directory.toString(), option.flag());
    }
}
