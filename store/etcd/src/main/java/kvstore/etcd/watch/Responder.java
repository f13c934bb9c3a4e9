package kvstore.etcd.watch;

import java.util.concurrent.Executor;
import kvstore.etcd.mvcc.Budget;
import kvstore.etcd.mvcc.EtcdException;
import kvstore.etcd.mvcc.KeySpan;
import kvstore.etcd.v3.ResponseHeader;

/**
 * The server's side of a streaming call.
 *
 * <p><b>Threads.</b> {@link #execute} and {@link #budget} are thread-safe. The other methods, and all callbacks of the
 * call, run on the thread of {@code execute}.
 */
public interface Responder<R> extends Executor {
    /** Returns whether the client has read nearly all earlier responses. */
    boolean isReady();

    /** Returns a complete header, which the responses of many watches can share. */
    ResponseHeader header(long revision);

    /** Sends a response whose header is from {@link #header}. */
    void send(R response);

    /** Lets the transport deliver one more request, possibly before this method returns. */
    void requestNext();

    /** Ends the call with an error. */
    void fail(Throwable failure);

    /** Returns the budget for responses, which holds their memory until {@link #releaseMemory}. */
    Budget budget();

    void releaseMemory();

    /** Releases the memory, and runs a task once the budget has granted what it last refused. */
    void awaitMemory(Runnable task);

    /** Throws an {@link EtcdException} unless the caller may read a span now. */
    void checkRead(KeySpan span);
}
