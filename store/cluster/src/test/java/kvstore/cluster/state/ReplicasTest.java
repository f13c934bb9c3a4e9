package kvstore.cluster.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import kvstore.KeyRange;
import kvstore.cluster.v1.LogEntry;
import kvstore.net.v1.Found;
import kvstore.net.v1.Write;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that have applied the same log must have the same data, whatever else happened to them. */
class ReplicasTest {
    @TempDir
    private Path directory;

    private final Random random = new Random(Setting.seed());
    private final RandomLog log = new RandomLog(random);
    private final GroupModel model = new GroupModel();
    private int copies;

    @Test
    @DisplayName(
            "Rules 1 to 11: replicas apply a log identically and by the rules, also after a restart or a snapshot transfer")
    void replicasAreEqual() throws IOException {
        try (TestStore steady = TestStore.open(directory.resolve("steady"));
                TestStore disturbed = TestStore.open(directory.resolve("disturbed"))) {
            Path current = directory.resolve("disturbed");
            for (int i = 0; i < Sample.of(600, 6_000); i++) {
                current = disturb(disturbed, current);
                LogEntry entry = log.next(steady.revision());

                GroupStore.Applied applied = steady.apply(entry);

                assertThat(disturbed.apply(entry)).isEqualTo(applied);
                model.check(entry, applied);
                if (i % 10 == 0) {
                    compare(steady, disturbed);
                }
            }
            compare(steady, disturbed);
        }
    }

    @Test
    void transactionsConflictOnEveryReplicaExactlyIfWhatTheyReadHasChanged() throws IOException {
        Set<Outcome.Kind> seen = new HashSet<>();
        List<Write> begun = new ArrayList<>();
        try (TestStore steady = TestStore.open(directory.resolve("steady"));
                TestStore disturbed = TestStore.open(directory.resolve("disturbed"))) {
            Path current = directory.resolve("disturbed");
            for (int i = 0; i < Sample.of(200, 3_000); i++) {
                current = disturb(disturbed, current);
                begun.add(beginTransaction(steady));
                LogEntry.Builder next = log.next(steady.revision()).toBuilder();
                while (!begun.isEmpty() && random.nextInt(3) > 0) {
                    next.addWrites(random.nextInt(next.getWritesCount() + 1), begun.remove(0));
                }
                LogEntry entry = next.build();

                GroupStore.Applied applied = steady.apply(entry);

                assertThat(disturbed.apply(entry)).isEqualTo(applied);
                model.check(entry, applied);
                for (int write = 0; write < entry.getWritesCount(); write++) {
                    if (entry.getWrites(write).hasReadPoint()) {
                        seen.add(applied.outcomes().get(write).kind());
                    }
                }
            }
            compare(steady, disturbed);
        }
        assertThat(seen).containsExactlyInAnyOrder(Outcome.Kind.DONE, Outcome.Kind.REFUSED);
    }

    private Write beginTransaction(TestStore store) throws IOException {
        String key = "k" + random.nextInt(12);
        Write changes = random.nextInt(4) == 0 ? TestStore.delete(key) : TestStore.put(key, "t");
        KeyRange[] ranges =
                Stream.generate(this::anyRange).limit(1 + random.nextInt(2)).toArray(KeyRange[]::new);
        Write commit = random.nextBoolean()
                ? TestTransaction.afterReading(store, changes, ranges)
                : TestTransaction.afterReadingTtls(store, changes, ranges);
        model.began(commit);
        return commit;
    }

    private KeyRange anyRange() {
        int first = random.nextInt(8);
        byte[] from = TestStore.bytes("k" + first).toByteArray();
        byte[] to = TestStore.bytes("k" + (first + 2)).toByteArray();
        return switch (random.nextInt(6)) {
            case 0 -> KeyRange.of(null, to);
            case 1 -> KeyRange.of(from, null);
            case 2, 3 -> KeyRange.of(from, to);
            default -> KeyRange.only(from);
        };
    }

    private Path disturb(TestStore store, Path current) throws IOException {
        switch (random.nextInt(30)) {
            case 0 -> store.reopen(current);
            case 1 -> store.store().flush();
            case 2 -> {
                Path copy = directory.resolve("copy-" + ++copies);
                store.continueWithCopy(copy);
                return copy;
            }
            default -> {}
        }
        return current;
    }

    private void compare(TestStore steady, TestStore disturbed) throws IOException {
        assertThat(disturbed.records()).isEqualTo(steady.records());
        assertThat(steady.entries()).isEqualTo(model.entries());
        for (int i = 0; i < 12; i++) {
            GroupModel.Entry expected = model.get(TestStore.bytes("k" + i));
            Found found = steady.get("k" + i);
            assertThat(found.hasValue()).isEqualTo(expected != null);
            if (expected != null) {
                assertThat(found.getVersion()).isEqualTo(expected.version());
                assertThat(found.getTtlMillis())
                        .isEqualTo(expected.deadline() == 0 ? 0 : Math.max(1, expected.deadline() - model.clock()));
            }
        }
    }
}
