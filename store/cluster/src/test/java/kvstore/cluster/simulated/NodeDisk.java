package kvstore.cluster.simulated;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import kvstore.io.AppendFile;
import kvstore.io.Disk;
import kvstore.io.ReadFile;
import kvstore.io.sim.SimulatedDisk;
import org.jspecify.annotations.Nullable;

/** An in-memory disk that can rename and delete whole directories, as a node does with snapshots. */
final class NodeDisk {
    private final SimulatedDisk files;

    /** Deleted directories, which the simulated disk would keep. */
    private final Set<Path> removed;

    private final Map<Path, ReadFault> faults;
    private final Disk disk;

    NodeDisk() {
        this(new SimulatedDisk(), Set.of(), new ConcurrentHashMap<>());
    }

    private NodeDisk(SimulatedDisk files, Set<Path> removed, Map<Path, ReadFault> faults) {
        this.faults = faults;
        this.files = files;
        this.removed = new HashSet<>(removed);
        this.disk = (Disk) Proxy.newProxyInstance(
                NodeDisk.class.getClassLoader(),
                new Class<?>[] {Disk.class},
                (proxy, method, arguments) -> call(method, arguments));
    }

    Disk disk() {
        return disk;
    }

    /** Returns the disk as a process kill would leave it now. */
    NodeDisk killed() {
        return new NodeDisk(files.killed(), removed, faults);
    }

    /** Injects a fault, which lasts until the file is deleted. */
    void inject(Path file, ReadFault fault) {
        faults.put(file, fault);
    }

    boolean hasFaults() {
        return faults.values().stream().anyMatch(fault -> !fault.isOver());
    }

    private ReadFile withFaults(Path path, ReadFile file) {
        return new ReadFile() {
            @Override
            public void read(long position, byte[] bytes, int offset, int length) throws IOException {
                file.read(position, bytes, offset, length);
                ReadFault fault = faults.get(path);
                if (fault != null) {
                    fault.strike(path, position, bytes, offset, length);
                }
            }

            @Override
            public long size() throws IOException {
                return file.size();
            }

            @Override
            public void close() throws IOException {
                file.close();
            }
        };
    }

    /** Copies the files of a directory from another disk. */
    void take(NodeDisk from, Path source, Path target) throws IOException {
        for (String name : from.files.list(source)) {
            byte[] bytes = from.files.bytesOf(source.resolve(name));
            try (AppendFile file = files.create(target.resolve(name))) {
                file.append(bytes, 0, bytes.length);
            }
        }
    }

    private @Nullable Object call(Method method, Object @Nullable [] arguments) throws Throwable {
        Path path = arguments != null && arguments[0] instanceof Path first ? first : Path.of("/");
        switch (method.getName()) {
            case "isDirectory", "exists" -> {
                if (removed.contains(path)) {
                    return false;
                }
            }
            case "list" -> {
                return files.list(path).stream()
                        .filter(name -> !removed.contains(path.resolve(name)))
                        .toList();
            }
            case "openRead", "openImmutable" -> {
                return withFaults(path, files.openRead(path));
            }
            case "delete" -> faults.remove(path);
            case "createDirectories" -> removed.remove(path);
            case "deleteDirectory" -> {
                removed.add(path);
                return null;
            }
            case "rename" -> {
                if (files.isDirectory(path)) {
                    renameDirectory(path, (Path) Objects.requireNonNull(arguments)[1]);
                    return null;
                }
            }
            default -> {}
        }
        try {
            return method.invoke(files, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    private void renameDirectory(Path from, Path to) throws IOException {
        disk.createDirectories(to);
        for (String name : files.list(from)) {
            files.rename(from.resolve(name), to.resolve(name));
        }
        removed.add(from);
    }
}
