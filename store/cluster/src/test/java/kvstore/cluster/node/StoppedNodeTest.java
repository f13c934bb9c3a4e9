package kvstore.cluster.node;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import kvstore.CorruptionException;
import kvstore.StoreOptions;
import kvstore.cluster.members.NodeIdentity;
import kvstore.cluster.state.BitFlips;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.state.StateDirectories;
import kvstore.cluster.v1.LogEntry;
import kvstore.cluster.v1.Member;
import kvstore.codec.LittleEndian;
import kvstore.io.Disk;
import kvstore.io.RealDisk;
import kvstore.net.v1.Change;
import kvstore.net.v1.Write;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoppedNodeTest {
    private static final Disk DISK = RealDisk.instance();
    private static final int FOOTER_BYTES = 48;
    private static final long PAGE_BYTES = 4096;
    private static final int FLIPPED_PAGES = 8;

    /** Enough for 19 filter pages, of which opening the store reads only a few. */
    private static final int KEYS = 60_000;

    @TempDir
    private Path directory;

    @Test
    void verificationFindsCorruptFilterPagesThatNoScanReads() throws IOException {
        Path node = Files.createDirectory(directory.resolve("node"));
        Member self = TestCluster.newMember("n1");
        UUID group = UUID.randomUUID();
        new NodeIdentity(UUID.randomUUID(), group, self, List.of(self)).write(node, DISK);
        Path state = new StateDirectories(node.resolve(group.toString()).resolve("data"), DISK).current();
        StoreOptions options = StoreOptions.defaults();
        Write.Builder write = Write.newBuilder();
        for (int key = 0; key < KEYS; key++) {
            write.addChanges(Change.newBuilder()
                    .setKey(ByteString.copyFromUtf8("key" + key))
                    .setValue(ByteString.copyFromUtf8("value" + key)));
        }
        try (GroupStore store = GroupStore.open(state, options)) {
            store.apply(1, 1, LogEntry.newBuilder().addWrites(write).build());
        }
        StoppedNode.in(node, DISK)
                .openVerified(group.toString(), directory.resolve("intact"), options)
                .close();
        Path table = BitFlips.tablesIn(state).get(0);
        byte[] bytes = Files.readAllBytes(table);
        long endOfPages = LittleEndian.getLong(bytes, bytes.length - FOOTER_BYTES);

        for (int page = 0; page < FLIPPED_PAGES; page++) {
            Path scratch = directory.resolve("scratch" + page);
            BitFlips.flip(table, endOfPages - 1 - page * PAGE_BYTES);

            assertThatThrownBy(() -> StoppedNode.in(node, DISK)
                            .openVerified(group.toString(), scratch, options)
                            .close())
                    .isInstanceOf(CorruptionException.class)
                    .hasMessageContaining(table.toString());
            Files.write(table, bytes);
        }
    }
}
