package kvstore.net.redis;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kvstore.net.Slots;
import kvstore.net.link.Failures;
import kvstore.net.link.WriteLimits;
import kvstore.net.memory.Lease;
import kvstore.net.memory.MemoryBudget;
import kvstore.net.redis.Action.OnEntries;
import kvstore.net.v1.Change;
import kvstore.net.v1.Condition;
import kvstore.net.v1.Failure;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.Write;
import org.jspecify.annotations.Nullable;

/**
 * Executes a batch of commands with optimistic concurrency control. It reads all needed entries, evaluates the commands
 * in order, and commits their changes in one write, conditional on the entries being unchanged. On a conflict it
 * retries.
 *
 * <p>So 32 pipelined commands take one read and one write, and a transaction needs no special handling.
 *
 * <p><b>Order.</b> The commands take effect in their order, because the write is atomic, even across shards, and
 * validates the reads; see {@link TentativeResults}. A batch that changes nothing reads its keys one after the other,
 * or else from a snapshot. A batch that has to be split runs its parts one after the other.
 *
 * <p><b>Memory.</b> The batch holds its values, replies and write in a {@link Lease}. If they do not fit, it drops them,
 * waits for the size that it has found, and starts again. It holds nothing while it waits for a key or for a part.
 */
final class OptimisticBatch {
    private static final int MAX_SHARD_VALUE_BYTES = 1 << 20;

    private final RedisServer.Shared shared;
    private final ClientLoop loop;
    private final List<OnEntries> actions;
    private final Lease lease;

    /** The limit on the lease. A pipeline gets only a share, unless splitting it would copy one value many times. */
    private final long maxBytes;

    private Consumer<List<Answer>> done;

    /** Whether this run is a client's pipeline that has not tried to write yet. */
    private boolean isNewPipeline;

    /**
     * If this run is at the head of a {@link ContendedKeys} queue, the callback that releases the key. Set before the
     * retry.
     */
    private @Nullable Runnable endOfTurn;

    private boolean finished;

    private OptimisticBatch(
            RedisServer.Shared shared, ClientLoop loop, List<OnEntries> actions, Consumer<List<Answer>> done) {
        this.shared = shared;
        this.loop = loop;
        this.actions = actions;
        this.lease = shared.leases().forWork();
        this.maxBytes = actions.size() == 1 || patchOneKey(actions)
                ? shared.maxReplyBytes()
                : shared.leases().budget().shareBytes();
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
        OptimisticBatch run = new OptimisticBatch(shared, loop, actions, done);
        run.isNewPipeline = actions.size() > 1;
        if (shared.contended().queuesPatches() && patchOneKey(actions)) {
            // Each attempt copies the whole value several times, so concurrent patches share a write from the start.
            shared.contended()
                    .enter(
                            new ContendedKeys.Key(
                                    shared.claim(), actions.get(0).reads().get(0)),
                            run);
        } else {
            run.read();
        }
    }

