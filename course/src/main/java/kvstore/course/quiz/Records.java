package kvstore.course.quiz;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import kvstore.directory.FileNames;
import kvstore.simple.Bytes;
import kvstore.simple.KeyValue;
import kvstore.simple.log.LogReplay;

/** Parses and formats the records of an intact write-ahead log. */
final class Records {
    // The layout of chapter 1.1.
    private static final int FILE_HEADER_BYTES = 36;
    private static final int HEADER_BYTES = 32;
    private static final int LENGTH_AT = 8;
    private static final int COUNT_AT = 12;
    private static final int SYNCED_TO_AT = 24;

    private static final int ROW_BYTES = 16;
    private static final HexFormat HEX = HexFormat.ofDelimiter(" ");

    private Records() {}

    /**
     * A log record.
     *
     * @param end the offset of the next record, or the end of the log
     * @param operations its operations as text, such as {@code put ant=red}
     */
    record Entry(int begin, int end, long syncedTo, List<String> operations) {
        int length() {
            return end - begin;
        }

        @Override
        public String toString() {
            return String.format(
                    Locale.ROOT,
                    "offset %4d to %4d  synced_to %d  %s",
                    begin,
                    end,
                    syncedTo,
                    String.join(", ", operations));
        }
    }

    /** The records of a trial's log, in order, without marks. */
    static List<Entry> of(EngineFixture trial) throws IOException {
        List<String> operations = new ArrayList<>();
        LogReplay.replay(
                trial.disk(), EngineFixture.DIRECTORY.resolve(FileNames.LOG), entry -> operations.add(words(entry)));
        ByteBuffer log = Bytes.wrap(trial.bytesOf(FileNames.LOG));
        List<Entry> entries = new ArrayList<>();
        int begin = FILE_HEADER_BYTES;
        for (int done = 0; done < operations.size(); ) {
            int end = begin + HEADER_BYTES + log.getInt(begin + LENGTH_AT);
            int count = log.getInt(begin + COUNT_AT);
            if (count > 0) {
                entries.add(new Entry(
                        begin, end, log.getLong(begin + SYNCED_TO_AT), operations.subList(done, done + count)));
            }
            done += count;
            begin = end;
        }
        return entries;
    }

    private static String words(KeyValue entry) {
        String key = EngineFixture.text(entry.key());
        return entry.isTombstone() ? "delete " + key : "put " + key + "=" + EngineFixture.text(entry.value());
    }

    /** Returns a hex dump with offsets and an ASCII column. */
    static List<String> hex(byte[] bytes, int from, int to) {
        List<String> rows = new ArrayList<>();
        for (int at = from; at < to; at += ROW_BYTES) {
            int end = Math.min(at + ROW_BYTES, to);
            StringBuilder letters = new StringBuilder();
            for (int i = at; i < end; i++) {
                letters.append(bytes[i] >= ' ' && bytes[i] < 0x7F ? (char) bytes[i] : '.');
            }
            rows.add(String.format(Locale.ROOT, "0x%04X  %-47s  %s", at, HEX.formatHex(bytes, at, end), letters));
        }
        return rows;
    }
}
