package kvstore.admin.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import kvstore.cli.terminal.AtomicFile;

/** The service's environment file, which systemd reads at each start. Lines added by an operator are preserved. */
final class Settings {
    private static final String OPTIONS = "KV_OPTIONS=";

    /**
     * Characters that are safe in an option: systemd splits at whitespace, and has its own quoting and escaping rules.
     */
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}.,:_/@+=\\[\\]-]+");

    private static final List<String> HEAD = List.of(
            "# Settings of kvstore.service. After a change, run 'kv service restart'.",
            "# KV_OPTIONS are those of 'kv node'. Never add --new: with an empty disk, it would begin a second cluster.",
            "# The node remembers its options. To remove one, replace it with --reset NAME, such as --reset listen.",
            "#KV_JAVA_OPTS=\"-Xmx2g\"");

    private final Path file;

    Settings(Path file) {
        this.file = file;
    }

    static void requireWords(List<String> options) {
        for (String word : options) {
            if (!WORD.matcher(word).matches()) {
                throw new IllegalArgumentException(
                        "'" + word + "' cannot be a setting of the service; use letters, digits, dots and dashes");
            }
        }
    }

    Path file() {
        return file;
    }

    boolean exist() {
        return Files.exists(file);
    }

    boolean are(List<String> options) throws IOException {
        return options().equals(String.join(" ", options));
    }

    /** Returns the value of the {@code --certs} option, if any. */
    Optional<Path> certificates() throws IOException {
        return value("--certs").map(Path::of);
    }

    Optional<String> value(String option) throws IOException {
        List<String> options = List.of(options().split("[ =]+", -1));
        int flag = options.indexOf(option);
        return flag >= 0 && flag + 1 < options.size() ? Optional.of(options.get(flag + 1)) : Optional.empty();
    }

    /** Returns the configured options. As in systemd, the last assignment wins. */
    private String options() throws IOException {
        return lines().stream()
                .filter(line -> line.startsWith(OPTIONS))
                .map(line -> line.substring(OPTIONS.length()).strip().replaceAll("^[\"']|[\"']$", ""))
                .reduce("", (earlier, later) -> later);
    }

    void write(List<String> options) throws IOException {
        List<String> lines = new ArrayList<>(lines());
        lines.removeIf(line -> line.startsWith(OPTIONS));
        lines.add(OPTIONS + '"' + String.join(" ", options) + '"');
        AtomicFile.write(file, out -> out.write((String.join("\n", lines) + "\n").getBytes(UTF_8)));
    }

    private List<String> lines() throws IOException {
        return exist() ? Files.readAllLines(file) : HEAD;
    }
}
