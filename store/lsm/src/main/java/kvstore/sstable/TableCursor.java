package kvstore.sstable;

import kvstore.sorted.EntryCursor;

/** Base class of the cursors over a table's data block. */
abstract class TableCursor extends EntryCursor {
    /** Makes a parsed entry the current one. {@code bytes} must be the array that it was parsed from. */
    final void show(DataEntry entry, byte[] bytes) {
        showKey(bytes, entry.keyOffset(), entry.keyLength());
        if (entry.isTombstone()) {
            showTombstone();
        } else {
            showValue(bytes, entry.valueOffset(), entry.valueLength());
        }
    }
}
