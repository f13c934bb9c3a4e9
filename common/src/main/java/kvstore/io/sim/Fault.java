package kvstore.io.sim;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A fault to inject into a simulated disk:
 *
 * <pre>{@code
 * disk.inject(Fault.at(3).on(OperationKind.FORCE).onFile("wal.log").with(Fault.Effect.NO_SPACE).fromThenOn());
 * }</pre>
 *
 * @param countdown which matching operation fails, counted from now; 1 is the next
 * @param kind the kind of operation to match; if empty, all operations that modify the disk
 * @param fileName the file name to match, without its directory; if empty, any name
 * @param lasting whether all later matching operations fail too
 */
public record Fault(
        int countdown, Optional<OperationKind> kind, Optional<String> fileName, Effect effect, boolean lasting) {
    private static final Pattern TEXT = Pattern.compile("(\\w+) (at|from) (\\d+)(?: on (\\w+))?(?: of (\\S+))?");

    public Fault {
        if (countdown < 1) {
            throw new IllegalArgumentException("the first operation has number 1: countdown=" + countdown);
        }
    }

    /** The way in which the operation fails. */
    public enum Effect {
        /** The operation has no effect and throws an {@link IOException}, as on a failing disk. */
        IO_ERROR,
        /** The operation has no effect and throws an {@link IOException}, as on a full disk. */
        NO_SPACE,
        /** Like {@link #NO_SPACE}, but an append writes half of its bytes first. */
        SHORT_WRITE,
        /** The operation takes effect but is reported as failed. */
        LATE_ERROR,
        /** The operation has no effect and throws a {@link RuntimeException}. */
        RUNTIME_EXCEPTION,
        /** The operation has no effect and throws an {@link OutOfMemoryError}. */
        OUT_OF_MEMORY;

        void raise(OperationKind kind, Path path) throws IOException {
            switch (this) {
                case IO_ERROR, LATE_ERROR -> throw new IOException(path + ": Input/output error (" + kind + ")");
                case NO_SPACE, SHORT_WRITE -> throw new IOException(path + ": No space left on device (" + kind + ")");
                case RUNTIME_EXCEPTION -> throw new IllegalStateException("injected: kind=" + kind + ", path=" + path);
                case OUT_OF_MEMORY -> throw new OutOfMemoryError("injected: kind=" + kind + ", path=" + path);
            }
        }
    }

    /**
     * Returns a fault that fails the {@code countdown}-th operation from now, once, with an {@link Effect#IO_ERROR}.
     */
    public static Fault at(int countdown) {
        return new Fault(countdown, Optional.empty(), Optional.empty(), Effect.IO_ERROR, false);
    }

    /** Returns a fault that matches only operations of this kind. */
    public Fault on(OperationKind onlyKind) {
        return new Fault(countdown, Optional.of(onlyKind), fileName, effect, lasting);
    }

    /** Returns a fault that matches only operations on files or directories with this name. */
    public Fault onFile(String onlyName) {
        return new Fault(countdown, kind, Optional.of(onlyName), effect, lasting);
    }

    public Fault with(Effect otherEffect) {
        return new Fault(countdown, kind, fileName, otherEffect, lasting);
    }

    /** Returns a fault that also fails all later matching operations, until {@link SimulatedDisk#clearFaults}. */
    public Fault fromThenOn() {
        return new Fault(countdown, kind, fileName, effect, true);
    }

    /**
     * Parses the format of {@link #toString}.
     *
     * @throws IllegalArgumentException if the text is not a valid fault
     */
    public static Fault parse(String text) {
        Matcher matcher = TEXT.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException(
                    "a fault looks like \"IO_ERROR at 17\" or \"NO_SPACE from 3 on FORCE of wal.log\": text=" + text);
        }
        return new Fault(
                Integer.parseInt(matcher.group(3)),
                Optional.ofNullable(matcher.group(4)).map(name -> named(OperationKind.values(), name)),
                Optional.ofNullable(matcher.group(5)),
                named(Effect.values(), matcher.group(1)),
                matcher.group(2).equals("from"));
    }

    private static <E extends Enum<E>> E named(E[] values, String name) {
        return Arrays.stream(values)
                .filter(value -> value.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "there is no such word in a fault: word=" + name + "; there are " + Arrays.toString(values)));
    }

    /** For example {@code IO_ERROR at 17}, or {@code NO_SPACE from 3 on FORCE of wal.log} for a lasting fault. */
    @Override
    public String toString() {
        return effect
                + (lasting ? " from " : " at ")
                + countdown
                + kind.map(only -> " on " + only).orElse("")
                + fileName.map(only -> " of " + only).orElse("");
    }

    boolean matches(OperationKind operation, Path path) {
        return kind.map(only -> only == operation).orElse(operation.changing())
                && fileName.map(only -> only.equals(FileTree.nameOf(path))).orElse(true);
    }
}
