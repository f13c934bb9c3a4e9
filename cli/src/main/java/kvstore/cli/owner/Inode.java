package kvstore.cli.owner;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToIntFunction;
import kvstore.directory.FileNames;

/** The Unix attributes of a path. Those of a symbolic link describe the link itself. */
record Inode(Path path, Object key, int uid, int gid, int mode, int links) {
    static final int ROOT = 0;

    private static final int TYPE = 0170000;
    private static final int DIRECTORY = 0040000;
    private static final int SYMBOLIC_LINK = 0120000;
    private static final int OTHERS_READ = 0004;

    static Inode of(Path path) throws IOException {
        Map<String, Object> found =
                Files.readAttributes(path, "unix:fileKey,uid,gid,mode,nlink", LinkOption.NOFOLLOW_LINKS);
        ToIntFunction<String> number = name -> (Integer) Objects.requireNonNull(found.get(name));
        return new Inode(
                path,
                Objects.requireNonNull(found.get("fileKey")),
                number.applyAsInt("uid"),
                number.applyAsInt("gid"),
                number.applyAsInt("mode"),
                number.applyAsInt("nlink"));
    }

    boolean isDirectory() {
        return (mode & TYPE) == DIRECTORY;
    }

    boolean isSymbolicLink() {
        return (mode & TYPE) == SYMBOLIC_LINK;
    }

    boolean isWorldReadable() {
        return (mode & OTHERS_READ) != 0;
    }

    /** Tables are immutable, and checkpoints share them through hard links. */
    boolean isTable() {
        return FileNames.tableNumber(String.valueOf(path.getFileName())).isPresent();
    }
}
