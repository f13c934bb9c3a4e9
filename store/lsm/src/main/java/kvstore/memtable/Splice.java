package kvstore.memtable;

/**
 * A position between two keys of a skip list: for each level, the predecessor and the successor (or 0). New nodes are
 * inserted at a splice. A writer's splice is kept as a hint for the next insert, and a reverse cursor moves one through
 * the list.
 *
 * <p>Once a search has filled the splice, each level's interval from {@code before} to {@code after} contains that of
 * the level below, regardless of concurrent inserts. A key within the interval at level 0 is therefore within it at
 * every level.
 *
 * <p><b>Threads.</b> Not thread-safe; see {@link Splices}.
 */
final class Splice {
    final int[] before = new int[Nodes.MAX_HEIGHT];
    final int[] after = new int[Nodes.MAX_HEIGHT];

    /** Number of levels filled, counting from level 0. */
    int levels;
}
