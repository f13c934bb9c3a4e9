package kvstore;

/**
 * Marks the exception of a transaction's commit that may have been applied, or may still be. After any other failure of
 * a transaction, nothing was written. This is an interface, so that a client's exception keeps its class, such as
 * {@link java.net.SocketTimeoutException}. Test it with {@code instanceof}.
 */
public interface UnknownOutcome {}
