package kvstore.cluster.state;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import kvstore.KeyValueStore;
import kvstore.Reader;
import kvstore.WriteBatch;
import kvstore.net.v1.Entry;

/**
 * A second state machine that shares the log and the store of the cluster's first group. It has its own commands and
 * its own key space, and is replicated, backed up and checked with the rest of the store. The etcd API is one.
 *
 * <p>The implementation is a {@link ServiceLoader service}. It runs only in a cluster that has enabled it through
 * {@link Settings#FORMAT}.
 */
public interface Extension {
    /** The first byte of every key that an extension stores. */
    byte PREFIX = 2;

    /**
     * Returns the implementation on the class path.
     *
     * @throws IOException if there is none, because ignoring its data would lose them
     */
    static Extension load() throws IOException {
        return ServiceLoader.load(Extension.class, Extension.class.getClassLoader())
                .findFirst()
                .orElseThrow(() ->
                        new IOException("this cluster uses the etcd API; add the module store/etcd to the class path"));
    }

    /** Opens the state machine on a store, which may not have any of its records yet. */
    Machine open(Reader store, Map<String, ByteString> settings) throws IOException;

    /** Returns whether a stored record stands for a live key, so that keys can be counted. */
    boolean isLiveKey(byte[] key, byte[] value) throws IOException;

    /** Returns the size of the live keys and their values. */
    long liveBytes(Reader store) throws IOException;

    /** Returns whether a store has data that no revision stands for, such as a lease without keys. */
    boolean hasKeylessData(Reader store) throws IOException;

    /**
     * Copies the live data of an earlier cluster into the store of a new one.
     *
     * @return the number of keys
     */
    long restore(Reader source, KeyValueStore target, Restore restore) throws IOException;

    /**
     * Returns the records that move the first revision of restored data to a later time.
     *
     * @param restored has the records that {@link #restore} has written, and no later change
     * @param revision as {@link Restore#revision}, for that time
     */
    List<Entry> opening(Reader restored, long revision, Instant time) throws IOException;

    /**
     * The circumstances of a restore.
     *
     * @param settings those of the earlier cluster
     * @param revision the new cluster's first revision, above any that the earlier one can have issued
     * @param time for {@link InitialRevision#shortAbove}
     * @param withData if false, only the revision is continued
     * @param clockMillis the new cluster's logical time, from which TTLs count
     */
    record Restore(Map<String, ByteString> settings, long revision, Instant time, boolean withData, long clockMillis) {
        /** Describes a restore into a store whose clock starts at 0. */
        public Restore(Map<String, ByteString> settings, long revision, Instant time, boolean withData) {
            this(settings, revision, time, withData, 0);
        }
    }

    /**
     * Applies the commands of log entries. It must be deterministic: results and records may depend only on the log.
     *
     * <p><b>Threads.</b> One thread applies; any thread may call {@link #revision} and {@link #dueMillis}.
     */
    interface Machine {
        /** Starts a log entry, and does a bounded amount of the work that is due at its time. */
        void begin(long clockMillis) throws IOException;

        /**
         * Applies a command and returns its result. An invalid command yields a result too.
         *
         * @throws IOException only if the store fails
         */
        ByteString apply(ByteString command) throws IOException;

        /** Adopts the settings that a write of the current log entry has changed. */
        void configure(Map<String, ByteString> settings);

        /** Adds the changes of the current log entry to its batch. */
        void addTo(WriteBatch batch);

        /** Ends the log entry, after its batch has been written. */
        void end();

        /** Returns the revision as of the last log entry. */
        long revision();

        /** Returns the time after which a log entry is needed even without commands, or {@link Long#MAX_VALUE}. */
        long dueMillis();
    }
}
