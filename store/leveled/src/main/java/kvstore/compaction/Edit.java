package kvstore.compaction;

import java.util.List;

/**
 * An atomic change to the set of tables, made by a flush, compaction or trivial move (RocksDB's version edit). A table
 * that moves to another level is both removed and added.
 *
 * @param added the tables to add
 * @param removed the numbers of the tables to remove
 */
public record Edit(List<TableInfo> added, List<Long> removed) {
    public Edit {
        added = List.copyOf(added);
        removed = List.copyOf(removed);
    }
}
