package kvstore.io.sim;

import java.nio.file.Path;
import java.util.regex.Pattern;

/** Formats disk operations as text. */
public final class OperationText {
    private static final Pattern NUMBER = Pattern.compile("_[0-9]+\\.|-[0-9]+-[0-9]+");

    private OperationText() {}

    /** Describes an operation in full detail. */
    public static String of(DiskOperation operation) {
        if (operation instanceof DiskOperation.Append append) {
            return "append " + append.length() + " bytes at " + append.offset() + " to " + name(append.path());
        }
        if (operation instanceof DiskOperation.Truncate truncate) {
            return "cut " + name(truncate.path()) + " to " + truncate.length() + " bytes";
        }
        if (operation instanceof DiskOperation.Rename rename) {
            return "rename " + name(rename.from()) + " to " + name(rename.to());
        }
        return plain(operation);
    }

    /**
     * Describes the category of an operation, which is the same for tables or logs that differ only in their number.
     */
    public static String sortOf(DiskOperation operation) {
        String text = switch (operation) {
            case DiskOperation.Append append -> "append to " + name(append.path());
            case DiskOperation.Truncate truncate -> "cut " + name(truncate.path());
            case DiskOperation.Rename rename -> "rename to " + name(rename.to());
            default -> plain(operation);
        };
        return NUMBER.matcher(text).replaceAll(number -> number.group().startsWith("_") ? "_N." : "-N");
    }

    private static String plain(DiskOperation operation) {
        if (operation instanceof DiskOperation.CreateDirectory create) {
            return "create directory " + name(create.directory());
        }
        if (operation instanceof DiskOperation.Create create) {
            return "create " + name(create.path());
        }
        if (operation instanceof DiskOperation.Force force) {
            return "force " + name(force.path());
        }
        if (operation instanceof DiskOperation.Link link) {
            return "link " + name(link.link());
        }
        if (operation instanceof DiskOperation.Delete delete) {
            return "delete " + name(delete.path());
        }
        if (operation instanceof DiskOperation.ForceDirectory force) {
            return "force directory " + name(force.directory());
        }
        return operation.kind().toString();
    }

    private static String name(Path path) {
        Path name = path.getFileName();
        return name == null ? path.toString() : name.toString();
    }
}
