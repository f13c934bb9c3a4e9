package kvstore.outages;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import kvstore.admin.cluster.LocalNode;
import kvstore.net.StoreConnection;
import kvstore.net.link.Failures;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.nodes.ProcessCluster;

/** Kills the leader during the first write after {@link #arm}. */
final class KillAtAStep implements WriteProxy.Way {
    private final Step step;
    private final ProcessCluster cluster;
    private final LocalNode leader;
    private final AtomicBoolean armed = new AtomicBoolean();

    /** The stage that the write has reached. */
    enum Step {
        NOT_ASKED_YET,
        ASKED,
        DONE_BUT_NOT_ANSWERED
    }

    KillAtAStep(Step step, ProcessCluster cluster, LocalNode leader) {
        this.step = step;
        this.cluster = cluster;
        this.leader = leader;
    }

    void arm() {
        armed.set(true);
    }

    @Override
    public CompletableFuture<Reply> of(Request write, StoreConnection node) {
        if (!armed.compareAndSet(true, false)) {
            return node.ask(write);
        }
        return switch (step) {
            case NOT_ASKED_YET -> kill().thenCompose(dead -> node.ask(write));
            case ASKED -> {
                CompletableFuture<Reply> reply = node.ask(write);
                yield kill().thenCompose(dead -> reply);
            }
            case DONE_BUT_NOT_ANSWERED ->
                node.ask(write).thenCompose(lost -> kill()).thenApply(dead -> noAnswer(write));
        };
    }

    private static Reply noAnswer(Request write) {
        return Failures.reply(write.getId(), Failures.of(Reason.UNAVAILABLE, "the answer was lost"));
    }

    private CompletableFuture<Void> kill() {
        return CompletableFuture.runAsync(() -> {
            try {
                cluster.kill(leader);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }
}
