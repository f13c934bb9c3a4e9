package kvstore.io.sim;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The result of comparing a directory left by a power failure with the crash model of {@link DiskHistory}. Used to
 * validate the model against a real file system.
 *
 * <p>Each name and file is checked independently; consistency between names is not checked.
 *
 * @param objections the violations of the model; empty if there are none
 * @param asWritten the number of bytes not fsynced that survived unchanged
 * @param lost the number of such bytes that are zero or missing
 * @param other the number of such bytes with other values, which the model also allows
 */
public record CrashModelCheck(List<String> objections, long asWritten, long lost, long other) {
    /**
     * Checks a directory against the model.
     *
     * @param certain the number of operations, including fsyncs, known to have completed before the power failure; any
     *     later operation may have survived
     * @param found the contents of each file, by name
     */
    public static CrashModelCheck judge(DiskHistory history, int certain, Path directory, Map<String, byte[]> found) {
        return new Judge(history, certain, directory).judge(found);
    }

    private static final class Judge {
        private final Path directory;
        private final FileTree durable;
        private final FileTree all;
        private final Map<String, Set<OptionalLong>> namesPending = new HashMap<>();
        private final Map<Long, List<DiskOperation.Append>> appendsPending = new HashMap<>();
        private final Map<Long, Integer> shortest = new HashMap<>();
        private final List<String> objections = new ArrayList<>();
        private long asWritten;
        private long lost;
        private long other;

        Judge(DiskHistory history, int certain, Path directory) {
            this.directory = directory;
            List<DiskOperation> operations = history.operations();
            this.durable = history.treeAfter(certain, new CrashKinds(history, certain).whole(operation -> false));
            this.all = history.treeAfter(operations.size(), Survivals.NONE_PENDING);
            history.pendingAfter(certain).forEach(number -> note(operations.get(number)));
            operations.subList(certain, operations.size()).forEach(this::note);
        }

        private void note(DiskOperation operation) {
            switch (operation) {
                case DiskOperation.Append append ->
                    appendsPending
                            .computeIfAbsent(append.file(), _ -> new ArrayList<>())
                            .add(append);
                case DiskOperation.Truncate cut -> shortest.merge(cut.file(), cut.length(), Math::min);
                case DiskOperation.Create(Path path, long file) -> noteName(path, OptionalLong.of(file));
                case DiskOperation.Link link -> noteName(link.link(), OptionalLong.of(link.file()));
                case DiskOperation.Delete(Path path) -> noteName(path, OptionalLong.empty());
                case DiskOperation.Rename(Path from, Path to, long file) -> {
                    noteName(from, OptionalLong.empty());
                    noteName(to, OptionalLong.of(file));
                }
                case DiskOperation.CreateDirectory _, DiskOperation.Force _, DiskOperation.ForceDirectory _ -> {}
            }
        }

        private void noteName(Path path, OptionalLong file) {
            if (directory.equals(path.getParent())) {
                namesPending
                        .computeIfAbsent(FileTree.nameOf(path), name -> new HashSet<>())
                        .add(file);
            }
        }

        CrashModelCheck judge(Map<String, byte[]> found) {
            Set<String> names = new TreeSet<>(found.keySet());
            names.addAll(namesPending.keySet());
            if (durable.isDirectory(directory)) {
                names.addAll(durable.list(directory));
            }
            for (String name : names) {
                Set<OptionalLong> possible = new HashSet<>(namesPending.getOrDefault(name, Set.of()));
                possible.add(durable.file(directory.resolve(name)));
                judge(name, found.get(name), possible);
            }
            return new CrashModelCheck(List.copyOf(objections), asWritten, lost, other);
        }

        private void judge(String name, byte @Nullable [] bytes, Set<OptionalLong> possible) {
            if (bytes == null) {
                if (!possible.contains(OptionalLong.empty())) {
                    objections.add(name + " is not there, though its name was forced");
                }
                return;
            }
            List<String> reasons = new ArrayList<>();
            for (OptionalLong file : possible) {
                if (file.isPresent()) {
                    String reason = objectionTo(bytes, file.getAsLong());
                    if (reason.isEmpty()) {
                        count(bytes, file.getAsLong());
                        return;
                    }
                    reasons.add(reason);
                }
            }
            objections.add(name + (reasons.isEmpty() ? " is there, though nothing gave that name" : " " + reasons));
        }

        /** Returns why the bytes cannot be the remains of this file, or an empty string if they can. */
        private String objectionTo(byte[] bytes, long file) {
            byte[] forced = durable.body(file).toArray();
            int least = Math.min(lengthWithoutRoom(forced), shortest.getOrDefault(file, forced.length));
            if (bytes.length < least) {
                return "has " + bytes.length + " bytes, forced were " + least;
            }
            boolean[] open = new boolean[bytes.length];
            for (DiskOperation.Append append : appendsPending.getOrDefault(file, List.of())) {
                for (int i = append.offset(); i < Math.min(append.offset() + append.length(), open.length); i++) {
                    open[i] = true;
                }
            }
            for (int i = 0; i < bytes.length; i++) {
                byte owed = i < forced.length ? forced[i] : 0; // a log's preallocated tail is all zeros
                if (!open[i] && bytes[i] != owed) {
                    return "has a wrong byte at offset " + i + ", which was forced or never written";
                }
            }
            return "";
        }

        /** Excludes trailing zeros, which may be a log's preallocated space and need not survive. */
        private static int lengthWithoutRoom(byte[] bytes) {
            int length = bytes.length;
            while (length > 0 && bytes[length - 1] == 0) {
                length--;
            }
            return length;
        }

        private void count(byte[] bytes, long file) {
            byte[] written = all.body(file).toArray();
            for (DiskOperation.Append append : appendsPending.getOrDefault(file, List.of())) {
                for (int i = append.offset(); i < append.offset() + append.length(); i++) {
                    if (i < bytes.length && i < written.length && bytes[i] == written[i]) {
                        asWritten++;
                    } else if (i >= bytes.length || bytes[i] == 0) {
                        lost++;
                    } else {
                        other++;
                    }
                }
            }
        }
    }
}
