package kvstore.cluster.ratis;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/** A log segment as Ratis leaves it when the process is killed. */
final class RatisLog {
    private static final int SEGMENT_BYTES = 1 << 20;
    private static final int PREALLOCATED_BYTES = 64 << 10;
    private static final int CHECKSUM_BYTES = 4;
    private static final String HEADER = "RaftLog1";

    private final List<Integer> ends;
    private final byte[] bytes;

    private RatisLog(List<Integer> ends, byte[] bytes) {
        this.ends = List.copyOf(ends);
        this.bytes = bytes;
    }

    /** @param sizes the payload size of each entry; payload bytes are random and non-zero */
    static RatisLog write(Path file, long first, int... sizes) throws IOException {
        Random random = new Random(1);
        List<Integer> ends = new ArrayList<>(List.of(HEADER.length()));
        ByteBuffer buffer = ByteBuffer.allocateDirect(SEGMENT_BYTES);
        try (SegmentedRaftLogOutputStream log =
                new SegmentedRaftLogOutputStream(file.toFile(), false, SEGMENT_BYTES, PREALLOCATED_BYTES, buffer)) {
            for (int i = 0; i < sizes.length; i++) {
                byte[] content = new byte[sizes[i]];
                for (int at = 0; at < content.length; at++) {
                    content[at] = (byte) (1 + random.nextInt(255));
                }
                LogEntryProto entry = LogEntryProto.newBuilder()
                        .setTerm(1)
                        .setIndex(first + i)
                        .setStateMachineLogEntry(
                                StateMachineLogEntryProto.newBuilder().setLogData(ByteString.copyFrom(content)))
                        .build();
                log.write(entry);
                int withLength = entry.toByteArray().length + (entry.getSerializedSize() < 128 ? 1 : 2);
                ends.add(ends.get(i) + withLength + CHECKSUM_BYTES);
            }
            log.flush();
            return new RatisLog(ends, Files.readAllBytes(file));
        }
    }

    /** Returns the end offsets of the header and of each entry. */
    List<Integer> ends() {
        return ends;
    }

    /** Returns a copy of the file's bytes. */
    byte[] bytes() {
        return bytes.clone();
    }

    int end() {
        return ends.getLast();
    }
}
