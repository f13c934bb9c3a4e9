package kvstore.admin.inspect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.cli.terminal.Output;
import kvstore.fields.Field;
import kvstore.fields.FieldType;
import kvstore.fields.Validity;
import kvstore.io.ReadFile;
import kvstore.io.RealDisk;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InspectionTest {
    private static final Inspection.Extent ALL = new Inspection.Extent(0, Long.MAX_VALUE, true);

    @TempDir
    Path directory;

    private byte[] before = new byte[0];
    private byte[] after = new byte[0];

    @BeforeEach
    void writeALogAndThenMoreOfIt() throws IOException {
        before = logWith("first");
        after = logWith("second");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--hex", "--html", "--json"})
    void logThatGrowsMeanwhileIsShownAsItWasAtFirst(String form) throws IOException {
        String shown = shown(new Growing(before.length, after), form);

        assertThat(shown).isEqualTo(shown(new Growing(before.length, before), form));
        assertThat(shown).contains("first").doesNotContain("second");
    }

    @Test
    void bytesPastTheEndAreRejected() throws IOException {
        FieldBytes bytes = new FieldBytes(new Growing(before.length, after));
        Field pastTheEnd = new Field(before.length - 1, 2, "bytes", FieldType.BYTES, "", Validity.none());

        assertThatThrownBy(() -> bytes.of(pastTheEnd, 0, 2)).hasMessageContaining("size=" + before.length);
    }

    private byte[] logWith(String key) throws IOException {
        try (KeyValueStore store = StorageEngine.named("map").open(directory, StoreOptions.defaults())) {
            store.put(key.getBytes(UTF_8), new byte[100]);
        }
        return Files.readAllBytes(directory.resolve("wal.log"));
    }

    private static String shown(ReadFile file, String form) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Inspection inspection =
                new Inspection(RealDisk.instance(), Path.of("wal.log"), file, FileKind.LOG, new Output(out));
        switch (form) {
            case "--hex" -> inspection.dump(ALL, new HexDump.Look(true, false));
            case "--html" -> inspection.page(ALL);
            default -> inspection.json(ALL);
        }
        return out.toString(UTF_8);
    }

    /** A file that has grown to its full size by the second size query. */
    private static final class Growing implements ReadFile {
        private final byte[] bytes;
        private long size;

        Growing(long size, byte[] bytes) {
            this.size = size;
            this.bytes = bytes;
        }

        @Override
        public void read(long position, byte[] into, int offset, int length) {
            System.arraycopy(bytes, (int) position, into, offset, length);
        }

        @Override
        public long size() {
            long now = size;
            size = bytes.length;
            return now;
        }

        @Override
        public void close() {}
    }
}
