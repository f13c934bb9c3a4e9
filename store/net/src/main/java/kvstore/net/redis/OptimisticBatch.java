package kvstore.net.redis;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import kvstore.net.link.Failures;
import kvstore.net.link.WriteLimits;
import kvstore.net.redis.Action.OnEntries;
import kvstore.net.v1.Change;
import kvstore.net.v1.Failure;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Write;
import org.jspecify.annotations.Nullable;

/**
 * Executes a batch of commands with optimistic concurrency control. It reads all needed entries, evaluates the commands
 * in order, and commits their changes in one write, conditional on the entries being unchanged. On a conflict it
 * retries.
 *
 * <p>So 32 pipelined commands take one read and one write, and a transaction needs no special handling.
 *
 * <p>A batch that only reads needs no write. If one of its commands reads several keys, it reads a snapshot.
 */
final class OptimisticBatch {
    private final RedisServer.Shared shared;
    private final ClientLoop loop;
    private final List<OnEntries> actions;
    private final Consumer<List<Answer>> done;

    /**
     * If this run is at the head of a {@link ContendedKeys} queue, the callback that releases the key. Set before the
     * retry.
     */
    private @Nullable Runnable endOfTurn;

    private OptimisticBatch(
            RedisServer.Shared shared, ClientLoop loop, List<OnEntries> actions, Consumer<List<Answer>> done) {
        this.shared = shared;
        this.loop = loop;
        this.actions = actions;
        this.done = done;
    }

    /**
     * Executes actions.
     *
     * @param loop the client's network thread, on which the actions are evaluated
     * @param actions at least one
     * @param done called on the loop, possibly before this method returns. If the replies are large, it receives only
     *     those of a prefix of the actions, at least one; start the rest again once the client has read them
     */
    static void start(
            RedisServer.Shared shared, ClientLoop loop, List<OnEntries> actions, Consumer<List<Answer>> done) {
        new OptimisticBatch(shared, loop, actions, done).read();
    }

    /** Merges the runs of several clients into one, evaluated on the first client's network thread. */
    static OptimisticBatch together(List<OptimisticBatch> runs) {
        if (runs.size() == 1) {
            return runs.get(0);
        }
        OptimisticBatch first = runs.get(0);
        List<OnEntries> all = runs.stream().flatMap(run -> run.actions.stream()).toList();
        return new OptimisticBatch(
                first.shared.with(first.shared.detached()), first.loop, all, answers -> distribute(answers, runs));
    }

    private static void distribute(List<Answer> answers, List<OptimisticBatch> runs) {
        int from = 0;
        for (OptimisticBatch run : runs) {
            int to = Math.min(from + run.actions.size(), answers.size());
            List<Answer> own = answers.subList(from, to);
            run.loop.run(own.isEmpty() ? run::read : () -> run.done.accept(own));
            from = to;
        }
    }

    /** Retries after a conflict, and runs {@code atEnd} when finished. */
    void again(Runnable atEnd) {
        endOfTurn = atEnd;
        again();
    }

    private void again() {
        loop.runLater(this::read);
    }

    private void read() {
        if (needsOnlySnapshot()) {
            readAtomically();
        } else {
            BatchReads.read(shared.service(), actions, entries -> loop.run(() -> decide(entries)));
        }
    }

    private boolean needsOnlySnapshot() {
        boolean severalKeys = false;
        for (OnEntries action : actions) {
            if (!action.readOnly()) {
                return false;
            }
            severalKeys |= action.together();
        }
        return severalKeys;
    }

    private void readAtomically() {
        BatchReads.readAtomically(shared, actions, entries -> loop.run(() -> decide(entries)));
    }

    private void decide(BatchReads entries) {
        WriteBatcher outbox = new WriteBatcher();
        decide(entries, outbox);
        outbox.sendTo(shared.service());
    }

    /** @param outbox receives the write, if there is one; the caller must send it */
    private void decide(BatchReads entries, WriteBatcher outbox) {
        int possible = entries.possible(actions);
        if (possible == 0 && actions.size() > 1) {
            startFirstAlone();
            return;
        }
        TentativeResults decisions = new TentativeResults(actions.subList(0, Math.max(1, possible)), entries);
        if (entries.isAtomic() && decisions.hasChanges()) {
            again(); // The keys have changed since the first read, and the write needs their versions.
            return;
        }
        if (entries.isAtomic() || decisions.isDone()) {
            finish(decisions.answers());
            return;
        }
        submit(decisions.write(), decisions, entries, outbox);
    }

    private void submit(Write write, TentativeResults decisions, BatchReads entries, WriteBatcher outbox) {
        Consumer<Reply> receiver = reply -> loop.run(() -> written(write, reply, decisions, entries));
        try {
            checkSize(write);
        } catch (IllegalArgumentException e) {
            receiver.accept(Failures.reply(0, Failures.of(e)));
            return;
        }
        outbox.add(write, receiver);
    }

    /**
     * Rejects an oversized write. A few short commands such as {@code COPY} and {@code SETRANGE} can produce gigabytes,
     * which a node must not try to forward.
     */
    private static void checkSize(Write write) {
        long bytes = 0;
        for (Change change : write.getChangesList()) {
            bytes += WriteLimits.bytes(change.getKey().size(), change.getValue().size());
        }
        WriteLimits.OF_STORES.checkWrite(bytes);
    }

