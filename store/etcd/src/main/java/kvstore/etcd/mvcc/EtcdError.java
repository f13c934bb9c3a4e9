package kvstore.etcd.mvcc;

import io.grpc.Status;

/** etcd's errors. Clients recognize them by their exact text, so a text cannot be extended with a hint. */
public enum EtcdError {
    EMPTY_KEY(Status.INVALID_ARGUMENT, "key is not provided"),
    KEY_NOT_FOUND(Status.INVALID_ARGUMENT, "key not found"),
    VALUE_PROVIDED(Status.INVALID_ARGUMENT, "value is provided"),
    LEASE_PROVIDED(Status.INVALID_ARGUMENT, "lease is provided"),
    TOO_MANY_OPERATIONS(Status.INVALID_ARGUMENT, "too many operations in txn request"),
    DUPLICATE_KEY(Status.INVALID_ARGUMENT, "duplicate key given in txn request"),
    INVALID_SORT(Status.INVALID_ARGUMENT, "invalid sort option"),
    TOO_LARGE(Status.INVALID_ARGUMENT, "request is too large"),
    COMPACTED(Status.OUT_OF_RANGE, "mvcc: required revision has been compacted"),
    FUTURE_REVISION(Status.OUT_OF_RANGE, "mvcc: required revision is a future revision"),
    LEASE_NOT_FOUND(Status.NOT_FOUND, "requested lease not found"),
    LEASE_EXISTS(Status.FAILED_PRECONDITION, "lease already exists"),
    LEASE_TTL_TOO_LARGE(Status.OUT_OF_RANGE, "too large lease TTL"),
    NO_SPACE(Status.RESOURCE_EXHAUSTED, "mvcc: database space exceeded"),
    TOO_MANY_REQUESTS(Status.RESOURCE_EXHAUSTED, "too many requests"),
    NO_LEADER(Status.UNAVAILABLE, "no leader"),
    NOT_LEADER(Status.FAILED_PRECONDITION, "not leader"),
    BAD_TRANSFEREE(Status.FAILED_PRECONDITION, "bad leader transferee"),
    TIMEOUT(Status.UNAVAILABLE, "request timed out"),
    LEADER_FAILED(Status.UNAVAILABLE, "request timed out, possibly due to previous leader failure"),
    STOPPED(Status.UNAVAILABLE, "server stopped"),
    CANCELED(Status.CANCELLED, "request canceled"),
    USER_EMPTY(Status.INVALID_ARGUMENT, "user name is empty"),
    AUTHENTICATION_FAILED(Status.INVALID_ARGUMENT, "authentication failed, invalid user ID or password"),
    AUTHENTICATION_DISABLED(Status.FAILED_PRECONDITION, "authentication is not enabled"),
    INVALID_TOKEN(Status.UNAUTHENTICATED, "invalid auth token"),
    PERMISSION_DENIED(Status.PERMISSION_DENIED, "permission denied");

    private final Status.Code code;
    private final String text;

    EtcdError(Status status, String text) {
        this.code = status.getCode();
        this.text = "etcdserver: " + text;
    }

    public String text() {
        return text;
    }

    public EtcdException exception() {
        return new EtcdException(code, text);
    }
}
