package kvstore.cluster.ratis;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import kvstore.CorruptionException;
import kvstore.cluster.contacts.VoterSet;
import kvstore.cluster.state.SmallFile;
import kvstore.codec.Varint;
import kvstore.consensus.LogPosition;
import kvstore.io.Disk;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/**
 * Read-only access to the log of a stopped member; a torn tail is left in place. {@link SegmentContent} describes the
 * format.
 */
public final class StoppedLog {
    private static final int HEADER_BYTES = 8;
    private static final int CHECKSUM_BYTES = 4;

    private final List<LogSegment> segments;
    private final Disk disk;
    private final Path directory;
    private final RaftMetadata notes;

    private StoppedLog(Path directory, RaftMetadata notes, List<LogSegment> segments, Disk disk) {
        this.notes = notes;
        this.directory = directory;
        this.segments = segments;
        this.disk = disk;
    }

    /**
     * Opens a member's log, which is empty if the member has never started.
     *
     * @param directory the group's directory on this node
     */
    public static StoppedLog of(Path directory, UUID group, Disk disk) throws IOException {
        Path files = RatisSettings.logOf(directory, group);
        return new StoppedLog(
                directory,
                new RaftMetadata(files),
                disk.isDirectory(files) ? LogSegment.in(files, disk) : List.of(),
                disk);
    }

    /** Receives the state machine entries, in order. */
    @FunctionalInterface
    public interface Reader {
        void take(long term, long index, ByteBuffer entry) throws IOException;
    }

    /**
     * Reads the entries after a position, up to the first gap or invalid entry. Some may be uncommitted.
     *
     * @return the position of the last entry
     */
    public LogPosition readAfter(LogPosition known, Reader reader) throws IOException {
        LogPosition last = known;
        for (LogSegment segment : segments) {
            if (segment.first() <= last.index() + 1 && segment.last() > last.index()) {
                last = read(segment, last, reader);
            }
        }
        return last;
    }

    private LogPosition read(LogSegment segment, LogPosition known, Reader reader) throws IOException {
        LogPosition last = known;
        for (LogEntryProto entry : entriesOf(segment)) {
            if (entry.getIndex() == last.index() + 1) {
                if (entry.hasStateMachineLogEntry()) {
                    reader.take(
                            entry.getTerm(),
                            entry.getIndex(),
                            entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer());
                }
                last = new LogPosition(entry.getTerm(), entry.getIndex());
            }
        }
        return last;
    }

    /** Returns the intact entries at the start of a segment. */
    private List<LogEntryProto> entriesOf(LogSegment segment) throws IOException {
        byte[] bytes = new SmallFile(segment.path(), disk).read();
        int end = SegmentContent.of(bytes).end();
        List<LogEntryProto> entries = new ArrayList<>();
        int at = HEADER_BYTES;
        while (at < end) {
            int length = Varint.get(bytes, at, end);
            int start = at + Varint.size(length);
            at = start + length + CHECKSUM_BYTES;
            entries.add(LogEntryProto.parseFrom(Arrays.copyOfRange(bytes, start, start + length)));
        }
        return entries;
    }

    /**
     * Returns the voters that the member would use after a restart: those of its last configuration entry, committed or
     * not. Empty if the member has never received a configuration.
     */
    public Optional<VoterSet> voters() throws IOException {
        LogEntryProto latest;
        try {
            latest = notes.members();
        } catch (CorruptionException e) {
            latest = LogEntryProto.getDefaultInstance(); // reported by damageAfter
        }
        for (LogEntryProto entry : configurations(0, Long.MAX_VALUE)) {
            latest = ConfigurationGuard.lastOf(entry, latest);
        }
        return latest.hasConfigurationEntry()
                ? Optional.of(RecordedMembers.votersIn(latest.getConfigurationEntry()))
                : Optional.empty();
    }

    /** Returns the configuration entries in a range of indexes, oldest first. */
    List<LogEntryProto> configurations(long first, long last) throws IOException {
        List<LogEntryProto> found = new ArrayList<>();
        for (LogSegment segment : segments) {
            if (segment.first() <= last && segment.last() >= first) {
                entriesOf(segment).stream()
                        .filter(entry ->
                                entry.hasConfigurationEntry() && entry.getIndex() >= first && entry.getIndex() <= last)
                        .forEach(found::add);
            }
        }
        return found;
    }

    /**
     * Returns the path at which the log is corrupt or lacks a segment, so that acknowledged entries may be missing. A
     * torn tail is not corruption, but metadata without an intact copy is.
     *
     * @param last the result of {@link #readAfter}
     */
    public Optional<Path> damageAfter(LogPosition last) throws IOException {
        for (LogSegment segment : segments) {
            boolean isUnread = segment.isOpen()
                    ? segment.first() > last.index() + 1
                            || SegmentContent.of(new SmallFile(segment.path(), disk).read())
                                            .rest()
                                    == SegmentContent.Rest.DAMAGED
                    : segment.last() > last.index();
            if (isUnread) {
                return Optional.of(segment.path());
            }
        }
        try {
            notes.verify();
            return Watermark.of(directory, disk).entry() > last.index() ? Optional.of(directory) : Optional.empty();
        } catch (CorruptionException e) {
            return Optional.of(e.file());
        }
    }

    /** Returns the position of the last entry, or empty if the log is empty or corrupt. */
    public Optional<LogPosition> end() throws IOException {
        if (segments.isEmpty()) {
            return Optional.empty();
        }
        LogPosition start = new LogPosition(0, segments.get(0).first() - 1);
        LogPosition last = readAfter(start, (term, index, entry) -> {});
        return last.equals(start) || damageAfter(last).isPresent() ? Optional.empty() : Optional.of(last);
    }

    /** Passes the position of every intact entry to a consumer, in order, even of those after a gap. */
    public void forEachPosition(Consumer<LogPosition> consumer) throws IOException {
        for (LogSegment segment : segments) {
            entriesOf(segment).forEach(entry -> consumer.accept(new LogPosition(entry.getTerm(), entry.getIndex())));
        }
    }

    /** Returns the newest segment. */
    public Optional<Path> newestFile() {
        return segments.isEmpty()
                ? Optional.empty()
                : Optional.of(segments.getLast().path());
    }
}
