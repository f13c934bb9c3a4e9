package kvstore.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.io.HeapGauge;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;

class LeakedCursorsTest {
    private static final int KEYS = 100;

    @Test
    void evictedScanFailsWithTheCauseAndTheNewestOneFinishes() throws Exception {
        try (ServedMap served = new ServedMap();
                KvClient client = served.connect()) {
            for (byte key = 0; key < KEYS; key++) {
                client.put(new byte[] {key}, new byte[10_000]);
            }
            try (Cursor leaked = client.scan(KeyRange.all());
                    Cursor newest = client.scan(KeyRange.all())) {
                exceedBudgetUntilOneScanIsLeft(served, client);

                assertThatThrownBy(() -> count(leaked))
                        .isInstanceOf(RefusedException.class)
                        .hasMessageContaining("memory budget");
                assertThat(count(newest)).isEqualTo(KEYS);
            }
        }
    }

    private static void exceedBudgetUntilOneScanIsLeft(ServedMap served, KvClient client) throws Exception {
        long viewsOfBoth = openViews(served);
        long bytes = Runtime.getRuntime().maxMemory();
        HeapGauge.RETAINED.add(bytes);
        try {
            client.snapshot().close(); // makes the server check its budget now
            Eventually.isTrue(() -> openViews(served) == viewsOfBoth / 2);
        } finally {
            HeapGauge.RETAINED.add(-bytes);
        }
    }

    private static long openViews(ServedMap served) {
        return served.store.stats().value("open_views").orElseThrow();
    }

    private static int count(Cursor cursor) throws IOException {
        int keys = 0;
        while (cursor.next()) {
            keys++;
        }
        return keys;
    }
}
