package kvstore.cli.terminal;

import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.Optional;
import java.util.stream.Stream;
import kvstore.CorruptionException;
import kvstore.WrongEngineException;
import kvstore.base.Reasons;

/** Maps an exception to a one-line message with a suggested action, and to an exit status. */
public final class Failures {
    /** The name of the class loader of {@code --mine}, which identifies the student's stack frames. */
    public static final String STUDENT_LOADER = "mine";

    /** The end of the exception message of an exercise's stub. */
    public static final String NOT_DONE = " is not done yet";

    private Failures() {}

    /** Returns the exit status for a failure. */
    public static int status(Throwable failure) {
        Throwable cause = unwrapped(failure);
        if (cause instanceof OutputClosedException) {
            return ExitStatus.BROKEN_PIPE;
        }
        if (cause instanceof LocatedFailure inFile) {
            return status(inFile.failure());
        }
        if (comesFromDamage(cause)) {
            return ExitStatus.DAMAGED;
        }
        if (cause instanceof IOException || cause instanceof OutOfMemoryError) {
            return ExitStatus.IO_ERROR;
        }
        return cause instanceof IllegalArgumentException || isRefusal(cause) ? ExitStatus.USAGE : ExitStatus.INTERNAL;
    }

    /**
     * Returns whether a store rejected an unsupported operation. Without a message, the exception comes from a
     * collection and indicates a bug.
     */
    private static boolean isRefusal(Throwable failure) {
        return failure instanceof UnsupportedOperationException && failure.getMessage() != null;
    }

    /** Returns whether the student's code has reached an exercise that is not written yet. */
    public static boolean isStub(Throwable failure) {
        return isRefusal(failure) && String.valueOf(failure.getMessage()).endsWith(NOT_DONE);
    }

    /** Returns the innermost line of the student's code in a stack trace, as {@code File.java:line}. */
    private static Optional<String> studentLine(Throwable failure) {
        return Stream.of(failure.getStackTrace())
                .filter(frame -> STUDENT_LOADER.equals(frame.getClassLoaderName()))
                .findFirst()
                .map(frame -> frame.getFileName() + ":" + frame.getLineNumber());
    }

    /** Searches the cause chain for corruption, which another thread may have detected first. */
    private static boolean comesFromDamage(Throwable failure) {
        Throwable cause = failure;
        while (cause != null && !(cause instanceof CorruptionException)) {
            cause = cause.getCause();
        }
        return cause != null;
    }

    /** Prints a failure, unless it is a broken output pipe, and returns its exit status. */
    public static int report(PrintStream err, Throwable failure, boolean verbose) {
        Throwable cause = unwrapped(failure);
        if (!(cause instanceof OutputClosedException)) {
            err.println("kv: " + message(cause));
            if (verbose) {
                StringWriter trace = new StringWriter();
                failure.printStackTrace(new PrintWriter(trace));
                err.print(Escaping.visibleLines(trace.toString()));
            }
        }
        return status(cause);
    }

    /** Returns the failure's message as one line without control characters. */
    public static String message(Throwable failure) {
        return Escaping.visible(sentence(unwrapped(failure)));
    }

    private static String sentence(Throwable cause) {
        if (cause instanceof LocatedFailure inFile) {
            return inFile.place() + ": " + sentence(unwrapped(inFile.failure()));
        }
        // The corruption of a node's own files comes with its remedy, and 'kv verify' does not read those.
        if (cause instanceof CorruptionException damage && damage.remedy().isEmpty()) {
            return cause.getMessage() + "; 'kv verify' checks every file of the store";
        }
        if (cause instanceof WrongEngineException wrong) {
            return wrong.getMessage() + " (--engine " + wrong.owner() + ", or --data DIR)" + upgradeHint(wrong);
        }
        if (cause instanceof FileSystemException fileFailure) {
            return fileSentence(fileFailure);
        }
        if (cause instanceof OutOfMemoryError) {
            return "not enough memory; increase the heap with KV_JAVA_OPTS=-Xmx2g, or reduce --memtable-size and --cache-size";
        }
        if (isStub(cause)) {
            return cause.getMessage()
                    + studentLine(cause).map(line -> "; write it in " + line).orElse("");
        }
        if (cause instanceof IOException || cause instanceof IllegalArgumentException || isRefusal(cause)) {
            return Reasons.of(cause);
        }
        return studentLine(cause)
                        .map(line -> "your engine failed in " + line + ": ")
                        .orElse("internal error: ") + cause.getClass().getSimpleName() + ": " + Reasons.of(cause)
                + "; run it again with --verbose for the details";
    }

    private static String upgradeHint(WrongEngineException wrong) {
        boolean canUpgrade = wrong.owner().equals("lsm") && wrong.asked().equals("leveled");
        return canUpgrade ? "; 'kv upgrade' converts it to leveled permanently" : "";
    }

    private static String fileSentence(FileSystemException failure) {
        String file = failure.getFile() == null ? "" : failure.getFile();
        if (failure instanceof NoSuchFileException) {
            return "there is no file " + file;
        }
        if (failure instanceof AccessDeniedException) {
            return "no permission for " + file;
        }
        if (failure instanceof FileAlreadyExistsException) {
            return file + " exists already";
        }
        if (failure instanceof DirectoryNotEmptyException) {
            return "the directory " + file + " is not empty";
        }
        if (failure instanceof NotDirectoryException) {
            return file + " is not a directory";
        }
        return Reasons.of(failure);
    }

    private static Throwable unwrapped(Throwable failure) {
        Throwable cause = failure instanceof UncheckedIOException ? failure.getCause() : failure;
        return cause == null ? failure : cause;
    }
}
