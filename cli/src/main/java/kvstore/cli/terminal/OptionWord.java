package kvstore.cli.terminal;

import java.util.regex.Pattern;

/** Recognizes words that were probably meant as an option, and must therefore not become a key or a value. */
public final class OptionWord {
    /** Excludes data that merely begins with dashes, such as a PEM certificate, YAML or an SQL comment. */
    private static final Pattern LONG = Pattern.compile("--[A-Za-z][\\w-]*(=.*)?", Pattern.DOTALL);

    private OptionWord() {}

    /** Returns whether the word has the form {@code --name} or {@code --name=value}. */
    public static boolean is(String word) {
        return LONG.matcher(word).matches();
    }

    /** Returns the word up to its first equals sign. */
    public static String nameOf(String word) {
        return word.split("=", 2)[0];
    }
}
