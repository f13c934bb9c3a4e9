package kvstore.etcd.mvcc;

import com.google.protobuf.ByteString;
import java.util.Map;
import java.util.regex.Pattern;
import kvstore.cluster.state.Settings;

/**
 * The limits that are cluster settings, like etcd's {@code --max-request-bytes} and {@code --max-txn-ops}. Settings are
 * in the log, so all replicas apply a command with the same limits.
 *
 * @param operations the most comparisons of a transaction, and the most operations of each branch
 */
public record RequestLimits(int bytes, int operations) {
    public static final String BYTES_SETTING = "limit/etcd-request-size";
    public static final String OPERATIONS_SETTING = "limit/etcd-txn-ops";

    /** Also the lowest values, because the server's own requests must fit. */
    public static final RequestLimits DEFAULT =
            new RequestLimits(EtcdLimits.MAX_REQUEST_BYTES, EtcdLimits.MAX_OPERATIONS);

    /** A request must fit in one Raft log entry. */
    public static final RequestLimits HIGHEST = new RequestLimits(3 << 20, 10_000);

    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,9}");

    /** Returns the limits in force. Log entries of format 4 were applied with the defaults. */
    public static RequestLimits in(Map<String, ByteString> settings) {
        return Settings.hasUpgradedExtension(settings)
                ? new RequestLimits(
                        read(settings, BYTES_SETTING, DEFAULT.bytes, HIGHEST.bytes),
                        read(settings, OPERATIONS_SETTING, DEFAULT.operations, HIGHEST.operations))
                : DEFAULT;
    }

    /** Accepts any value, because an exception would stop every replica. */
    private static int read(Map<String, ByteString> settings, String name, int lowest, int highest) {
        ByteString value = settings.get(name);
        return value != null && NUMBER.matcher(value.toStringUtf8()).matches()
                ? Math.max(lowest, Math.min(highest, Integer.parseInt(value.toStringUtf8())))
                : lowest;
    }
}
