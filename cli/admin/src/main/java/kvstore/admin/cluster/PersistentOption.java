package kvstore.admin.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import kvstore.admin.server.ServeCommand;
import kvstore.admin.server.ServerFlags;
import kvstore.cli.command.TuningFlags;
import kvstore.cli.terminal.ByteSize;
import kvstore.cluster.members.BindAddress;
import kvstore.cluster.node.SettingFile;
import kvstore.io.RealDisk;

/**
 * The options of {@code kv node} that persist across restarts. The node's name and advertised addresses are not listed,
 * because they are part of its identity file.
 *
 * <p><b>Format.</b> Each option is one line of text in its own {@link SettingFile}. An older release
 * reads and updates the files that it knows, and ignores the others.
 */
public enum PersistentOption {
    /** Declared first, so that it is written first and deleted last: a crash never leaves new ports without TLS. */
    CERTS("CERTS"),
    LISTEN("LISTEN"),
    ZONE("ZONE"),
    REDIS_PORT("REDIS"),
    HTTP_PORT("HTTP"),
    ETCD_PORT("ETCD"),
    ETCD_CLIENT_CA("ETCD_CLIENT_CA"),
    ELECTION_TIMEOUT("ELECTION_TIMEOUT"),
    LOG("LOG_FORMAT"),
    MEMTABLE_SIZE("MEMTABLE_SIZE"),
    CACHE_SIZE("CACHE_SIZE"),
    COMPRESSION("COMPRESSION"),
    COMPACTION("COMPACTION");

    /** The value of {@link #CERTS} for a restored node whose first start must enable or disable TLS explicitly. */
    public static final String UNDECIDED = "";

    private static final int MAX_BYTES = 4_096;

    private final String file;

    PersistentOption(String file) {
        this.file = file;
    }

    /** Returns the name without leading dashes, such as {@code redis-port}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public String flag() {
        return "--" + label();
    }

    public boolean isPath() {
        return this == CERTS || this == ETCD_CLIENT_CA;
    }

    /**
     * Validates a value.
     *
     * @throws IllegalArgumentException if it is malformed or out of range
     */
    public void check(String value) {
        if (value.getBytes(UTF_8).length >= MAX_BYTES || value.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException(flag() + " takes one line of less than " + MAX_BYTES + " bytes");
        }
        switch (this) {
            case CERTS, ETCD_CLIENT_CA, ZONE -> {}
            case LISTEN -> BindAddress.parse(value);
            case REDIS_PORT, HTTP_PORT, ETCD_PORT -> ServeCommand.checkPort(flag(), Integer.parseInt(value));
            case ELECTION_TIMEOUT -> ElectionTimeout.parse(value);
            case LOG -> ServerFlags.checkLog(value);
            case MEMTABLE_SIZE -> TuningFlags.memtableBytes(value);
            case CACHE_SIZE -> ByteSize.parse(value);
            case COMPRESSION -> TuningFlags.compressionNamed(value);
            case COMPACTION -> TuningFlags.compactionNamed(value);
        }
    }

    /**
     * Returns the value that is stored in a directory, if any.
     *
     * @throws IOException also if the value is invalid
     */
    public Optional<String> read(Path directory) throws IOException {
        Optional<String> value = fileIn(directory).read().map(String::strip);
        try {
            value.ifPresent(this::check);
        } catch (IllegalArgumentException e) {
            throw new IOException(directory.resolve(file) + " holds no valid value; set one with " + flag(), e);
        }
        return value;
    }

    /** Stores a value durably. An unchanged value is not rewritten, so that a node can restart on a full disk. */
    public void write(Path directory, String value) throws IOException {
        fileIn(directory).write(value + "\n");
    }

    /** Removes the value durably, so that a power loss does not bring back a port or a trusted CA. */
    public void delete(Path directory) throws IOException {
        fileIn(directory).remove();
    }

    private SettingFile fileIn(Path directory) {
        return new SettingFile(directory, file, RealDisk.instance());
    }
}
