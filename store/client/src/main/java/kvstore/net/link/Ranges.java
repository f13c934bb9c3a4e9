package kvstore.net.link;

import com.google.protobuf.ByteString;
import kvstore.KeyRange;
import kvstore.net.v1.Range;
import kvstore.net.v1.ScanRequest;

/** Converts key ranges to and from protocol messages. */
public final class Ranges {
    private Ranges() {}

    public static Range of(KeyRange range) {
        Range.Builder message = Range.newBuilder();
        byte[] from = range.from();
        if (from != null) {
            message.setFrom(ByteString.copyFrom(from));
        }
        byte[] to = range.to();
        if (to != null) {
            message.setTo(ByteString.copyFrom(to));
        }
        return message.build();
    }

    /**
     * Decodes a range.
     *
     * @throws IllegalArgumentException if its end is before its start
     */
    public static KeyRange of(Range range) {
        return KeyRange.of(
                range.hasFrom() ? range.getFrom().toByteArray() : null,
                range.hasTo() ? range.getTo().toByteArray() : null);
    }

    /** The first message of a scan. */
    public static ScanRequest scan(KeyRange range, boolean descending, long snapshot) {
        return ScanRequest.newBuilder()
                .setRange(of(range))
                .setDescending(descending)
                .setSnapshot(snapshot)
                .build();
    }
}
