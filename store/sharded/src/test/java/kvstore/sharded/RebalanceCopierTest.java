package kvstore.sharded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.WriteBatch;
import kvstore.repeat.TestData;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that entries modified during a copy are copied again. */
class RebalanceCopierTest {
    private static final ListRecord COPYING =
            ListRecord.first("test", LocalServers.list("ab")).settled().copyingTo(LocalServers.list("abc"));

    private final LocalServers servers = new LocalServers();

    @AfterEach
    void close() throws IOException {
        servers.close();
    }

    @Test
    void aChangeOfAMovingKeyIsNoted() {
        String moving = key(true);

        WriteBatch noted = RebalanceCopier.noting(new WriteBatch().put(bytes(moving), bytes("v")), COPYING);

        assertThat(Batches.keys(noted))
                .containsExactly(bytes(moving), ReservedKeys.changed(COPYING.round(), bytes(moving)));
    }

    @Test
    void aDeletionIsNotedToo() {
        WriteBatch noted = RebalanceCopier.noting(new WriteBatch().delete(bytes(key(true))), COPYING);

        assertThat(noted.size()).isEqualTo(2);
    }

    @Test
    void aChangeOfAKeyThatStaysIsNot() {
        WriteBatch batch = new WriteBatch().put(bytes(key(false)), bytes("v"));

        assertThat(RebalanceCopier.noting(batch, COPYING).size()).isEqualTo(1);
    }

    @Test
    void theChangesThemselvesStayAsTheyAre() {
        WriteBatch batch = new WriteBatch()
                .put(bytes(key(false)), bytes("stays"))
                .put(bytes(key(true)), bytes("moves"))
                .delete(bytes(moving().get(1)))
                .put(bytes(moving().get(2)), bytes("expires"), Duration.ofHours(1));

        WriteBatch noted = RebalanceCopier.noting(batch, COPYING);

        assertThat(changes(noted)).containsExactlyElementsOf(changes(batch));
        assertThat(noted.size()).as("the four changes, and notes of three keys").isEqualTo(4 + 3);
    }

    private static List<String> changes(WriteBatch batch) {
        List<String> changes = new ArrayList<>();
        Batches.forEach(batch, (key, value) -> {
            if (!ReservedKeys.isReserved(key)) {
                changes.add(
                        (value == null ? "delete " : "put ") + text(key) + (value == null ? "" : "=" + text(value)));
            }
        });
        return changes;
    }

    @Test
    void aNoteSaysHowLargeTheValueIs() {
        List<Integer> sizes = new ArrayList<>();

        Batches.forEach(
                RebalanceCopier.noting(new WriteBatch().put(bytes(key(true)), bytes("seventeen letters")), COPYING),
                (key, value) -> {
                    if (ReservedKeys.isReserved(key) && value != null) {
                        sizes.add(ByteBuffer.wrap(value).getInt());
                    }
                });

        assertThat(sizes)
                .as("sizes in notes; without them a copier reads large values together, and runs out of memory")
                .containsExactly(17);
    }

    @Test
    void theNoteOfADeletionHasSizeZero() {
        byte[] key = bytes(key(true));
        List<byte @Nullable []> values = new ArrayList<>();

        Batches.forEach(
                RebalanceCopier.noting(new WriteBatch().delete(key), COPYING), (changed, value) -> values.add(value));

        assertThat(values).contains(RebalanceCopier.note(key, 0));
    }

    @Test
    void theCallersBatchIsNotModified() {
        WriteBatch batch = new WriteBatch().put(bytes(key(true)), bytes("v"));

        WriteBatch noted = RebalanceCopier.noting(batch, COPYING);

        assertThat(noted.size()).isEqualTo(2);
        assertThat(batch.size()).as("operations in the caller's batch").isEqualTo(1);
    }

