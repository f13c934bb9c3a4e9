package kvstore.cli.terminal;

import java.util.Objects;
import picocli.CommandLine.ITypeConverter;

/**
 * Expands a leading {@code ~/} where no Unix shell has done so: at the prompt, and in {@code --option=~/x}. The obvious
 * command to remove a directory named {@code ~} would delete the home directory.
 */
public final class HomePath implements ITypeConverter<String> {
    public static String expand(String path) {
        return path.equals("~") || path.startsWith("~/")
                ? Objects.requireNonNullElse(System.getenv("HOME"), System.getProperty("user.home")) + path.substring(1)
                : path;
    }

    @Override
    public String convert(String path) {
        return expand(path);
    }
}
