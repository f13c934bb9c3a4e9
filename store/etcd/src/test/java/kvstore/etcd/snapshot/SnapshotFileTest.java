package kvstore.etcd.snapshot;

import static kvstore.etcd.testing.Requests.all;
import static kvstore.etcd.testing.Requests.bytes;
import static kvstore.etcd.testing.Requests.compact;
import static kvstore.etcd.testing.Requests.delete;
import static kvstore.etcd.testing.Requests.grant;
import static kvstore.etcd.testing.Requests.put;
import static kvstore.etcd.testing.Requests.txn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import kvstore.etcd.mvcc.Budget;
import kvstore.etcd.testing.LocalReplica;
import kvstore.etcd.v3.KeyValue;
import kvstore.io.AppendFile;
import kvstore.io.sim.SimulatedDisk;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The writer and the reader together. {@code SnapshotMigrationIT} tests each against etcd. */
class SnapshotFileTest {
    private static final int PAGE_BYTES = 4096;
    private static final int CHECKSUM_BYTES = 32;

    @AutoClose
    private final LocalReplica replica = new LocalReplica();

    private byte[] snapshot() throws IOException {
        return replica.read(Budget.UNLIMITED, keys -> {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            new SnapshotWriter(keys).writeTo(out);
            return out.toByteArray();
        });
    }

    private static SnapshotReader open(byte[] bytes) throws IOException {
        SimulatedDisk disk = new SimulatedDisk();
        Path directory = Path.of("/backups");
        disk.createDirectories(directory);
        try (AppendFile file = disk.create(directory.resolve("etcd.db"))) {
            file.append(bytes, 0, bytes.length);
        }
        return SnapshotReader.open(directory.resolve("etcd.db"), disk);
    }

    @Test
    void fileHasTheLiveKeysAndAllLeases() throws IOException {
        replica.apply(grant(-1, 60), grant(7, 600), put("z", "old"), put("gone", "1"), put("again", "1"));
        replica.apply(delete("gone"), delete("again"), txn(put("z", "").setLease(-1), put("again", "2")));
        replica.apply(put("large", "x".repeat(100_000)), put("last", "1"), delete("last"));
        List<KeyValue> keys = new ArrayList<>();
        Map<Long, Long> leases = new HashMap<>();

        try (SnapshotReader file = open(snapshot())) {
            file.readKeys(keys::add);
            file.readLeases(leases::put);
        }

        assertThat(keys).hasSize(3).hasSameElementsAs(replica.range(all()).getKvsList());
        assertThat(leases).isEqualTo(Map.of(-1L, 60L, 7L, 600L));
    }

    @Test
    void revisionOfAFinalDeletionIsKept() throws IOException {
        replica.apply(put("a", "1"), delete("a"), compact(3));
        replica.collectGarbage();

        try (SnapshotReader file = open(snapshot())) {
            assertThat(file.revision()).isEqualTo(3);
            assertThat(file.keyCount()).isZero();
        }
    }

    @Test
    @LongTest
    void largeDeletionInProgressIsNotInTheFile() throws IOException {
        replica.entry(IntStream.range(0, 12_000)
                .mapToObj(i -> LocalReplica.command(put("p/" + i, "")))
                .toList());
        long before = replica.revision();
        replica.apply(delete("p/"));
        replica.tick(1);

        try (SnapshotReader file = open(snapshot())) {
            assertThat(file.revision()).isEqualTo(before);
            assertThat(file.keyCount()).isEqualTo(12_000);
        }
    }

    @Test
    void everyBranchHasAtLeastTwoChildren() throws IOException {
        for (int count : IntStream.range(3, 30).toArray()) {
            BoltWriter.Bucket largeKeys = entries -> {
                for (int i = 0; i < count; i++) {
                    entries.add(bytes((100 + i) + "k".repeat(6_000)), ByteString.EMPTY);
                }
            };
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            new BoltWriter(new TreeMap<>(Map.of("b", largeKeys))).writeTo(out);

            ByteBuffer file = ByteBuffer.wrap(out.toByteArray()).order(ByteOrder.LITTLE_ENDIAN);
            assertThat(IntStream.iterate(0, at -> at < file.limit(), at -> at + (1 + file.getInt(at + 12)) * PAGE_BYTES)
                            .filter(at -> file.getShort(at + 8) == BoltFormat.BRANCH)
                            .map(at -> file.getShort(at + 10)))
                    .isNotEmpty()
                    .allMatch(children -> children >= 2);
        }
    }

    @ParameterizedTest
    @CsvSource({"1, does not end with a checksum", "32, does not end with a checksum", "4096, ends before its last page"
    })
    void truncatedFileIsRejected(int missingBytes, String problem) throws IOException {
        byte[] file = snapshot();

        assertThatThrownBy(() -> open(Arrays.copyOf(file, file.length - missingBytes)))
                .hasMessageContainingAll("etcd.db is corrupt or truncated", problem);
    }

    @Test
    void flippedBitIsRejected() throws IOException {
        byte[] file = snapshot();
        file[file.length / 2] ^= 1;

        assertThatThrownBy(() -> open(file)).hasMessageContaining("its checksum does not match");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 32, 2 * PAGE_BYTES + CHECKSUM_BYTES})
    void fileOfAnotherKindIsRejected(int size) {
        assertThatThrownBy(() -> open(new byte[size])).hasMessageContaining("etcd.db is not an etcd snapshot");
    }

    /** etcd computes the checksum when it sends the file, so corruption on its disk gets a valid one. */
    @Test
    @LongTest
    void corruptPageWithAValidChecksumNeverCrashesTheReader() throws IOException {
        replica.apply(grant(1, 60), put("a", "x".repeat(9_000)), put("b", "x".repeat(9_000)), put("c", ""));
        byte[] intact = snapshot();
        int end = intact.length - CHECKSUM_BYTES;
        List<IOException> rejections = new ArrayList<>();
        for (int page = 2; page < end / PAGE_BYTES; page++) {
            for (int offset = 0; offset < 64; offset++) {
                for (int value : new int[] {0, page, 0xFF}) { // its own number makes a branch its own child
                    byte[] file = intact.clone();
                    file[page * PAGE_BYTES + offset] = (byte) value;
                    ByteBuffer.wrap(file).put(end, SnapshotFormat.newDigest().digest(Arrays.copyOf(file, end)));
                    try {
                        open(file).close();
                    } catch (IOException e) {
                        rejections.add(e);
                    }
                }
            }
        }

        assertThat(rejections)
                .extracting(IOException::getMessage)
                .allMatch(message -> message.contains("is corrupt or truncated"))
                .anyMatch(message -> message.contains("do not form a tree"));
    }

    @Test
    void fileHasTheMembershipKeyByWhichEtcdDetectsItsVersion() throws IOException {
        assertThat(new String(snapshot(), StandardCharsets.ISO_8859_1)).contains("confState{}");
    }
}
