package kvstore.simple.leveled;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static kvstore.docs.WorkedExample.entries;
import static kvstore.docs.WorkedExample.invoke;
import static kvstore.simple.check.Fixtures.DATA;
import static kvstore.simple.check.Fixtures.bytes;
import static kvstore.simple.check.Fixtures.directory;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import kvstore.directory.DataDirectory;
import kvstore.docs.WorkedExample;
import kvstore.io.sim.SimulatedDisk;
import kvstore.simple.Bytes;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import kvstore.simple.lsm.SSTable;
import org.junit.jupiter.api.Test;

/** Checks the worked examples of week 3. It is outside the week's module, because a working copy has no chapters. */
class LeveledExamplesTest {
    private static final long TABLE_BYTES = 6;

    private final SimulatedDisk disk = new SimulatedDisk();
    private final DataDirectory directory = directory(disk);
    private final LeveledTables tables = newTables();

    @Test
    void keysHaveTheShownProbes() throws Exception {
        WorkedExample example = WorkedExample.of("simple-bloom");
        Bloom filter = new Bloom(List.of(bytes("apple"), bytes("fig"), bytes("plum")));

        for (String key : List.of("apple", "fig", "plum", "lemon")) {
            long hash = (Long) invoke(filter, "hash", bytes(key));
            List<Object> positions = new ArrayList<>();
            for (int probe = 0; probe < 7; probe++) {
                positions.add(invoke(filter, "bitOf", hash, probe));
            }
            example.hasRow(key, hash & 63, (hash >>> 32) & 63, positions, filter.mightContain(bytes(key)));
        }
    }

    @Test
    void onlyRepetitiveBytesShrink() throws Exception {
        byte[] random = new byte[Block.BYTES];
        new Random(1).nextBytes(random);

        assertThat(Block.compress(Arrays.copyOf(bytes("visit,".repeat(1000)), Block.BYTES)))
                .hasSizeLessThan(100);
        assertThat(Block.compress(random)).hasSizeGreaterThan(4096);
        WorkedExample.of("simple-deflate").hasRow("visit, over and over", "fewer than 100 bytes");
    }

    @Test
    void entriesAreInTheShownBlocks() throws Exception {
        List<KeyValue> entries = new ArrayList<>();
        new TreeMap<>(Map.of("ant", 2000, "bee", 1500, "cat", 1000, "dog", 5000, "eel", 10, "fox", 10))
                .forEach((key, size) -> entries.add(new KeyValue(bytes(key), new byte[size - key.length()])));
        CompressedTableWriter.publish(directory, 0, EntryIterator.of(entries), true);
        CompressedTable table = CompressedTable.open(directory, 0, new BlockCache(0));

        Map<Object, Integer> sums = new HashMap<>();
        for (KeyValue entry : entries) {
            Object block = invoke(table, "blockOf", entry.key());
            int sum = sums.merge(block, entry.size(), Integer::sum);
            WorkedExample.of("simple-block-write").hasRow(new String(entry.key(), UTF_8), entry.size(), sum, block);
        }
        for (String key : List.of("bee", "cat", "cow", "yak")) {
            KeyValue first = table.scan(bytes(key)).next();
            WorkedExample.of("simple-block-read")
                    .hasRow(
                            key,
                            invoke(table, "blockOf", bytes(key)),
                            first == null ? null : new String(first.key(), UTF_8),
                            table.get(bytes(key)) != null);
        }
    }

    @Test
    void manifestHasTheShownText() throws Exception {
        WorkedExample example = WorkedExample.of("simple-manifest");
        for (Map<Long, Integer> levels : List.of(Map.of(1L, 1, 2L, 0), Map.<Long, Integer>of())) {
            ManifestFile.write(directory, new TreeMap<>(levels));
            String text = new String(disk.bytesOf(DATA.resolve("MANIFEST")), UTF_8);
            example.hasRow(
                    ManifestFile.read(directory),
                    text.substring(0, text.indexOf("crc32c")).replace("\n", "\\n"));
        }
    }

    @Test
    void commitsLeaveTheShownFiles() throws Exception {
        WorkedExample example = WorkedExample.of("simple-commit");
        for (String contents : List.of("a=1", "b=2")) {
            tables.addToLevel0(EntryIterator.of(entries(contents)));
            assertFiles(example, "addToLevel0");
        }
        createFile(2, "c=3");
        tables.close();
        assertFiles(example, "a crash before the next commit");

        newTables().recover();
        assertFiles(example, "recover");
    }

    @Test
    void levelsReturnTheShownEntries() throws Exception {
        WorkedExample example = WorkedExample.of("simple-levels");
        openPicturedTree();
        Version version = tables.version();

        for (String key : List.of("d", "m", "p", "z")) {
            List<?> rest = (List<?>) invoke(version, "tablesFrom", version.level(1), bytes(key));
            example.hasRow(key, numbers(rest), version.get(bytes(key)));
        }
        List<EntryIterator> scans = version.scans(bytes("k"));
        example.contains(scans.get(0).toList() + " " + scans.get(1).toList() + " "
                + scans.get(2).toList());
    }

