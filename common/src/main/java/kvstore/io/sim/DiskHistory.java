package kvstore.io.sim;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The sequence of operations on a simulated disk, from which the possible states after a power failure are derived.
 *
 * <h2>The model</h2>
 *
 * <p>Power may fail after any operation. Everything fsynced by then survives. Every other operation may or may not
 * survive, independently:
 *
 * <ul>
 *   <li><b>Fsync.</b> Fsyncing a file makes its contents and length durable, but not its name. Fsyncing a directory
 *       makes the creations, deletions and renames in it durable. A file with durable contents is unreachable if its
 *       name is lost. A rename across directories is durable once both are fsynced. A directory's own name belongs to
 *       its parent.
 *   <li><b>An append</b> that was not fsynced survives completely, not at all, or torn, as a prefix. It may also extend
 *       the file but leave zeros or stale disk contents in place of its data, or have a flipped bit. If a later append
 *       survives and an earlier one does not, the hole contains zeros.
 *   <li><b>A directory change</b> is atomic; a rename never leaves both names or neither. Directory changes may reach
 *       the disk in any order, before or after any data, so a file may be gone before its replacement is durable.
 *   <li><b>A failed fsync</b> makes nothing durable, and no later fsync makes the affected changes durable, because the
 *       operating system may have marked them as written.
 *   <li>The initial contents of the disk are durable.
 * </ul>
 *
 * <p>{@code kill -9} is less severe: the operating system keeps running and loses nothing ({@link
 * SimulatedDisk#killed}).
 *
 * <p>{@link #statesAfter} lists states of all kinds for one crash point; their number grows with the number of
 * operations not yet fsynced. This class is immutable, apart from an internal cache.
 */
public final class DiskHistory {
    private static final int MILESTONE = 16;
    private static final int NEVER = Integer.MAX_VALUE;
    private static final Object NOTHING_CAN_FORCE = new Object();

    private final FileTree base;
    private final List<DiskOperation> operations;
    private final int[] durableFrom;

    /**
     * Lazily cached trees at every {@link #MILESTONE} operations. Most states differ only in the last few operations.
     */
    private final List<FileTree> milestones = new ArrayList<>();

    DiskHistory(FileTree base, List<DiskOperation> operations) {
        this.base = base;
        this.operations = List.copyOf(operations);
        this.durableFrom = durableFrom(this.operations);
    }

    public List<DiskOperation> operations() {
        return operations;
    }

    /**
     * Returns, in order, the indexes of those of the first {@code count} operations that are not yet durable at that
     * point.
     */
    public List<Integer> pendingAfter(int count) {
        checkCount(count);
        List<Integer> pending = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            if (durableFrom[i] > count) {
                pending.add(i);
            }
        }
        return pending;
    }

    /** Returns crash states of all kinds, including random ones, for a power failure after {@code count} operations. */
    public List<CrashState> statesAfter(int count, int randomStates) {
        return new CrashKinds(this, count).all(randomStates);
    }

    /**
     * Recreates a state from its {@link CrashState#toString}, to reproduce a failure. The history must be the same.
     *
     * @throws IllegalArgumentException if the description matches no state of this history
     */
    public CrashState state(String description) {
        return CrashKinds.parse(this, description);
    }

    /** Returns the disk as left by {@code kill -9} after {@code count} operations; see {@link SimulatedDisk#killed}. */
    public SimulatedDisk killedAfter(int count) {
        checkCount(count);
        return new SimulatedDisk(base, treeAfter(count, Survivals.NONE_PENDING), operations.subList(0, count));
    }

    void checkCount(int count) {
        if (count < 0 || count > operations.size()) {
            throw new IllegalArgumentException("there are " + operations.size() + " operations: count=" + count);
        }
    }

    /** Applies the first {@code count} operations, including only the surviving parts of the pending ones. */
    FileTree treeAfter(int count, Survivals pending) {
        int milestone = pending.wholePrefix(count) / MILESTONE;
        FileTree tree = copyOfMilestone(milestone);
        for (int i = milestone * MILESTONE; i < count; i++) {
            SurvivingData survival = pending.of(i).orElse(SurvivingData.WHOLE);
            if (!survival.lost()) {
                operations.get(i).applyTo(tree, survival);
            }
        }
        return tree;
    }

    private FileTree copyOfMilestone(int number) {
        synchronized (milestones) {
            if (milestones.isEmpty()) {
                milestones.add(base.copy());
            }
            while (milestones.size() <= number) {
                FileTree next = milestones.getLast().copy();
                int from = (milestones.size() - 1) * MILESTONE;
                for (DiskOperation operation : operations.subList(from, from + MILESTONE)) {
                    operation.applyTo(next, SurvivingData.WHOLE);
                }
                next.contentsHash(); // caches the hashes, which copies inherit
                milestones.add(next);
            }
            return milestones.get(number).copy();
        }
    }

    /** Returns, for each operation, the operation count at which it becomes durable. */
    private static int[] durableFrom(List<DiskOperation> operations) {
        int[] durableFrom = new int[operations.size()];
        Arrays.fill(durableFrom, NEVER);
        Map<Integer, Set<Object>> waiting = new LinkedHashMap<>();
        for (int i = 0; i < durableFrom.length; i++) {
            DiskOperation operation = operations.get(i);
            if (operation instanceof DiskOperation.Force force) {
                forced(force.file(), force.failed(), i, waiting, durableFrom);
            } else if (operation instanceof DiskOperation.ForceDirectory force) {
                forced(force.directory(), force.failed(), i, waiting, durableFrom);
            } else {
                waiting.put(i, new HashSet<>(operation.needs()));
                continue;
            }
            durableFrom[i] = i + 1;
        }
        return durableFrom;
    }

    private static void forced(
            Object what, boolean failed, int at, Map<Integer, Set<Object>> waiting, int[] durableFrom) {
        waiting.entrySet().removeIf(entry -> {
            Set<Object> needs = entry.getValue();
            if (!needs.contains(what)) {
                return false;
            }
            if (failed) {
                needs.add(NOTHING_CAN_FORCE);
                return false;
            }
            needs.remove(what);
            if (needs.isEmpty()) {
                durableFrom[entry.getKey()] = at + 1;
            }
            return needs.isEmpty();
        });
    }
}
