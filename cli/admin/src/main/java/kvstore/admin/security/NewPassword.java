package kvstore.admin.security;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import kvstore.cli.command.CommandContext;
import kvstore.cli.terminal.Escaping;
import kvstore.cli.terminal.Style;
import kvstore.io.AppendFile;
import kvstore.io.RealDisk;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Delivers a generated password to standard output or to a file. */
final class NewPassword {
    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "Write the password to a new file that only you can read.")
    @Nullable
    Path file;

    /** Generates a password and registers it with the cluster. */
    interface Maker {
        String make() throws IOException;
    }

    /** Creates the file before generating the password, because a password that cannot be saved is lost. */
    void deliver(CommandContext context, String user, Maker maker) throws IOException {
        Style style = context.flags().style();
        if (file == null) {
            context.out().println(style.secret("password of " + user + ", shown only now: " + maker.make()));
            return;
        }
        if (Files.exists(file)) {
            throw new IllegalArgumentException(
                    "there is " + file + " already; name a new file, so that no password is lost");
        }
        AppendFile out = RealDisk.instance().create(file);
        try (out) {
            byte[] password = maker.make().getBytes(StandardCharsets.US_ASCII);
            out.append(password, 0, password.length);
            out.force();
        } catch (IOException | RuntimeException e) {
            Files.delete(file);
            throw e;
        }
        context.out().println(style.secret("password of " + user + " is in " + Escaping.visible(file.toString())));
    }
}
