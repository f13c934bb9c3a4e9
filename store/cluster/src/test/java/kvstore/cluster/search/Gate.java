package kvstore.cluster.search;

import java.util.concurrent.CompletableFuture;

/** Blocks threads while a fault lasts. Initially open. */
final class Gate {

    private volatile CompletableFuture<?> opened = CompletableFuture.completedFuture(null);

    synchronized void close() {
        if (isOpen()) {
            opened = new CompletableFuture<>();
        }
    }

    synchronized void open() {
        opened.complete(null);
    }

    boolean isOpen() {
        return opened.isDone();
    }

    /** Blocks until the gate opens. Ignores interrupts, as a blocked system call does. */
    void pass() {
        opened.join();
    }
}
