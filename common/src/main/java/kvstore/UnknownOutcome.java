package kvstore;

/**
 * Marks the exception of a transaction's commit that may have been applied, or may still be. After any other failure of
 * a transaction, nothing was written. This is an interface, so that the exception keeps the class of its reason, such as
 * {@link java.net.SocketTimeoutException}. Test it with {@code instanceof}.
 */
public interface UnknownOutcome {}
