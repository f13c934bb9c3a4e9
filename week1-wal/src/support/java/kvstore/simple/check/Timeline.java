package kvstore.simple.check;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kvstore.io.sim.DiskOperation;
import kvstore.io.sim.OperationText;
import kvstore.io.sim.SimulatedDisk;

/** The calls of one process to a store, aligned with the operations on its disk. It formats the history of a failure. */
final class Timeline {
    /** The number of latest disk operations that a history shows. It shows earlier ones only if a crash affected them. */
    private static final int SHOWN_OPERATIONS = 8;

    private static final int SHOWN_FILES = 8;
    private static final int SHORT_HISTORY_LINES = 25;

    private final SimulatedDisk disk;
    private final Earlier earlier;
    private final int initialNewest;
    private final List<Call> calls = new ArrayList<>();

    /** The history of the earlier processes. A power cut may still affect the operations of a killed one. */
    @FunctionalInterface
    interface Earlier {
        List<String> lines(IntFunction<Optional<String>> fateOf);
    }

    /**
     * A call that has returned or thrown.
     *
     * @param start the disk's operation count before the call
     * @param end the disk's operation count after the call
     * @param newest the index of the newest state of the model, which includes this call
     * @param visible the index of the oldest state that a read may show after this call
     * @param durable the index of the state that must be durable after this call
     */
    record Call(String text, int start, int end, int newest, int visible, int durable) {}

    /**
     * @param earlier the history up to the event that left the disk in its present state
     * @param initialNewest the index of the newest state that this event may have left
     */
    Timeline(SimulatedDisk disk, Earlier earlier, int initialNewest) {
        this.initialNewest = initialNewest;
        this.disk = disk;
        this.earlier = earlier;
    }

    void add(Call call) {
        calls.add(call);
    }

    /** Returns the index of the oldest state that a power cut after {@code count} disk operations may leave. */
    int durableAt(int count) {
        return endedAt(count).mapToInt(Call::durable).max().orElse(0);
    }

    /** Returns the index of the oldest state that a kill after {@code count} disk operations may leave. */
    int visibleAt(int count) {
        return endedAt(count).mapToInt(Call::visible).max().orElse(0);
    }

    private Stream<Call> endedAt(int count) {
        return calls.stream().filter(call -> call.end() <= count);
    }

    /** Returns the index of the newest state that a crash after {@code count} disk operations may leave. */
    int newestAt(int count) {
        return begunAt(count).stream().mapToInt(Call::newest).max().orElse(initialNewest);
    }

    private List<Call> begunAt(int count) {
        return calls.stream()
                .filter(call -> call.start() < count || call.end() <= count)
                .toList();
    }

    /** Returns the whole history. */
    List<String> lines() {
        return lines(disk.operationCount(), operation -> Optional.empty());
    }

    /** Returns the history of the first {@code count} disk operations, and what a crash has left of each. */
    List<String> lines(int count, IntFunction<Optional<String>> fateOf) {
        List<DiskOperation> operations = disk.history().operations();
        List<String> lines = new ArrayList<>(earlier.lines(fateOf));
        int affected = 0;
        for (Call call : begunAt(count)) {
            lines.add("  " + call.text() + (call.end() > count ? ", interrupted" : ""));
            int omitted = 0;
            for (int i = call.start(); i < Math.min(call.end(), count); i++) {
                Optional<String> fate = fateOf.apply(i);
                boolean isAffected = fate.isPresent() && !fate.get().equals("whole");
                if (i >= count - SHOWN_OPERATIONS || (isAffected && affected++ < SHOWN_OPERATIONS / 2)) {
                    if (omitted > 0) {
                        lines.add("      (" + omitted + " not shown)");
                    }
                    lines.add("      " + text(operations.get(i)) + newName(operations, i)
                            + fate.map(left -> "  <- not durable: " + (isAffected ? left : "survives"))
                                    .orElse(""));
                    omitted = 0;
                } else {
                    omitted++;
                }
            }
        }
        return lines;
    }

    /** Shortens a long history to the writes of one key. The others are counted, because they fill the memtable. */
    static List<String> focusedOn(byte[] key, List<String> lines) {
        if (lines.size() <= SHORT_HISTORY_LINES) {
            return lines;
        }
        Pattern other = Pattern.compile("  write\\((?!.*[\\[ ]" + Pattern.quote(Step.shownKey(key)) + "(=| deleted))");
        List<String> focused = new ArrayList<>();
        int omitted = 0;
        for (int i = 0; i < lines.size(); i++) {
            // A write whose disk operations follow stays, as their heading.
            boolean isHeading = i + 1 == lines.size() || lines.get(i + 1).startsWith("   ");
            if (!isHeading && other.matcher(lines.get(i)).lookingAt()) {
                omitted++;
                continue;
            }
            if (omitted > 0) {
                focused.add("  (" + omitted + (omitted == 1 ? " write" : " writes") + " of other keys)");
                omitted = 0;
            }
            focused.add(lines.get(i));
        }
        return focused;
    }

    private static String text(DiskOperation operation) {
        boolean failed = (operation instanceof DiskOperation.Force force && force.failed())
                || (operation instanceof DiskOperation.ForceDirectory directory && directory.failed());
        return OperationText.of(operation) + (failed ? " FAILS" : "");
    }

    /** An open file keeps the name under which it was opened, so this names a file that has been renamed since. */
    private static String newName(List<DiskOperation> operations, int index) {
        Path path = switch (operations.get(index)) {
            case DiskOperation.Append append -> append.path();
            case DiskOperation.Force force -> force.path();
            default -> null; // matches no rename
        };
        String name = "";
        for (DiskOperation before : operations.subList(0, index)) {
            name = switch (before) {
                case DiskOperation.Rename(Path from, Path to, long _)
                when from.equals(path) -> " (now " + to.getFileName() + ")";
                case DiskOperation.Rename rename when rename.to().equals(path) -> "";
                case DiskOperation.Create create when create.path().equals(path) -> "";
                default -> name;
            };
        }
        return name;
    }

    /** Lists the names and sizes of a store's files. */
    static String files(SimulatedDisk disk) {
        try {
            List<String> names = disk.list(Fixtures.DATA);
            List<String> files = new ArrayList<>();
            for (String name : names.subList(0, Math.min(names.size(), SHOWN_FILES))) {
                files.add(name + " (" + disk.size(Fixtures.DATA.resolve(name)) + " B)");
            }
            String more = names.size() > SHOWN_FILES ? " and " + (names.size() - SHOWN_FILES) + " more" : "";
            return files.isEmpty() ? "none" : String.join(", ", files) + more;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
