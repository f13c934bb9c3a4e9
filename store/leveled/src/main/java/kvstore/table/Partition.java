package kvstore.table;

import java.io.IOException;

/** The index of consecutive blocks, which it numbers from 0. Immutable. */
record Partition(PartitionHandle handle, BlockIndex index) {
    /** Reads and verifies a partition. */
    static Partition read(TableFile file, PartitionHandle handle) throws IOException {
        IndexSection section = IndexSection.of(file.path(), handle, file.readIndex(handle));
        return new Partition(handle, section.load(handle.blocks(), handle.source()));
    }
}
