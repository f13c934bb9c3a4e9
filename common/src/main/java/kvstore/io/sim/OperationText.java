package kvstore.io.sim;

import java.nio.file.Path;
import java.util.regex.Pattern;

/** Formats disk operations as text. */
public final class OperationText {
    private static final Pattern NUMBER = Pattern.compile("_[0-9]+\\.|-[0-9]+-[0-9]+");

    private OperationText() {}

    /** Describes an operation in full detail. */
    public static String of(DiskOperation operation) {
        return switch (operation) {
            case DiskOperation.Append append ->
                "append " + append.length() + " bytes at " + append.offset() + " to " + name(append.path());
            case DiskOperation.Truncate cut -> "cut " + name(cut.path()) + " to " + cut.length() + " bytes";
            case DiskOperation.Rename rename -> "rename " + name(rename.from()) + " to " + name(rename.to());
            case DiskOperation.CreateDirectory create -> "create directory " + name(create.directory());
            case DiskOperation.Create create -> "create " + name(create.path());
            case DiskOperation.Force force -> "force " + name(force.path());
            case DiskOperation.Link link -> "link " + name(link.link());
            case DiskOperation.Delete delete -> "delete " + name(delete.path());
            case DiskOperation.ForceDirectory force -> "force directory " + name(force.directory());
        };
    }

    /**
     * Describes the category of an operation, which is the same for tables or logs that differ only in their number.
     */
    public static String sortOf(DiskOperation operation) {
        String text = switch (operation) {
            case DiskOperation.Append append -> "append to " + name(append.path());
            case DiskOperation.Truncate truncate -> "cut " + name(truncate.path());
            case DiskOperation.Rename rename -> "rename to " + name(rename.to());
            default -> of(operation);
        };
        return NUMBER.matcher(text).replaceAll(number -> number.group().startsWith("_") ? "_N." : "-N");
    }

    private static String name(Path path) {
        Path name = path.getFileName();
        return name == null ? path.toString() : name.toString();
    }
}