    private static boolean patchOneKey(List<OnEntries> actions) {
        for (OnEntries action : actions) {
            if (action.effect() != Action.Effect.PATCH
                    || !action.reads().equals(actions.get(0).reads())) {
                return false;
            }
        }
        return true;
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
            run.loop.run(own.isEmpty() ? run.step(run::read) : () -> run.done.accept(own));
            from = to;
        }
    }

    /** Retries after a conflict, and runs {@code atEnd} when finished. */
    void again(Runnable atEnd) {
        endOfTurn = atEnd;
        again();
    }

    /** Like {@link #again(Runnable)}, but the run may still queue for a key, which single commands can keep busy. */
    void restart(Runnable atEnd) {
        beforeDone(atEnd);
        again();
    }

    private void beforeDone(Runnable action) {
        Consumer<List<Answer>> then = done;
        done = answers -> {
            action.run();
            then.accept(answers);
        };
    }

    private void again() {
        loop.runLater(step(this::read));
    }

    /** Returns a task whose failure finishes this run, which would otherwise hold its key forever. */
    private Runnable step(Runnable work) {
        return () -> {
            try {
                if (!finished) {
                    work.run();
                }
            } catch (RuntimeException | Error e) {
                if (finished) {
                    throw e;
                }
                finish(Collections.nCopies(actions.size(), RedisErrors.internal(e)));
            }
        };
    }

    private void read() {
        long overheadBytes = BatchReads.overheadBytes(actions);
        if (tryHold(overheadBytes)) {
            BatchReads.read(shared, actions, this::tryHold, entries -> loop.run(step(() -> decide(entries))));
        } else {
            makeRoom(overheadBytes, actions.size() / 2);
        }
    }

    private boolean tryHold(long bytes) {
        return bytes <= maxBytes && lease.tryHold(bytes);
    }

    /**
     * Continues a batch that does not fit: with fewer actions if it is too large, and otherwise once the memory is free.
     *
     * @param fewer the number of leading actions that may fit
     */
    private void makeRoom(long bytes, int fewer) {
        if (bytes <= maxBytes) {
            lease.await(bytes + bytes / 8, this::again); // a value may grow meanwhile
        } else if (actions.size() > 1) {
            startPart(actions.subList(0, Math.max(1, fewer)), this::finish);
        } else {
            finish(List.of(Answer.error("ERR " + MemoryBudget.refusal(bytes, maxBytes))));
        }
    }

    private void decide(BatchReads entries) {
        if (actions.size() > 1 && entries.hasLostSnapshot()) {
            // Other clients' writes make the leader close old snapshots. Fewer keys are read sooner, and one needs
            // none.
            startPart(actions.subList(0, actions.size() / 2), this::finish);
            return;
        }
        int possible = entries.possible(actions);
        if (possible == 0) {
            makeRoom(entries.bytes(), 1);
            return;
        }
        TentativeResults decisions = new TentativeResults(actions.subList(0, possible), entries);
        long bytes = decisions.bytes(entries.keptBytes());
        if (!tryHold(bytes)) {
            makeRoom(bytes, (int) Math.min(possible / 2, possible * maxBytes / bytes));
        } else if (decisions.hasChanges() && entries.isAtomic()) {
            again(); // The keys have changed since the first read, and the write needs their versions.
        } else if (decisions.hasChanges()) {
            submit(decisions);
        } else if (decisions.needsValidation() && !entries.isAtomic()) {
            BatchReads.readAtomically(
                    shared, actions, this::tryHold, snapshot -> loop.run(step(() -> decide(snapshot))));
        } else {
            finish(decisions.answers());
        }
    }

    private void submit(TentativeResults decisions) {
        Write write = decisions.write();
        if (shared.service().isSharded() && decisions.actions().size() > 1 && mayRewriteTooMuch(write)) {
            split(decisions.actions(), decisions.actions().size() / 2);
            return;
        }
        if (isNewPipeline && shared.service().isSharded() && queuesForLocks(write)) {
            return;
        }
        Consumer<Reply> receiver = reply -> loop.run(step(() -> written(write, reply, decisions)));
        try {
            checkSize(decisions.changedBytes());
        } catch (IllegalArgumentException e) {
            receiver.accept(Failures.reply(0, Failures.of(e)));
            return;
        }
        shared.service().ask(List.of(Request.newBuilder().setWrite(write).build()), receiver);
    }

    /** Assumes the largest values, because a shard that refuses its part wastes a whole two-phase commit. */
    private boolean mayRewriteTooMuch(Write write) {
        long touches = write.getChangesList().stream()
                .filter(change -> change.getKind() == Change.Kind.TOUCH)
                .count();
        return touches * MAX_SHARD_VALUE_BYTES > shared.leases().budget().maxTouchedBytes((int) touches);
    }

    /** Queues this run if its write may span shards, and has a key of another such pipeline. Returns whether it did. */
    private boolean queuesForLocks(Write write) {
        isNewPipeline = false;
        List<ContendedKeys.Key> keys = Stream.concat(
                        write.getConditionsList().stream().map(Condition::getKey),
                        write.getChangesList().stream().map(Change::getKey))
                .map(key -> new ContendedKeys.Key(shared.claim(), key))
                .toList();
        if (keys.stream().mapToInt(key -> Slots.of(key.key())).distinct().count() == 1) {
            return false;
        }
        OverlappingWrites overlapping = shared.contended().overlapping;
        beforeDone(() -> overlapping.remove(keys));
        OptionalLong group = overlapping.add(keys);
        if (group.isPresent()) {
            lease.hold(0);
            shared.contended().enterGroup(group.getAsLong(), this);
        }
        return group.isPresent();
    }

    /** A few short commands such as {@code SETRANGE} can produce a huge write, which a node must not try to forward. */
    private void checkSize(long writeBytes) {
        WriteLimits.OF_STORES.checkWrite(writeBytes);
        long maxWriteBytes = shared.leases().budget().maxRequestBytes();
        if (writeBytes > maxWriteBytes) {
            throw new IllegalArgumentException(MemoryBudget.refusal(writeBytes, maxWriteBytes));
        }
    }

    private void written(Write write, Reply reply, TentativeResults decisions) {
        shared.readAhead().markStale();
        int refused = reply.getWritten().getRefusedCondition();
        if (refused > 0) {
            retry(key(refused, write), decisions);
        } else if (!reply.hasFailure()) {
            finish(decisions.answers());
        } else if (!nothingDone(reply.getFailure()) || !resubmit(decisions.actions())) {
            Failure.Builder failure = reply.getFailure().toBuilder();
            if (failure.getReason() == Failure.Reason.INVALID) { // the batch is down to one action
                failure.setMessage(
                        failure.getMessage() + decisions.actions().get(0).advice());
            }
            finish(decisions.refused(RedisErrors.of(failure.build()).answer()));
        }
    }

    /** Continues a batch after another client has changed a key that it read. */
    private void retry(ByteString key, TentativeResults decisions) {
        List<OnEntries> all = decisions.actions();
        if (all.size() > 1 && !decisions.isReadByWriter(key)) {
            // A read of a hot key could fail every validation. At the start of a batch, it needs none.
            split(
                    all,
                    IntStream.range(1, all.size())
                            .filter(i -> all.get(i).needs(key))
                            .findFirst()
                            .orElse(1));
        } else if (endOfTurn != null) {
            read(); // Conflict with a client that was not queued for the key.
        } else {
            lease.hold(0);
            shared.contended().enter(new ContendedKeys.Key(shared.claim(), key), this);
        }
    }

    /** Continues a batch whose write the service has rejected. Returns false if there is no other way to execute it. */
    private boolean resubmit(List<OnEntries> all) {
        if (all.size() > 1) {
            split(all, all.size() / 2); // Bisect: one command is invalid, or the batch is too large.
        }
        return all.size() > 1;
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

    /** Executes the actions before an index, and then the others. */
    private void split(List<OnEntries> all, int at) {
        startPart(all.subList(0, at), first -> {
            if (first.size() < at || Answer.bytes(first) >= Lease.GRANULE_BYTES) {
                finish(first); // large replies must not be held while the second part waits
                return;
            }
            startPart(all.subList(at, all.size()), second -> {
                List<Answer> both = new ArrayList<>(first);
                both.addAll(second);
                finish(both);
            });
        });
    }

    private void startPart(List<OnEntries> some, Consumer<List<Answer>> then) {
        lease.hold(0);
        OptimisticBatch part = new OptimisticBatch(shared, loop, some, then);
        if (endOfTurn != null) {
            part.endOfTurn = () -> {}; // This run already holds the key, so the part must not queue for it.
        }
        part.again();
    }

    private void finish(List<Answer> answers) {
        finished = true;
        if (endOfTurn != null) {
            endOfTurn.run();
        }
        try (lease) { // released last, when the connection holds the replies
            done.accept(answers);
        }
    }
}
