package kvstore.cluster.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.StoreOptions;
import kvstore.io.ReadFile;
import kvstore.io.RealDisk;
import kvstore.table.BlockTable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GroupTableFormatTest {
    @TempDir
    private Path directory;

    @Test
    void toolsThatOpenAGroupWriteTablesThatThePreviousReleaseReads() throws IOException {
        assertThat(writesPartitions(StoreOptions.defaults())).isFalse();
    }

    @Test
    void nodeMayAllowPartitions() throws IOException {
        assertThat(writesPartitions(StoreOptions.defaults().withPartitioning(() -> true)))
                .isTrue();
    }

    private boolean writesPartitions(StoreOptions options) throws IOException {
        try (GroupStore store = GroupStore.open(directory, options)) {
            for (int index = 1; index <= 10; index++) {
                store.apply(1, index, BitFlips.put("key" + index));
            }
        }
        try (ReadFile table =
                RealDisk.instance().openRead(BitFlips.tablesIn(directory).get(0))) {
            return BlockTable.isPartitioned(table);
        }
    }
}