    @Test
    void dirtyKeysAreCopiedInTheNextRound() throws IOException {
        String put = moving().get(0);
        String deleted = moving().get(1);
        give(COPYING);
        servers.at("c").store().put(bytes(deleted), bytes("copied earlier"));
        write(new WriteBatch().put(bytes(put), bytes("new")));
        write(new WriteBatch().delete(bytes(deleted)));
        ListRecord next = COPYING.nextRound();
        give(next);

        long copied = copyChanged(next, () -> {});

        assertThat(copied).isEqualTo(2);
        assertThat(servers.at("c").store().get(bytes(put))).isEqualTo(bytes("new"));
        assertThat(servers.at("c").store().get(bytes(deleted))).isNull();
        assertThat(copyChanged(next, () -> {})).as("notes that are left").isZero();
    }

    @Test
    void keysDirtiedDuringARoundWaitForTheNext() throws IOException {
        ListRecord now = COPYING.nextRound();
        give(now);
        write(new WriteBatch().put(bytes(key(true)), bytes("new")), now);

        assertThat(copyChanged(now, () -> {})).as("keys that were copied").isZero();
        assertThat(notesBefore(now.nextRound())).as("notes that are left").isEqualTo(1);
    }

    @Test
    void manyNotesAreCopiedInParts() throws IOException {
        give(COPYING);
        for (String key : moving()) {
            write(new WriteBatch().put(bytes(key), bytes("new")));
        }
        ListRecord next = COPYING.nextRound();
        give(next);
        Set<Integer> left = new TreeSet<>();

        copyChanged(next, () -> left.add(notesBefore(next)));

        assertThat(left)
                .as("how many notes were left, from step to step; the values of all keys may not fit into memory")
                .hasSizeGreaterThan(5);
        for (String key : moving()) {
            assertThat(servers.at("c").store().get(bytes(key)))
                    .as("the value of %s at its new server", key)
                    .isEqualTo(bytes("new"));
        }
    }

    @Test
    void largeValuesAreCopiedOneAtATime() throws IOException {
        give(COPYING);
        for (String key : moving().subList(0, 3)) {
            write(new WriteBatch().put(bytes(key), new byte[600 << 10]));
        }
        ListRecord next = COPYING.nextRound();
        give(next);
        Set<Integer> left = new TreeSet<>();

        copyChanged(next, () -> left.add(notesBefore(next)));

        assertThat(left)
                .as("notes left, from step to step; two of these values exceed the limit of FencedWrites.fits")
                .contains(3, 2, 1);
    }

    private int notesBefore(ListRecord record) throws IOException {
        int notes = 0;
        for (String server : List.of("a", "b")) {
            try (Cursor cursor = servers.at(server).store().scan(ReservedKeys.changedBefore(record.round()))) {
                while (cursor.next()) {
                    notes++;
                }
            }
        }
        return notes;
    }

    @Test
    void valueAboveTheSizeLimitIsCopied() throws IOException {
        byte[] key = bytes(key(true));
        give(COPYING);
        write(new WriteBatch().put(key, new byte[(1 << 20) + 1]));
        ListRecord next = COPYING.nextRound();
        give(next);

        copyChanged(next, () -> {});

        assertThat(servers.at("c").store().get(key)).hasSize((1 << 20) + 1);
    }

    @Test
    void notesOfAllEarlierRoundsAreDeleted() throws IOException {
        give(COPYING);
        write(new WriteBatch().put(bytes(key(true)), bytes("new")));
        ListRecord later = COPYING.nextRound().nextRound();
        give(later);

        copyChanged(later, () -> {});

        assertThat(notesBefore(later)).as("notes that are left").isZero();
    }

    @Test
    void copiedKeyKeepsItsTtl() throws IOException {
        byte[] key = bytes(key(true));
        give(COPYING);
        write(new WriteBatch().put(key, bytes("expires"), Duration.ofHours(1)));
        ListRecord next = COPYING.nextRound();
        give(next);

        copyChanged(next, () -> {});

        try (Cursor copy = servers.at("c").store().scan(KeyRange.of(key, null))) {
            assertThat(copy.next()).isTrue();
            assertThat(copy.key()).isEqualTo(key);
            assertThat(copy.expiry()).as("expiry at the new server").isPresent();
        }
    }

