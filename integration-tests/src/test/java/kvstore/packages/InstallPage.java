package kvstore.packages;

import java.io.IOException;
import java.nio.file.Files;
import java.util.regex.Pattern;

/** Reads commands from {@code docs/operate/install.md}, so that tests run what an operator would type. */
final class InstallPage {
    private static final Pattern CODE = Pattern.compile("(?s)```\\w*\n(.*?)```|`([^`]+)`");

    private InstallPage() {}

    /** Returns the first code span, or line of a code block, that contains a text. */
    static String command(String text) throws IOException {
        return CODE.matcher(Files.readString(Shell.REPOSITORY.resolve("docs/operate/install.md")))
                .results()
                .flatMap(code -> code.group(code.group(1) == null ? 2 : 1).lines())
                .filter(line -> line.contains(text))
                .findFirst()
                .orElseThrow(() -> new AssertionError("docs/operate/install.md has no command with '" + text + "'"));
    }
}
