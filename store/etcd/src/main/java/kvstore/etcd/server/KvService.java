package kvstore.etcd.server;

import kvstore.etcd.mvcc.KeySpan;
import kvstore.etcd.mvcc.RequestValidator;
import kvstore.etcd.v1.Command;
import kvstore.etcd.v3.CompactionResponse;
import kvstore.etcd.v3.DeleteRangeResponse;
import kvstore.etcd.v3.KVGrpc;
import kvstore.etcd.v3.PutResponse;

/** The {@code KV} service. */
final class KvService {
    private final Backend backend;

    KvService(Backend backend) {
        this.backend = backend;
    }

    void addTo(Dispatcher methods) {
        methods.unary(KVGrpc.getRangeMethod(), (request, call) -> {
            RequestValidator.check(request);
            call.checkRead(new KeySpan(request.getKey(), request.getRangeEnd()));
            return backend.range(request, call);
        });
        methods.unary(KVGrpc.getPutMethod(), (request, call) -> {
            call.permissions().checkWrite(KeySpan.only(request.getKey()));
            return backend.write(Command.newBuilder().setPut(request), PutResponse.parser(), call);
        });
        methods.unary(KVGrpc.getDeleteRangeMethod(), (request, call) -> {
            call.permissions().checkWrite(new KeySpan(request.getKey(), request.getRangeEnd()));
            return backend.write(Command.newBuilder().setDeleteRange(request), DeleteRangeResponse.parser(), call);
        });
        methods.unary(KVGrpc.getTxnMethod(), (request, call) -> {
            call.permissions().check(request);
            return backend.txn(request, call);
        });
        methods.unary(KVGrpc.getCompactMethod(), (request, call) -> {
            call.permissions().checkWrite(KeySpan.ALL); // it discards the history of every key
            return backend.write(Command.newBuilder().setCompact(request), CompactionResponse.parser(), call);
        });
    }
}