    @Test
    void killedAtAnyStepItLosesNoNote() throws IOException {
        ListRecord next = COPYING.nextRound();
        String key = key(true);
        boolean killed = true;
        for (int steps = 0; killed; steps++) {
            give(COPYING);
            write(new WriteBatch().put(bytes(key), bytes("change " + steps)));
            give(next);

            killed = isKilledAfter(steps, next);
            copyChanged(next, () -> {});

            assertThat(servers.at("c").store().get(bytes(key))).isEqualTo(bytes("change " + steps));
        }
    }

    @Test
    void noCursorIsLeftOpen() throws IOException {
        give(COPYING);
        write(new WriteBatch().put(bytes(key(true)), bytes("new")));
        ListRecord next = COPYING.nextRound();
        give(next);

        copyChanged(next, () -> {});

        for (String server : List.of("a", "b", "c")) {
            assertThat(servers.at(server).store().stats().value("open_views"))
                    .as("cursors that are still open at server %s; each keeps old versions in its memory", server)
                    .hasValue(0);
        }
    }

    @Test
    void binaryKeysAndValuesAreCopiedUnchanged() throws IOException {
        Map<byte[], byte[]> entries = TestData.entries();
        entries.keySet().removeIf(key -> !COPYING.moves(ServerList.slotOf(key)));
        give(COPYING);
        for (Map.Entry<byte[], byte[]> entry : entries.entrySet()) {
            write(new WriteBatch().put(entry.getKey(), entry.getValue()));
        }
        ListRecord next = COPYING.nextRound();
        give(next);

        copyChanged(next, () -> {});

        for (Map.Entry<byte[], byte[]> entry : entries.entrySet()) {
            assertThat(servers.at("c").store().get(entry.getKey())).isEqualTo(entry.getValue());
        }
    }

    @Test
    void binaryKeysAndEmptyValuesAreKeptAndNoted() {
        TestData.entries().forEach((key, value) -> {
            WriteBatch batch = new WriteBatch().put(key, value);

            WriteBatch noted = RebalanceCopier.noting(batch, COPYING);

            assertThat(changes(noted)).isEqualTo(changes(batch));
            assertThat(Batches.keys(noted)).contains(key).hasSize(COPYING.moves(ServerList.slotOf(key)) ? 2 : 1);
        });
    }

    private boolean isKilledAfter(int steps, ListRecord record) throws IOException {
        int[] left = {steps};
        try {
            copyChanged(record, () -> {
                if (left[0]-- <= 0) {
                    throw new KilledException();
                }
            });
            return false;
        } catch (KilledException e) {
            return true;
        }
    }

    private long copyChanged(ListRecord record, LocalServers.Step step) throws IOException {
        int[] steps = {0};
        Shards shards = servers.shards(() -> {
            assertThat(steps[0]++)
                    .as("steps; the same notes are copied again and again, so they are not deleted")
                    .isLessThan(1_000);
            step.before();
        });
        shards.learn(record);
        return new RebalanceCopier(shards, record).copyChanged();
    }

    private void write(WriteBatch batch) throws IOException {
        write(batch, COPYING);
    }

    private void write(WriteBatch batch, ListRecord record) throws IOException {
        Server server = record.serverOf(Batches.keys(batch).get(0));
        assertThat(servers.at(server.name()).write(RebalanceCopier.noting(batch, record), record.bytes()))
                .isTrue();
    }

    private void give(ListRecord record) throws IOException {
        for (String server : List.of("a", "b", "c")) {
            assertThat(servers.at(server).replaceRecord(servers.at(server).record(), record.bytes()))
                    .isTrue();
        }
    }

    private static String key(boolean moves) {
        return IntStream.range(0, 1000)
                .mapToObj(i -> "key" + i)
                .filter(key -> moves(key) == moves)
                .findFirst()
                .orElseThrow();
    }

    private static List<String> moving() {
        return IntStream.range(0, 1000)
                .mapToObj(i -> "key" + i)
                .filter(RebalanceCopierTest::moves)
                .limit(20)
                .toList();
    }

    private static boolean moves(String key) {
        return COPYING.moves(ServerList.slotOf(bytes(key)));
    }

    private static String text(byte[] bytes) {
        return new String(bytes, UTF_8);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
