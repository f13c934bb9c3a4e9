package kvstore.io.sim;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Generates and parses the crash states that are possible after a given number of operations. The kinds are:
 *
 * <pre>
 * none            only fsynced operations survive
 * all             everything survives
 * names           all directory changes survive, but no appends
 * bytes           all appends survive, but no directory changes
 * first N         the operations up to and including N survive
 * only N          of the operations not fsynced, only N survives
 * without N       all but operation N survive
 * torn N at K     all survive, but only the first K bytes of N
 * cut N at K      like "first N", but only the first K bytes of N survive
 * zeroed N        all survive, but N only extends the file with zeros
 * flipped N at K  all survive, but a bit in byte K of N is flipped
 * garbage N       all survive, but N leaves stale disk contents
 * random S        each operation has a random fate, drawn from seed S
 * </pre>
 */
final class CrashKinds {
    private static final Pattern DESCRIPTION =
            Pattern.compile("after ([0-9]{1,9}): ([a-z]+)(?: ([0-9]{1,9}))?(?: at ([0-9]{1,9}))?");
    private static final int SECTOR_BYTES = 512;

    private final DiskHistory history;
    private final int count;
    private final int[] pending;

    CrashKinds(DiskHistory history, int count) {
        this.history = history;
        this.count = count;
        this.pending =
                history.pendingAfter(count).stream().mapToInt(Integer::intValue).toArray();
    }

    /** Returns the distinct states. A state that has several names is included once. */
    List<CrashState> all(int randomStates) {
        Set<Survivals> seen = new HashSet<>();
        List<CrashState> states = everyName(randomStates);
        states.removeIf(state -> !seen.add(state.pending()));
        return states;
    }

    private List<CrashState> everyName(int randomStates) {
        List<CrashState> states = new ArrayList<>();
        states.add(state("none", 0, 0));
        states.add(state("all", 0, 0));
        states.add(state("names", 0, 0));
        states.add(state("bytes", 0, 0));
        for (int operation : pending) {
            states.add(state("first", operation, 0));
            states.add(state("only", operation, 0));
            states.add(state("without", operation, 0));
            if (history.operations().get(operation) instanceof DiskOperation.Append append) {
                addAppendKinds(states, operation, append.length());
            }
        }
        for (int seed = 0; seed < randomStates; seed++) {
            states.add(state("random", seed, 0));
        }
        return states;
    }

    private void addAppendKinds(List<CrashState> states, int operation, int length) {
        for (int at : tearsOf(length)) {
            states.add(state("torn", operation, at));
            states.add(state("cut", operation, at));
        }
        states.add(state("zeroed", operation, 0));
        states.add(state("garbage", operation, 0));
        for (int at : new TreeSet<>(List.of(0, length / 2, Math.max(0, length - 1)))) {
            states.add(state("flipped", operation, at));
        }
    }

    /**
     * Returns the lengths at which to tear an append: one byte, half, the last sector boundary, and all but one byte.
     */
    private static Set<Integer> tearsOf(int length) {
        Set<Integer> tears = new TreeSet<>(
                List.of(1, length / 2, (length - 1) / SECTOR_BYTES * SECTOR_BYTES, Math.max(0, length - 1)));
        tears.remove(0);
        tears.removeIf(at -> at >= length);
        return tears;
    }

    static CrashState parse(DiskHistory history, String description) {
        Matcher matcher = DESCRIPTION.matcher(description);
        if (!matcher.matches()) {
            throw new IllegalArgumentException("no description of a crash state: description=" + description);
        }
        int count = Integer.parseInt(matcher.group(1));
        history.checkCount(count);
        CrashState state = new CrashKinds(history, count)
                .state(matcher.group(2), number(matcher.group(3)), number(matcher.group(4)));
        if (!state.toString().equals(description)) {
            throw new IllegalArgumentException("is called '" + state + "': description=" + description);
        }
        return state;
    }

    private static int number(@Nullable String digits) {
        return digits == null ? 0 : Integer.parseInt(digits);
    }

    private CrashState state(String kind, int operation, int at) {
        Survivals survivals = switch (kind) {
            case "none" -> whole(i -> false);
            case "all" -> whole(i -> true);
            case "names" -> whole(i -> !isAppend(i));
            case "bytes" -> whole(this::isAppend);
            case "first" -> withOne(i -> i < operation, operation, SurvivingData.WHOLE);
            case "only" -> withOne(i -> false, operation, SurvivingData.WHOLE);
            case "without" -> withOne(i -> true, operation, SurvivingData.LOST);
            case "torn" -> withOne(i -> true, append(operation, at), SurvivingData.torn(at));
            case "cut" -> withOne(i -> i < operation, append(operation, at), SurvivingData.torn(at));
            case "zeroed" -> withOne(i -> true, append(operation, at), SurvivingData.ZEROED);
            case "flipped" -> withOne(i -> true, append(operation, at), SurvivingData.flipped(at));
            case "garbage" -> withOne(i -> true, append(operation, at), SurvivingData.garbage(operation));
            case "random" -> random(operation);
            default -> throw new IllegalArgumentException("no kind of crash state: kind=" + kind);
        };
        return new CrashState(history, count, nameOf(kind, operation, at), survivals);
    }

    private static String nameOf(String kind, int operation, int at) {
        return switch (kind) {
            case "none", "all", "names", "bytes" -> kind;
            case "torn", "cut", "flipped" -> kind + " " + operation + " at " + at;
            default -> kind + " " + operation;
        };
    }

    /** Returns the outcome in which each pending operation survives either completely or not at all. */
    Survivals whole(IntPredicate survives) {
        return new Survivals(pending, i -> wholeIf(survives.test(i)));
    }

    private static SurvivingData wholeIf(boolean survives) {
        return survives ? SurvivingData.WHOLE : SurvivingData.LOST;
    }

    private Survivals withOne(IntPredicate others, int operation, SurvivingData survival) {
        if (!isPending(operation)) {
            throw new IllegalArgumentException("is durable, or not there, after " + count + ": operation=" + operation);
        }
        return new Survivals(pending, i -> i == operation ? survival : wholeIf(others.test(i)));
    }

    private boolean isPending(int operation) {
        return Arrays.binarySearch(pending, operation) >= 0;
    }

    /**
     * Returns the operation number, after checking that a pending operation is an append longer than {@code at} bytes.
     */
    private int append(int operation, int at) {
        if (isPending(operation)
                && !(history.operations().get(operation) instanceof DiskOperation.Append append
                        && at < append.length())) {
            throw new IllegalArgumentException("writes no byte number " + at + ": operation=" + operation);
        }
        return operation;
    }

    private Survivals random(int seed) {
        SplittableRandom random = new SplittableRandom(31L * count + seed);
        int lostPercent = random.nextInt(101);
        return new Survivals(pending, i -> random.nextInt(100) < lostPercent ? SurvivingData.LOST : oneWay(i, random));
    }

    private SurvivingData oneWay(int operation, SplittableRandom random) {
        if (!(history.operations().get(operation) instanceof DiskOperation.Append append) || append.length() == 0) {
            return SurvivingData.WHOLE;
        }
        return switch (random.nextInt(8)) {
            case 0 -> SurvivingData.torn(random.nextInt(append.length()));
            case 1 -> SurvivingData.ZEROED;
            case 2 -> SurvivingData.flipped(random.nextInt(append.length()));
            case 3 -> SurvivingData.garbage(random.nextInt());
            default -> SurvivingData.WHOLE;
        };
    }

    private boolean isAppend(int operation) {
        return history.operations().get(operation) instanceof DiskOperation.Append;
    }
}
