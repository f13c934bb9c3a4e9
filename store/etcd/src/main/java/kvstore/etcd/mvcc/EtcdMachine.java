package kvstore.etcd.mvcc;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Message;
import io.grpc.Status;
import java.io.IOException;
import java.util.Map;
import kvstore.Reader;
import kvstore.WriteBatch;
import kvstore.cluster.state.Extension;
import kvstore.cluster.state.Settings;
import kvstore.etcd.v1.Command;
import kvstore.etcd.v1.CommandResult;
import kvstore.etcd.v1.KeySpaceState;

/**
 * Applies the etcd commands of the Raft log. A command sees the earlier commands of its log entry, and one that fails
 * is rolled back. No command throws: an exception here would stop every replica, and again at each restart.
 */
final class EtcdMachine implements Extension.Machine {
    private static final ByteString DEFERRED =
            CommandResult.newBuilder().setDeferred(true).build().toByteString();

    /** A time that has always passed. */
    private static final long AT_ONCE = -1;

    private final ApplyBudget budget = new ApplyBudget();
    private final MvccKeys keys;
    private final Records records;
    private final LeaseCommands leases;
    private final GarbageCollector garbage;
    private final TombstoneMigration migration;

    private RequestLimits limits;
    private KeySpaceState written;
    private long clockMillis;
    private volatile long revision;
    private volatile long dueMillis;

    EtcdMachine(Reader store, Map<String, ByteString> settings) throws IOException {
        this.keys = new MvccKeys(store, budget);
        this.records = keys.records();
        this.leases = new LeaseCommands(keys);
        this.garbage = new GarbageCollector(keys);
        this.migration = new TombstoneMigration(keys);
        this.limits = RequestLimits.in(settings);
        keys.adoptFormat(settings);
        this.written = keys.state();
        end();
    }

    @Override
    public void configure(Map<String, ByteString> settings) {
        limits = RequestLimits.in(settings);
        if (Settings.hasUpgradedExtension(settings) && !keys.isUpgraded()) {
            migration.start();
        }
    }

    @Override
    public void begin(long nowMillis) throws IOException {
        clockMillis = nowMillis;
        budget.beginEntry();
        LargeDeletions.advance(keys);
        leases.advance(clockMillis, this::isEntryFull);
        if (!keys.hasPendingRevision()) {
            garbage.advance(clockMillis);
            migration.advance();
        }
    }

    private boolean isEntryFull() {
        return budget.isEntryFull(records.writtenBytes());
    }

    @Override
    public ByteString apply(ByteString bytes) throws IOException {
        if (isEntryFull()) {
            return DEFERRED;
        }
        budget.beginCommand();
        records.savepoint();
        CommandResult.Builder result = CommandResult.newBuilder();
        try {
            Command command = parse(bytes);
            boolean wasPending = keys.hasPendingRevision();
            if (wasPending && !command.hasKeepAlive() && !command.hasGrant()) {
                return DEFERRED;
            }
            result.setResponse(execute(command).toByteString());
            if (!wasPending && keys.hasPendingRevision()) {
                result.setPendingRevision(keys.revision() + 1);
            }
        } catch (EtcdException e) {
            records.rollBack(); // the state needs no rollback, because a command changes it last
            result.setErrorCode(e.status().getCode().value()).setErrorText(e.getMessage());
        }
        return result.build().toByteString();
    }

    private Command parse(ByteString bytes) {
        try {
            CodedInputStream input = bytes.newCodedInput();
            input.enableAliasing(true);
            Command command = Command.parseFrom(input);
            RequestValidator.check(command, limits);
            return command;
        } catch (IOException e) {
            throw new EtcdException(Status.Code.INVALID_ARGUMENT, "the request is malformed: " + e.getMessage());
        }
    }

    private Message execute(Command command) throws IOException {
        leases.checkUse(command);
        RevisionWriter writer = new RevisionWriter(keys);
        Operations operations = new Operations(keys, writer);
        Message response = switch (command.getRequestCase()) {
            case PUT -> operations.put(command.getPut());
            case DELETE_RANGE -> operations.deleteRange(command.getDeleteRange());
            case TXN -> operations.txn(command.getTxn());
            case COMPACT -> garbage.compact(command.getCompact().getRevision(), clockMillis);
            case GRANT -> leases.grant(command.getGrant());
            case REVOKE -> leases.revoke(command);
            case KEEP_ALIVE -> leases.keepAlive(command.getKeepAlive());
            case TIME_TO_LIVE -> leases.timeToLive(command);
            case REQUEST_NOT_SET -> throw new AssertionError("rejected by RequestValidator");
        };
        writer.commit();
        return response;
    }

    @Override
    public void addTo(WriteBatch batch) {
        if (!keys.state().equals(written)) {
            written = keys.state();
            batch.put(StoredKeys.state(), written.toByteArray());
        }
        records.moveTo(batch);
    }

    @Override
    public void end() {
        revision = keys.revision();
        dueMillis = keys.hasPendingRevision() || migration.isRunning()
                ? AT_ONCE
                : Math.min(leases.dueMillis(), garbage.dueMillis());
    }

    @Override
    public long revision() {
        return revision;
    }

    @Override
    public long dueMillis() {
        return dueMillis;
    }
}
