package kvstore;

/**
 * How {@link KeyValueStore#checkpoint(java.nio.file.Path, CheckpointMode)} copies tables, which are immutable once
 * written.
 */
public enum CheckpointMode {
    /**
     * Copies the files, so that corruption of one store cannot affect the other. Each table is first read to
     * verify its checksums. XFS clones the files, which takes almost no space.
     */
    COPY,

    /**
     * Creates hard links, which takes almost no time or space. The two stores then share the files. Neither store
     * modifies them, but a bad sector corrupts both stores, as does a program that overwrites a shared file in place,
     * such as {@code cp}. Tables are copied if the file system does not support hard links.
     */
    HARD_LINK
}
