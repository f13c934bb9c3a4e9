package kvstore.cluster.state;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import kvstore.cluster.v1.Client;
import kvstore.cluster.v1.LogEntry;
import kvstore.cluster.v1.Outcomes;
import kvstore.cluster.v1.Progress;
import kvstore.net.v1.Change;
import kvstore.net.v1.Write;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The on-disk format of version 1. If one of these tests fails, existing clusters would no longer start. */
class StoredFormatTest {
    private static final HexFormat HEX = HexFormat.of();

    @Test
    void anEntryHasItsVersionBeforeItsValue() throws IOException {
        byte[] stored = StoredEntry.value(300, StoredEntry.NEVER, ByteString.copyFromUtf8("ab"));

        assertThat(HEX.formatHex(stored)).isEqualTo("01" + "ac02" + "6162");
        assertThat(StoredEntry.of(stored).version()).isEqualTo(300);
        assertThat(StoredEntry.of(stored).value().toStringUtf8()).isEqualTo("ab");
    }

    @Test
    void anEntryThatExpiresHasItsDeadlineToo() throws IOException {
        StoredEntry entry = StoredEntry.of(HEX.parseHex("02" + "01" + "e807" + "61"));

        assertThat(entry.version()).isEqualTo(1);
        assertThat(entry.deadlineMillis()).isEqualTo(1000);
        assertThat(entry.value().toStringUtf8()).isEqualTo("a");
    }

    @Test
    void anEntryThatExpiresHasARecordByItsDeadline(@TempDir Path directory) throws IOException {
        try (TestStore store = TestStore.open(directory.resolve("store"))) {
            store.at(0, TestStore.put("a", "b", 1_000));

            assertThat(store.records())
                    .containsEntry("0161", "0201e80762")
                    .containsEntry("0074" + "00000000000003e8" + "61", "");
        }
    }

    @Test
    void aRefusedWriteIsRemembered() throws IOException {
        assertThat(Client.parseFrom(HEX.parseHex("1a08080410011807" + "2002")).getOutcomes(0))
                .isEqualTo(Outcomes.newBuilder()
                        .setNumber(4)
                        .setCount(1)
                        .setVersion(7)
                        .setRefusedCondition(2)
                        .build());
    }

    @Test
    void theGroupsOwnRecordsAreRead() throws IOException {
        assertThat(Progress.parseFrom(HEX.parseHex("08021007180520e8072803")))
                .isEqualTo(Progress.newBuilder()
                        .setTerm(2)
                        .setIndex(7)
                        .setRevision(5)
                        .setClockMillis(1000)
                        .setClients(3)
                        .build());
        assertThat(Client.parseFrom(HEX.parseHex("08e80710041a0608041002180a")))
                .isEqualTo(Client.newBuilder()
                        .setLastSeenMillis(1000)
                        .setWaitingFrom(4)
                        .addOutcomes(
                                Outcomes.newBuilder().setNumber(4).setCount(2).setVersion(10))
                        .build());
    }

    @Test
    void anEntryOfTheLogIsRead() throws IOException {
        assertThat(LogEntry.parseFrom(HEX.parseHex("08e807120e0801100218012a06120161" + "1a0162")))
                .isEqualTo(LogEntry.newBuilder()
                        .setClockMillis(1000)
                        .addWrites(Write.newBuilder()
                                .setClient(1)
                                .setNumber(2)
                                .setWaitingFrom(1)
                                .addChanges(Change.newBuilder()
                                        .setKey(ByteString.copyFromUtf8("a"))
                                        .setValue(ByteString.copyFromUtf8("b"))))
                        .build());
    }
}