    @Test
    void fullLevel0GivesTheShownPlan() throws Exception {
        WorkedExample example = WorkedExample.of("simple-pick");
        CompactionPlan plan = planAfterThreeFlushes();

        example.hasRow("upper", numbers(tables.version().level(0)));
        example.hasRow("outputLevel", plan.outputLevel());
        example.hasRow("inputs", numbers(plan.inputs()));
        example.hasRow("dropsTombstones", plan.dropsTombstones());
    }

    @Test
    void compactionWritesTheShownTables() throws Exception {
        WorkedExample example = WorkedExample.of("simple-compact");
        tables.compact(planAfterThreeFlushes());

        List<Table> level = tables.version().level(1);
        example.contains("level 1 has the tables " + numbers(level));
        for (Table output : level.subList(0, 2)) {
            int sum = 0;
            for (KeyValue entry : output.file().scan(Bytes.EMPTY).toList()) {
                sum += entry.size();
                example.hasRow(entry, entry.size(), sum, output.number());
            }
        }
    }

    @Test
    void tieredPolicyMakesTheShownMerges() throws Exception {
        WorkedExample example = WorkedExample.of("simple-tiered");
        Random random = new Random(1);
        try (LeveledTables tiered = new LeveledTables(directory, 1 << 20, Settings.DEFAULTS, Runnable::run)) {
            for (int flush = 1; flush <= 8; flush++) {
                byte[] value = new byte[10_000];
                random.nextBytes(value);
                tiered.addToLevel0(EntryIterator.of(List.of(new KeyValue(bytes("key" + flush), value))));
                CompactionPlan plan = requireNonNull(TieredCompaction.pick(tiered.version(), 1));
                String inputs = sizes(plan.inputs());
                tiered.compact(plan);

                example.hasRow(
                        flush,
                        inputs,
                        plan.outputLevel(),
                        sizes(tiered.version().tables()));
            }
        }
    }

    private static String sizes(List<Table> runs) {
        return runs.stream().map(run -> run.file().entryCount()).toList().toString();
    }

    @Test
    void cacheHasTheShownQueue() throws Exception {
        WorkedExample example = WorkedExample.of("simple-cache");
        Block block = new Block(Block.encode(entries("a=1")));
        BlockCache cache = new BlockCache(3 * block.heapBytes());
        Map<Character, BlockCache.Slot> slots = new HashMap<>();
        for (char name : "abcadba".toCharArray()) {
            BlockCache.Slot slot = slots.computeIfAbsent(name, _ -> new BlockCache.Slot());
            example.hasRow(name, cache.get(slot) == null ? "miss" : "hit");
            cache.put(slot, block);
        }

        assertThat(cache.get(requireNonNull(slots.get('c')))).isNull();
    }

    @Test
    void scanOfAWholeTableBypassesTheCache() throws Exception {
        BlockCache cache = new BlockCache(1 << 20);
        CompressedTableWriter.publish(directory, 0, EntryIterator.of(entries("a=1")), true);
        try (CompressedTable table = CompressedTable.open(directory, 0, cache)) {
            assertThat(table.scan(Bytes.EMPTY).toList()).hasSize(1);
            assertThat(cache.bytes()).isZero();
            assertThat(table.scan(bytes("a")).toList()).hasSize(1);
            assertThat(cache.bytes()).isPositive();
        }
    }

    private LeveledTables newTables() {
        return new LeveledTables(directory, TABLE_BYTES, Settings.DEFAULTS, Runnable::run);
    }

    private CompactionPlan planAfterThreeFlushes() throws IOException {
        openPicturedTree();
        for (KeyValue entry : entries("c=10, d deleted, e=11")) {
            tables.addToLevel0(EntryIterator.of(List.of(entry)));
        }
        return requireNonNull(CompactionPlan.pick(tables.version(), TABLE_BYTES));
    }

    private void openPicturedTree() throws IOException {
        createFile(0, "d=7, p=8");
        createFile(1, "a=1, d=2");
        createFile(2, "k=3, m=4");
        createFile(3, "t=5, x=6");
        createFile(4, "c=9, m deleted");
        ManifestFile.write(directory, Map.of(0L, 2, 1L, 1, 2L, 1, 3L, 1, 4L, 0));
        tables.recover();
    }

    private void createFile(long number, String contents) throws IOException {
        SSTable.create(directory, number, EntryIterator.of(entries(contents))).close();
    }

    private void assertFiles(WorkedExample example, String after) throws IOException {
        example.hasRow(after, ManifestFile.read(directory), SSTable.numbersIn(directory));
    }

    private static List<Long> numbers(List<?> tables) {
        return tables.stream().map(table -> ((Table) table).number()).toList();
    }
}
