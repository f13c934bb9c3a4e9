package kvstore.leveled;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import kvstore.KeyRange;
import kvstore.memtable.Memtable;
import kvstore.sorted.SortedTable;
import org.junit.jupiter.api.Test;

class LevelIteratorTest {
    @Test
    void tableIsNotSkippedAfterOutOfMemory() throws IOException {
        AtomicBoolean noMemory = new AtomicBoolean(true);
        SortedTable[] tables = {table("a", new AtomicBoolean()), table("b", noMemory), table("c", new AtomicBoolean())};
        List<String> keys = new ArrayList<>();

        try (LevelIterator iterator = LevelIterator.ascending(tables, KeyRange.all())) {
            assertThat(iterator.next()).isTrue();
            keys.add(key(iterator));
            assertThatThrownBy(iterator::next).isInstanceOf(OutOfMemoryError.class);
            noMemory.set(false);
            while (iterator.next()) {
                keys.add(key(iterator));
            }
        }

        assertThat(keys).containsExactly("a", "b", "c");
    }

    private static String key(LevelIterator iterator) {
        return new String(iterator.keyArray(), iterator.keyOffset(), iterator.keyLength(), UTF_8);
    }

    /** Returns a stub table with one key that supports only ascending iteration. */
    private static SortedTable table(String key, AtomicBoolean noMemory) {
        Memtable entries = new Memtable();
        byte[] bytes = key.getBytes(UTF_8);
        entries.put(1, bytes, 0, bytes.length, bytes, 0, bytes.length);
        return (SortedTable) Proxy.newProxyInstance(
                SortedTable.class.getClassLoader(), new Class<?>[] {SortedTable.class}, (proxy, method, arguments) -> {
                    if (!method.getName().equals("ascending")) {
                        throw new UnsupportedOperationException(method.getName());
                    }
                    if (noMemory.get()) {
                        throw new OutOfMemoryError("for the walk");
                    }
                    return entries.ascending((KeyRange) arguments[0], Long.MAX_VALUE);
                });
    }
}
