package kvstore.simple.operations;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kvstore.directory.CheckedText;
import kvstore.directory.FileNames;
import kvstore.io.AppendFile;
import kvstore.io.Disk;
import org.jspecify.annotations.Nullable;

/** The file {@code PASSWORD}, which holds a server's {@link PasswordHash}. Only its owner may read it. */
public record PasswordFile(Disk disk, Path directory) {
    /** The environment variable with a new password. Unlike an argument, it is not shown in the list of processes. */
    public static final String VARIABLE = "STORE_PASSWORD";

    private static final String NAME = "PASSWORD";
    private static final int MAX_BYTES = 256;

    /** Other characters would depend on the locale of the server and of each client. */
    private static final Pattern PASSWORD = Pattern.compile("[ -~]{8,256}");

    private static final Pattern LINES = Pattern.compile(
            "password format 1\niterations ([1-9][0-9]{0,8})\nsalt ([0-9a-f]{32})\nhash ([0-9a-f]{64})\n");

    /** Rejects an invalid new password, or a missing one if none is stored. Changes nothing. */
    public void check(@Nullable String newPassword) throws IOException {
        if (newPassword == null && !disk.exists(directory.resolve(NAME))) {
            throw new IllegalArgumentException(
                    "no password is stored in " + directory + " yet; set the environment variable " + VARIABLE);
        }
        if (newPassword != null && !PASSWORD.matcher(newPassword).matches()) {
            throw new IllegalArgumentException(VARIABLE + " must have 8 to 256 printable ASCII characters");
        }
    }

    /** Returns the stored hash. A new password replaces it first. The caller must have locked the server's store. */
    public PasswordHash open(@Nullable String newPassword) throws IOException {
        check(newPassword);
        if (newPassword != null) {
            write(PasswordHash.of(newPassword, PasswordHash.DEFAULT_ITERATIONS));
        }
        Path file = directory.resolve(NAME);
        Matcher lines = CheckedText.parts(file, CheckedText.read(disk, file, MAX_BYTES), LINES, "a password hash");
        HexFormat hex = HexFormat.of();
        return new PasswordHash(
                Integer.parseInt(lines.group(1)), hex.parseHex(lines.group(2)), hex.parseHex(lines.group(3)));
    }

    /** Replaces the stored hash atomically. */
    public void write(PasswordHash password) throws IOException {
        HexFormat hex = HexFormat.of();
        byte[] text = CheckedText.encode("password format 1\niterations " + password.iterations() + "\nsalt "
                + hex.formatHex(password.salt()) + "\nhash " + hex.formatHex(password.hash()) + "\n");
        disk.createDirectories(directory);
        Path temporary = directory.resolve(FileNames.temporary(NAME));
        if (disk.exists(temporary)) {
            disk.delete(temporary); // left by a crash
        }
        try (AppendFile file = disk.create(temporary)) {
            file.append(text, 0, text.length);
            file.force();
        }
        disk.rename(temporary, directory.resolve(NAME));
        disk.forceDirectory(directory);
    }
}
