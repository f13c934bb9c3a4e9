package kvstore.twophase;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.WriteBatch;

/**
 * The coordinator of two-phase commit, with presumed abort: it records only commits, and a transaction that has ended
 * without a record is aborted.
 *
 * <p><b>Invariants.</b>
 *
 * <ol>
 *   <li>A commit is recorded after all participants have voted yes, and before any of them applies its part.
 *   <li>The record is kept until all participants have applied their parts.
 *   <li>Recovery never overlaps a transaction, which might otherwise record its commit after the presumed abort.
 * </ol>
 */
public final class Coordinator {
    private final KeyValueStore decisions;
    private final List<Participant> participants;

    /**
     * @param decisions must fsync each write, and have no other writer
     * @param participants all that any transaction uses; they must have no other coordinator
     */
    public Coordinator(KeyValueStore decisions, List<Participant> participants) {
        this.decisions = decisions;
        this.participants = List.copyOf(participants);
    }

    /**
     * Commits all parts of a transaction, or none.
     *
     * @return false if a participant voted no; no value was changed
     * @throws IOException if the outcome is unknown; keys may stay locked until {@link #recover} succeeds
     */
    public synchronized boolean commit(Map<Participant, List<Change>> parts) throws IOException {
        if (!participants.containsAll(parts.keySet())) {
            throw new IllegalArgumentException("recovery would miss a participant: known=" + participants.size());
        }
        UUID id = UUID.randomUUID();
        // exercise week11/two-phase-commit
        for (Map.Entry<Participant, List<Change>> part : parts.entrySet()) {
            if (!part.getKey().prepare(id, part.getValue())) {
                resolveAll(parts.keySet(), id, false);
                return false;
            }
        }
        recordCommit(id);
        resolveAll(parts.keySet(), id, true);
        forget(id);
        return true;
        // exercise ends
    }

    private static void resolveAll(Collection<Participant> involved, UUID id, boolean commit) throws IOException {
        for (Participant participant : involved) {
            participant.resolve(id, commit);
        }
    }

    /** Finishes all interrupted transactions. Call after a restart or a failed commit, and again if it fails. */
    public synchronized void recover() throws IOException {
        decisions.sync(); // rejects a store whose failed write could still appear when it is reopened
        // exercise week11/recover
        for (Participant participant : participants) {
            for (UUID id : participant.inDoubt()) {
                participant.resolve(id, isCommitted(id));
            }
        }
        forgetAll();
        // exercise ends
    }

    private void recordCommit(UUID id) throws IOException {
        decisions.write(new WriteBatch().put(key(id), new byte[0]));
    }

    private boolean isCommitted(UUID id) throws IOException {
        return decisions.get(key(id)) != null;
    }

    private void forget(UUID id) throws IOException {
        decisions.write(new WriteBatch().delete(key(id)));
    }

    private void forgetAll() throws IOException {
        decisions.deleteRange(KeyRange.all());
    }

    private static byte[] key(UUID id) {
        return id.toString().getBytes(UTF_8);
    }
}
