package kvstore.cluster.ratis;

import java.io.IOException;
import java.util.concurrent.Semaphore;
import kvstore.consensus.CommittedLog;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.raftlog.RaftLog;

/** A running member's log during the repair of its store. Ratis installs no snapshot until this object is closed. */
final class RepairLog implements CommittedLog {
    private final RaftLog log;
    private final Semaphore permit;

    RepairLog(RaftLog log, Semaphore permit) throws IOException {
        if (!permit.tryAcquire()) {
            throw new IOException("the replica is already receiving a snapshot from the leader");
        }
        this.log = log;
        this.permit = permit;
    }

    @Override
    public void read(long index, CommittedLog.Reader reader) throws IOException {
        LogEntryProto entry = log.get(index);
        if (entry == null) {
            throw new IOException("the local log lacks entry " + index);
        }
        if (entry.hasStateMachineLogEntry()) {
            reader.take(
                    entry.getTerm(),
                    index,
                    entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer());
        }
    }

    @Override
    public boolean awaitsSnapshot() {
        return permit.hasQueuedThreads();
    }

    @Override
    public void close() {
        permit.release();
    }
}
