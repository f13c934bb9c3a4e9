package kvstore.io.sim;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The directories and files of a simulated disk at one point in time. It does not validate operations, because any
 * subset of them may survive a crash, such as the deletion of a name that was never created. Guarded by the disk's
 * monitor.
 */
final class FileTree {
    private final Map<Path, TreeMap<String, Long>> directories = new HashMap<>();
    private final Map<Long, FileContents> bodies = new HashMap<>();
    private long nameChanges;

    /** Returns a tree with only the root directory. */
    static FileTree empty(Path root) {
        FileTree tree = new FileTree();
        tree.directories.put(root, new TreeMap<>());
        return tree;
    }

    FileTree copy() {
        FileTree copy = new FileTree();
        directories.forEach((path, names) -> copy.directories.put(path, new TreeMap<>(names)));
        bodies.forEach((file, body) -> copy.bodies.put(file, body.copy()));
        return copy;
    }

    static Path parentOf(Path path) {
        Path parent = path.getParent();
        return parent == null ? path : parent;
    }

    static String nameOf(Path path) {
        return String.valueOf(path.getFileName());
    }

    /** Adds a directory. Does nothing if its parent is missing. */
    void addDirectory(Path directory) {
        if (isDirectory(parentOf(directory))) {
            nameChanges++;
            directories.computeIfAbsent(directory, absent -> new TreeMap<>());
        }
    }

    /** Returns all directories, sorted. */
    List<Path> directories() {
        return directories.keySet().stream().sorted().toList();
    }

    boolean isDirectory(Path path) {
        return directories.containsKey(path);
    }

    /** Returns the number of the file at the path, if there is one. */
    OptionalLong file(Path path) {
        Map<String, Long> names = directories.get(parentOf(path));
        Long file = names == null ? null : names.get(nameOf(path));
        return file == null ? OptionalLong.empty() : OptionalLong.of(file);
    }

    /** Binds a name to a file. Does nothing if the directory is missing. */
    void setName(Path path, long file) {
        Map<String, Long> names = directories.get(parentOf(path));
        if (names != null) {
            nameChanges++;
            names.put(nameOf(path), file);
            body(file);
        }
    }

    void removeName(Path path) {
        Map<String, Long> names = directories.get(parentOf(path));
        if (names != null) {
            nameChanges++;
            names.remove(nameOf(path));
        }
    }

    /** Returns the number of times that a name was added, removed or rebound. */
    long nameChanges() {
        return nameChanges;
    }

    /** Returns the contents of the file with this number, which are empty if nothing was written to it. */
    FileContents body(long file) {
        return bodies.computeIfAbsent(file, absent -> new FileContents());
    }

    List<String> list(Path directory) {
        Set<String> names = new TreeSet<>(
                directories.getOrDefault(directory, new TreeMap<>()).keySet());
        for (Path other : directories.keySet()) {
            if (directory.equals(other.getParent())) {
                names.add(nameOf(other));
            }
        }
        return new ArrayList<>(names);
    }

    /** Returns the paths of all files, sorted. */
    List<Path> files() {
        List<Path> files = new ArrayList<>();
        directories.forEach((directory, names) -> names.keySet().forEach(name -> files.add(directory.resolve(name))));
        files.sort(Comparator.naturalOrder());
        return files;
    }

    long highestFile() {
        return bodies.keySet().stream().mapToLong(Long::longValue).max().orElse(0);
    }

    /** Returns a hash of all names and their contents. Indistinguishable trees have equal hashes. */
    long contentsHash() {
        long sum = 0;
        for (Map.Entry<Path, TreeMap<String, Long>> directory : directories.entrySet()) {
            long hash = directory.getKey().hashCode();
            for (Map.Entry<String, Long> name : directory.getValue().entrySet()) {
                hash = FileContents.mix(hash + name.getKey().hashCode());
                hash = FileContents.mix(hash + body(name.getValue()).hash());
            }
            sum += FileContents.mix(hash);
        }
        return sum;
    }

    /** Returns the total size of all files that have a name. */
    long usedBytes() {
        return named().stream().mapToLong(file -> body(file).length()).sum();
    }

    /** Frees the contents of the files that have no name and are not open. */
    void dropUnnamed(List<Long> open) {
        Set<Long> used = named();
        used.addAll(open);
        bodies.keySet().retainAll(used);
    }

    private Set<Long> named() {
        Set<Long> named = new HashSet<>();
        directories.values().forEach(names -> named.addAll(names.values()));
        return named;
    }
}
