package kvstore.compaction;

/** Factories for {@code TableInfo} fixtures. */
final class Tables {
    static final Settings SETTINGS = Settings.forMemtable(1000);

    private Tables() {}

    /** Returns a table of 1000 bytes with the given key range. Its number is also its age. */
    static TableInfo table(long number, int level, int from, int to) {
        return table(number, level, from, to, 0);
    }

    static TableInfo table(long number, int level, int from, int to, int tombstones) {
        return new TableInfo(number, level, number, 1000, 10, tombstones, ModelStore.key(from), ModelStore.key(to));
    }

    /** Returns a level 0 run of the given size. */
    static TableInfo run(long age, long bytes) {
        return new TableInfo(age, 0, age, bytes, 10, 0, ModelStore.key(0), ModelStore.key(100));
    }
}
