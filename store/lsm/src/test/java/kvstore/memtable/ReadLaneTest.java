package kvstore.memtable;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import kvstore.repeat.LongTest;
import kvstore.repeat.Setting;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ReadLaneTest {
    private static final int KEYS = 4_000;

    private final SkipList list = new SkipList(new IntArena(), 5);
    private final ByteArena values = new ByteArena();
    private final ReadLane lane = new ReadLane(list, values, task -> new Thread(task).start());

    @BeforeEach
    void fill() {
        for (int i = 0; i < KEYS; i++) {
            insert(2 * (i * 337 % KEYS));
        }
    }

    @Test
    void usesTheLaneOfTheListWhileInsertsContinue() {
        for (int i = KEYS; i < 2 * KEYS; i++) {
            insert(2 * i);
            assertThat(lane.get()).isSameAs(list.lane());
        }
        assertThat(lane.memoryBytes()).isZero();
    }

    @Test
    @Timeout(300)
    void hasAllKeysAfterManyReadsWithoutAWrite() {
        while (lane.get() == list.lane()) {
            Thread.onSpinWait();
        }

        assertThat(lane.get().length()).isEqualTo(KEYS);
        assertThat(lane.memoryBytes()).isBetween(16L * KEYS, 17L * KEYS);
    }

    @Test
    @Timeout(300)
    void memtableIsNotRecycledWhileItsLaneIsBuilt() {
        List<Runnable> builds = new ArrayList<>();
        Memtable memtable = new Memtable(5, MembershipFilter.NONE, builds::add);
        memtable.retain();
        for (int i = 0; i < KEYS; i++) {
            memtable.delete(i + 1, key(i), 0, key(i).length);
        }
        while (builds.isEmpty()) {
            assertThat(memtable.get(key(KEYS), KEYS)).isNull();
        }

        memtable.release();

        assertThatCode(builds.get(0)::run).doesNotThrowAnyException();
    }

    @Test
    void findsExactlyTheExistingKeys() {
        lane.make();

        for (int i = 0; i < KEYS; i++) {
            assertThat(keyOf(list.find(key(2 * i), lane.get()))).isEqualTo(2 * i);
            assertThat(list.find(key(2 * i + 1), lane.get())).isZero();
        }
    }

    @Test
    void getsAndScansFindKeysNewerThanTheLane() {
        lane.make();
        ExpressLane old = lane.get();
        for (int i = 101; i < 2 * KEYS; i += 100) {
            insert(i);
        }

        assertThat(lane.get()).as("so few do not outgrow it").isSameAs(old);
        for (int i = 101; i < 2 * KEYS; i += 100) {
            assertThat(keyOf(list.find(key(i), old))).isEqualTo(i);
        }
        assertThat(walk(key(99), old)).startsWith(100, 101, 102, 104).isSorted().hasSize(KEYS - 50 + 79);
    }

    @Test
    void newSmallestKeyComesFirstInAScan() {
        lane.make();
        byte[] first = "a00001".getBytes(UTF_8);
        list.insert(KEYS, first, 0, first.length, values.add(first, 0, first.length));

        assertThat(walk(null, lane.get())).startsWith(1, 0, 2, 4).hasSize(KEYS + 1);
        assertThat(walk(first, lane.get())).startsWith(1, 0, 2, 4).hasSize(KEYS + 1);
    }

    @Test
    @LongTest
    void staleLaneHidesNoKey() {
        long seed = Setting.seed();
        Random random = new Random(seed);
        TreeSet<Integer> keys = new TreeSet<>(walk(null, list.lane()));
        ExpressLane old = list.lane();
        for (int step = 0; step < 5_000; step++) {
            if (step % 500 == 0) {
                lane.make();
                old = lane.get();
            }
            int i = random.nextInt(2 * KEYS + 10);
            insert(i);
            keys.add(i);
            int from = random.nextInt(2 * KEYS + 10);

            assertThat(walk(key(from), old, 40))
                    .as("from key %d in step %d, seed %d", from, step, seed)
                    .isEqualTo(keys.tailSet(from).stream().limit(40).toList());
        }
    }

    @Test
    void isDiscardedWhenTheListOutgrowsIt() {
        lane.make();

        for (int i = 0; i < KEYS; i++) {
            insert(2 * i + 1);
        }

        assertThat(lane.get()).isSameAs(list.lane());
    }

    private void insert(int i) {
        byte[] key = key(i);
        list.insert(i, key, 0, key.length, values.add(key, 0, key.length));
    }

    private static byte[] key(int i) {
        return String.format("k%05d", i).getBytes(UTF_8);
    }

    private int keyOf(int node) {
        assertThat(node).isNotZero();
        return Integer.parseInt(new String(list.nodes().unpackKey(node, new byte[0]), 1, 5, UTF_8));
    }

    private List<Integer> walk(byte @Nullable [] from, ExpressLane along) {
        return walk(from, along, Integer.MAX_VALUE);
    }

    private List<Integer> walk(byte @Nullable [] from, ExpressLane along, int most) {
        List<Integer> shown = new ArrayList<>();
        NodeIterator iterator = list.iterateFrom(from, values, along);
        for (int node = iterator.next(); node != 0 && shown.size() < most; node = iterator.next()) {
            shown.add(keyOf(node));
        }
        return shown;
    }
}
