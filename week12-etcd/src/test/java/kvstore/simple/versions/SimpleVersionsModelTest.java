package kvstore.simple.versions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import kvstore.KeyRange;
import kvstore.io.sim.CrashState;
import kvstore.repeat.Setting;
import kvstore.simple.Bytes;
import kvstore.simple.KeyValue;
import org.junit.jupiter.api.Test;

/** Compares the store with a list of all its states, under random writes, compactions and power cuts. */
class SimpleVersionsModelTest {
    private static final int RUNS = 4;
    private static final int STEPS = 400;

    @Test
    void readsAndWatchesMatchAModelAcrossPowerCuts() {
        for (int run = 0; run < RUNS; run++) {
            Run state = new Run(Setting.seed() + run);
            try {
                state.execute();
            } catch (AssertionError | IOException | RuntimeException e) {
                List<String> last = state.steps.subList(Math.max(0, state.steps.size() - 8), state.steps.size());
                throw new AssertionError("seed " + Setting.seed() + ", run " + run + ", after " + last + ": " + e, e);
            }
        }
    }

    private static final class Run {
        private final Random random;
        private final List<byte[]> keys = new ArrayList<>();
        private final List<String> steps = new ArrayList<>();

        /** Element n is the state at revision n. */
        private final List<NavigableMap<byte[], KeyValue>> states = new ArrayList<>();

        /** Element n is the revision after revision n. */
        private final List<Revision> revisions = new ArrayList<>();

        private long oldest;
        private TestEngine engine = new TestEngine();
        private VersionedStore store = new VersionedStore(engine.store);
        private KeyRange watched = KeyRange.all();
        private Watch watch = new Watch(store, watched, 0);

        /** The last revision that the watching client has received or read. */
        private long received;

        Run(long seed) {
            random = new Random(seed);
            for (String hex : List.of("", "00", "0000", "00ff", "61", "6100", "610000", "6101", "61ff", "62", "ff")) {
                keys.add(HexFormat.of().parseHex(hex));
            }
            states.add(new TreeMap<>(Bytes::compare));
        }

        void execute() throws IOException {
            for (int step = 0; step < STEPS; step++) {
                boolean cutsPower = random.nextInt(10) == 0;
                if (random.nextInt(40) == 0) {
                    compact(cutsPower || random.nextBoolean());
                } else {
                    commit(cutsPower);
                }
                checkReads();
                if (random.nextInt(8) == 0) {
                    checkWatch();
                }
            }
            steps.add("compact all");
            store.compact(revisions.size());
            assertThat(engine.size())
                    .as("entries in the engine: one for each key, and two numbers")
                    .isEqualTo(states.get(revisions.size()).size() + 2);
        }

        private void commit(boolean cutsPower) throws IOException {
            List<KeyValue> changes = new ArrayList<>();
            for (int count = 1 + random.nextInt(3); count > 0; count--) {
                byte[] value = new byte[random.nextInt(4) == 0 ? 0 : random.nextInt(100)];
                random.nextBytes(value);
                changes.add(new KeyValue(randomKey(), random.nextInt(3) == 0 ? null : value));
            }
            int number = revisions.size() + 1;
            steps.add("write " + number + ": " + changes);
            int start = engine.disk.operationCount();
            assertThat(store.write(changes)).as("the revision of the write").isEqualTo(number);
            if (cutsPower && cutPowerSince(start) && store.revision() == number - 1) {
                return;
            }
            NavigableMap<byte[], KeyValue> lastChanges = new TreeMap<>(Bytes::compare);
            changes.forEach(change -> lastChanges.put(change.key(), change));
            revisions.add(new Revision(number, List.copyOf(lastChanges.values())));
            NavigableMap<byte[], KeyValue> state = new TreeMap<>(states.get(number - 1));
            state.putAll(lastChanges);
            state.values().removeIf(KeyValue::isTombstone);
            states.add(state);
        }

        private void compact(boolean cutsPower) throws IOException {
            long revision = random.nextLong(oldest, revisions.size() + 1);
            steps.add("compact " + revision);
            int start = engine.disk.operationCount();
            store.compact(revision);
            if (!(cutsPower && cutPowerSince(start) && isAvailable(oldest))) {
                oldest = revision;
            }
        }

        private boolean isAvailable(long revision) throws IOException {
            try {
                store.get(Bytes.EMPTY, revision);
                return true;
            } catch (CompactedRevisionException compacted) {
                return false;
            }
        }

        /** Restarts after a power cut during or after the last call. Returns whether the call had not returned yet. */
        private boolean cutPowerSince(int start) {
            int end = engine.disk.operationCount();
            int cut = random.nextInt(start, end + 1);
            List<CrashState> outcomes = engine.disk.history().statesAfter(cut, 1);
            steps.add(cut < end ? "power cut during that call" : "power cut");
            engine =
                    new TestEngine(outcomes.get(random.nextInt(outcomes.size())).disk());
            store = new VersionedStore(engine.store);
            watch = new Watch(store, watched, watch.position());
            return cut < end;
        }

        private void checkReads() throws IOException {
            assertThat(store.revision()).as("the current revision").isEqualTo(revisions.size());
            assertThat(isAvailable(oldest - 1))
                    .as("revision %d is available", oldest - 1)
                    .isFalse();
            int revision = random.nextInt((int) oldest, revisions.size() + 1);
            byte[] key = randomKey();
            assertThat(new KeyValue(key, store.get(key, revision)))
                    .as("get at revision %d", revision)
                    .isEqualTo(states.get(revision).getOrDefault(key, new KeyValue(key, null)));
            KeyRange range = randomRange();
            int limit = 1 + random.nextInt(keys.size());
            assertThat(store.range(range, revision, limit))
                    .as("%s at revision %d, with the limit %d", range.describe(), revision, limit)
                    .isEqualTo(within(range, List.copyOf(states.get(revision).values())).stream()
                            .limit(limit)
                            .toList());
        }

        private void checkWatch() throws IOException {
            if (watch.position() < oldest) {
                assertThatThrownBy(() -> watch.poll(1)).isInstanceOf(CompactedRevisionException.class);
                watched = randomRange();
                received = oldest;
                watch = new Watch(store, watched, received);
            }
            int limit = 1 + random.nextInt(10);
            List<Revision> expected = revisions.stream()
                    .skip(received)
                    .map(each -> new Revision(each.number(), within(watched, each.changes())))
                    .filter(each -> !each.changes().isEmpty())
                    .limit(limit)
                    .toList();
            assertThat(watch.poll(limit))
                    .as("watch of %s after %d", watched.describe(), received)
                    .isEqualTo(expected);
            received = expected.size() < limit
                    ? revisions.size()
                    : expected.get(limit - 1).number();
            assertThat(watch.position()).as("the position of the watch").isEqualTo(received);
        }

        private static List<KeyValue> within(KeyRange range, List<KeyValue> entries) {
            return entries.stream().filter(entry -> range.contains(entry.key())).toList();
        }

        private KeyRange randomRange() {
            byte[] from = randomKey();
            byte[] to = randomKey();
            return Bytes.compare(from, to) < 0 ? KeyRange.of(from, to) : KeyRange.of(to, null);
        }

        /** Returns a copy, which exposes a comparison of arrays by identity. */
        private byte[] randomKey() {
            return keys.get(random.nextInt(keys.size())).clone();
        }
    }
}
