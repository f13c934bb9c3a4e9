package kvstore.etcd.mvcc;

import io.grpc.Status;

/** Rejects a request with a gRPC status. It is an expected outcome, so it has no stack trace. */
public final class EtcdException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final Status.Code code;

    public EtcdException(Status.Code code, String text) {
        super(text, null, false, false);
        this.code = code;
    }

    public Status status() {
        return code.toStatus().withDescription(getMessage());
    }

    public boolean is(EtcdError error) {
        return error.text().equals(getMessage());
    }
}
