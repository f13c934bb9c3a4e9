package kvstore.etcd.server;

import com.google.protobuf.ByteString;
import java.util.List;
import kvstore.KeyRange;
import kvstore.etcd.mvcc.EtcdError;
import kvstore.etcd.mvcc.KeySpan;
import kvstore.etcd.v1.Command;
import kvstore.etcd.v1.Prefixes;
import kvstore.etcd.v3.DeleteRangeRequest;
import kvstore.etcd.v3.RangeRequest;
import kvstore.etcd.v3.RequestOp;
import kvstore.etcd.v3.TxnRequest;
import kvstore.production.users.Rights;

/** Checks a request against a user's rights before any part of it runs. Each method throws if the request is denied. */
record Permissions(Rights rights) {
    void checkRead(KeySpan span) {
        require(rights.isAdmin() || rights.mayRead(rangeOf(span)));
    }

    void checkWrite(KeySpan span) {
        require(rights.isAdmin() || rights.mayWrite(rangeOf(span)));
    }

    boolean writesAllKeys() {
        return rights.isAdmin() || rights.writes().contains(ByteString.EMPTY);
    }

    /** Leases take space in the log, so only a user who may write some key may grant or renew one. */
    void checkWritesAnyKey() {
        require(rights.isAdmin() || !rights.writes().isEmpty());
    }

    /** Checks both branches, because the comparisons are not evaluated yet. */
    void check(TxnRequest request) {
        if (rights.isAdmin()) {
            return;
        }
        request.getCompareList().forEach(compare -> checkRead(new KeySpan(compare.getKey(), compare.getRangeEnd())));
        request.getSuccessList().forEach(this::check);
        request.getFailureList().forEach(this::check);
    }

    private void check(RequestOp operation) {
        RangeRequest range = operation.getRequestRange();
        DeleteRangeRequest deletion = operation.getRequestDeleteRange();
        switch (operation.getRequestCase()) {
            case REQUEST_RANGE -> checkRead(new KeySpan(range.getKey(), range.getRangeEnd()));
            case REQUEST_PUT ->
                checkWrite(KeySpan.only(operation.getRequestPut().getKey()));
            case REQUEST_DELETE_RANGE -> checkWrite(new KeySpan(deletion.getKey(), deletion.getRangeEnd()));
            case REQUEST_TXN -> check(operation.getRequestTxn());
            case REQUEST_NOT_SET -> {}
        }
    }

    /** Restricts a command for a lease to the keys that the user may write, or to those that the user may read. */
    Command.Builder restrict(Command.Builder command, boolean writes) {
        require(rights.isAdmin()
                || !rights.writes().isEmpty()
                || (!writes && !rights.reads().isEmpty()));
        return rights.isAdmin()
                ? command
                : command.setAllowed(Prefixes.newBuilder()
                        .addAllPrefixes(rights.writes())
                        .addAllPrefixes(writes ? List.of() : rights.reads()));
    }

    private static KeyRange rangeOf(KeySpan span) {
        if (span.key().isEmpty()) {
            throw EtcdError.EMPTY_KEY.exception();
        }
        return span.toKeyRange();
    }

    static void require(boolean allowed) {
        if (!allowed) {
            throw EtcdError.PERMISSION_DENIED.exception();
        }
    }
}
