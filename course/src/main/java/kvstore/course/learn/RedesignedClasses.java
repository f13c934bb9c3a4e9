package kvstore.course.learn;

import java.util.Map;

/**
 * The classes whose fields have changed so that the method bodies of an earlier version no longer compile. That affects
 * only a copy with signatures, in which the student has also written the methods that are otherwise given.
 */
final class RedesignedClasses {
    /** For each file, a text that only its redesigned version has. */
    private static final Map<String, String> MARKS = Map.of(
            "simple/lsm/ChunkInput.java", "record Chunk(",
            "simple/lsm/MemTable.java", "final byte[] key;",
            "simple/leveled/Block.java", "keyOffsets",
            "simple/leveled/CompressedTable.java", "isDeflated",
            "simple/leveled/CompressedTableWriter.java", "boolean compresses",
            "simple/leveled/LeveledTables.java", "mergeStart");

    private RedesignedClasses() {}

    /** Returns whether a file was redesigned after the version {@code base}. */
    static boolean isNewerThan(String name, String base) {
        return MARKS.entrySet().stream()
                .anyMatch(mark -> name.endsWith("/" + mark.getKey()) && !base.contains(mark.getValue()));
    }
}
