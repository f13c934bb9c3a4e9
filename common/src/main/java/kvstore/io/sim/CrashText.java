package kvstore.io.sim;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Formats a crash state concisely, for test failure messages. */
final class CrashText {
    private static final int OPERATIONS_SHOWN = 8;
    private static final int FILES_SHOWN = 6;

    private final List<String> lines = new ArrayList<>();

    /** @param left the disk's contents after the crash */
    CrashText(CrashState state, List<DiskOperation> operations, FileTree left) {
        lines.add(state.toString());
        describeOperations(state, operations);
        describeFiles(left);
    }

    private void describeOperations(CrashState state, List<DiskOperation> operations) {
        int count = state.operationCount();
        int begin = Math.max(0, count - OPERATIONS_SHOWN);
        lines.add("The power went after these operations:");
        if (begin > 0) {
            lines.add("  " + begin + " others");
        }
        for (int i = begin; i < count; i++) {
            String fate = state.fateOf(i).map(left -> ", not forced: " + left).orElse("");
            lines.add("  " + i + " " + OperationText.of(operations.get(i)) + fate);
        }
    }

    private void describeFiles(FileTree left) {
        List<Path> files = left.files();
        lines.add(files.isEmpty() ? "Nothing is left on the disk." : "Left on the disk:");
        for (Path file : files.subList(0, Math.min(files.size(), FILES_SHOWN))) {
            int length = left.body(left.file(file).orElseThrow()).length();
            lines.add("  " + FileTree.nameOf(file) + ", " + length + " bytes");
        }
        if (files.size() > FILES_SHOWN) {
            lines.add("  and " + (files.size() - FILES_SHOWN) + " more");
        }
    }

    @Override
    public String toString() {
        return String.join("\n", lines);
    }
}
