package kvstore.cli.shell;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import kvstore.cli.terminal.LocatedFailure;
import kvstore.cli.terminal.OutputClosedException;

/** {@code :read <file>}. */
final class ReadVerb implements Verb {
    @Override
    public String name() {
        return ":read";
    }

    @Override
    public String usage() {
        return ":read <file>";
    }

    @Override
    public String purpose() {
        return "runs the lines of a file";
    }

    @Override
    public List<String> details() {
        return List.of(
                "Stops at the first line that fails, and reports it; earlier lines are not undone. QUIT ends the file.",
                "Lines that begin with # are comments. :hex is off when the file begins. After the file, all switches",
                "are restored.");
    }

    @Override
    public ExpectedTokens expected(List<String> before) {
        return ExpectedTokens.FILE;
    }

    @Override
    public boolean isSaved() {
        return false; // :save records the lines of the file instead of this command
    }

    @Override
    public Then run(Arguments arguments, Session session) throws IOException {
        String name = arguments.text();
        if (name.isEmpty()) {
            throw new IllegalArgumentException(":read needs the name of a file: " + usage());
        }
        Path file = arguments.path();
        BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
        if (!attributes.isRegularFile()) {
            String kind = attributes.isDirectory() ? "is a directory, not a file" : "is not a regular file";
            throw new FileSystemException(name, null, kind);
        }
        Object key = attributes.fileKey();
        return session.reading(key == null ? file.toRealPath() : key, name, () -> lines(file, session));
    }

    private static Then lines(Path file, Session session) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            PipedLines lines = new PipedLines(in, file.toString());
            for (byte[] line = lines.next(); line != null; line = lines.next()) {
                if (runLine(line, lines, session) == Then.QUIT) {
                    break;
                }
            }
        }
        return Then.CONTINUE;
    }

    private static Then runLine(byte[] line, PipedLines lines, Session session) throws IOException {
        try {
            return Interpreter.run(line, session);
        } catch (OutputClosedException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            throw new LocatedFailure(lines.place(), e);
        }
    }
}