    private void written(Write write, Reply reply, TentativeResults decisions, BatchReads entries) {
        int refused = reply.getWritten().getRefusedCondition();
        if (refused > 0 && endOfTurn != null) {
            read(); // Conflict with a client that was not queued for the key.
        } else if (refused > 0) {
            shared.contended().enter(new ContendedKeys.Key(shared.claim(), key(refused, write)), this);
        } else if (!reply.hasFailure()) {
            finish(decisions.answers());
        } else if (!nothingDone(reply.getFailure()) || !resubmit(write, reply.getFailure(), decisions, entries)) {
            finish(decisions.refused(RedisErrors.of(reply.getFailure()).answer()));
        }
    }

    /**
     * Continues a batch whose write the service has rejected, usually in parts. Returns false if there is no other way
     * to execute it.
     */
    private boolean resubmit(Write write, Failure failure, TentativeResults decisions, BatchReads entries) {
        List<OnEntries> together = decisions.actions();
        if (write.getChangesCount() == 0) {
            // Conditions across shards would need two-phase commit, but reads from a snapshot need no check.
            readAtomically();
        } else if (together.size() > 1) {
            Collection<List<Integer>> groups = Failures.isCrossSlot(failure) ? decisions.bySlots() : List.of();
            if (groups.size() > 1) {
                startAtOnce(together, groups, entries, this::finish);
            } else if (groups.size() == 1 && write.getOneShard() && decisions.hasWriteAcrossSlots()) {
                // The commands depend on each other, so they share one two-phase commit instead of taking turns.
                WriteBatcher outbox = new WriteBatcher();
                submit(write.toBuilder().setOneShard(false).build(), decisions, entries, outbox);
                outbox.sendTo(shared.service());
            } else {
                startHalves(together); // Bisect: one command is invalid, or the batch is too large.
            }
        } else {
            List<OnEntries> parts = together.get(0).parts().get();
            if (parts.isEmpty() || failure.getReason() == Failure.Reason.DENIED) {
                return false;
            }
            List<List<Integer>> each =
                    IntStream.range(0, parts.size()).mapToObj(List::of).toList();
            startAtOnce(parts, each, entries, counts -> finish(List.of(Answer.sum(counts))));
        }
        return true;
    }

    /**
     * Returns the key of the failed condition. Touches, which fail on a missing key, are numbered after the conditions.
     */
    private static ByteString key(int refused, Write write) {
        int conditions = write.getConditionsCount();
        return refused <= conditions
                ? write.getConditions(refused - 1).getKey()
                : write.getChanges(refused - conditions - 1).getKey();
    }

    private static boolean nothingDone(Failure failure) {
        return switch (failure.getReason()) {
            case INVALID, UNSUPPORTED, DENIED, DISK_FULL -> true;
            default -> false;
        };
    }

    private void startFirstAlone() {
        OptimisticBatch first = new OptimisticBatch(shared, loop, actions.subList(0, 1), done);
        first.endOfTurn = endOfTurn;
        first.again();
    }

    /**
     * Executes groups of actions concurrently.
     *
     * @param groups the indexes of each group's actions
     * @param entries the entries already read for the actions
     */
    private void startAtOnce(
            List<OnEntries> all, Collection<List<Integer>> groups, BatchReads entries, Consumer<List<Answer>> then) {
        Answer[] answers = new Answer[all.size()];
        AtomicInteger missing = new AtomicInteger(groups.size());
        WriteBatcher outbox = new WriteBatcher();
        for (List<Integer> places : groups) {
            part(places.stream().map(all::get).toList(), some -> {
                        for (int i = 0; i < places.size(); i++) {
                            answers[places.get(i)] = some.get(i);
                        }
                        if (missing.decrementAndGet() == 0) {
                            then.accept(Arrays.asList(answers));
                        }
                    })
                    .decide(entries, outbox);
        }
        outbox.sendTo(shared.service());
    }

    private void startHalves(List<OnEntries> all) {
        int half = all.size() / 2;
        part(
                        all.subList(0, half),
                        first -> part(all.subList(half, all.size()), second -> {
                                    first.addAll(second);
                                    finish(first);
                                })
                                .again())
                .again();
    }

    /** Returns a run for a subset of the actions, which completes only when all of them have replies. */
    private OptimisticBatch part(List<OnEntries> some, Consumer<List<Answer>> then) {
        List<Answer> answers = new ArrayList<>(some.size());
        OptimisticBatch part = new OptimisticBatch(shared, loop, some, more -> {
            answers.addAll(more);
            if (answers.size() == some.size()) {
                then.accept(answers);
            } else {
                part(some.subList(answers.size(), some.size()), rest -> {
                            answers.addAll(rest);
                            then.accept(answers);
                        })
                        .again();
            }
        });
        if (endOfTurn != null) {
            part.endOfTurn = () -> {}; // This run already holds the key, so the part must not queue for it.
        }
        return part;
    }

    private void finish(List<Answer> answers) {
        if (endOfTurn != null) {
            endOfTurn.run();
        }
        done.accept(answers);
    }
}
