package kvstore.cluster.state;

import com.google.protobuf.ByteString;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import kvstore.KeyRange;
import kvstore.net.link.ReadConditions;
import kvstore.net.store.ClearWrite;
import kvstore.net.v1.Change;
import kvstore.net.v1.Write;

/** The keys that a write changes and the ranges on which it depends. Immutable. */
public final class Footprint {

    private final NavigableSet<byte[]> written = new TreeSet<>(Arrays::compareUnsigned);
    private final List<KeyRange> read;
    private final boolean writesAll;

    private Footprint(List<ByteString> keys, List<KeyRange> read, boolean writesAll) {
        keys.forEach(key -> written.add(key.toByteArray()));
        this.read = read;
        this.writesAll = writesAll;
    }

    public static Footprint of(Write write) {
        return new Footprint(
                write.getChangesList().stream().map(Change::getKey).toList(),
                write.getConditionsList().stream().map(ReadConditions::range).toList(),
                ClearWrite.isIn(write));
    }

    /** Returns the footprint of unconditional writes. */
    public static Footprint ofWritten(List<ByteString> keys) {
        return new Footprint(keys, List.of(), false);
    }

    /** Returns whether a key of the range is written. */
    public boolean writes(KeyRange range) {
        byte[] from = range.from();
        byte[] first = written.ceiling(from == null ? new byte[0] : from);
        return writesAll || (first != null && range.contains(first));
    }

    /** Returns whether one of the two writes a key that the other reads or writes. */
    public boolean conflictsWith(Footprint other) {
        return writesAll
                || other.writesAll
                || other.written.stream().anyMatch(written::contains)
                || other.read.stream().anyMatch(this::writes)
                || read.stream().anyMatch(other::writes);
    }
}
