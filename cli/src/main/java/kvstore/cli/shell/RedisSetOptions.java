package kvstore.cli.shell;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Detects the options of Redis's {@code SET}, which the shell would otherwise store as the end of the value. */
final class RedisSetOptions {
    /** Long enough for all options together; the rest of a large value need not be searched. */
    private static final int TAIL_LENGTH = 200;

    private static final Pattern TRAILING = Pattern.compile(
            "\\s((?:(?:EX|PX|EXAT|PXAT)\\s+\\S*\\d\\S*|IFD?(?:EQ|NE)\\s+\\S+|NX|XX|KEEPTTL)(?:\\s+GET)?)$",
            Pattern.CASE_INSENSITIVE);

    /** Many sentences end in "get", so {@code GET} alone counts only after a single word or a quoted string. */
    private static final Pattern ONLY_GET = Pattern.compile("(?:\\S+|\".*\")\\s+(GET)", Pattern.CASE_INSENSITIVE);

    private RedisSetOptions() {}

    /**
     * Throws if the verb was typed as {@code SET} and its value ends in such an option.
     *
     * @param arguments the key and the value
     */
    static void reject(String verb, Arguments arguments) {
        if (!verb.equalsIgnoreCase("SET")) {
            return;
        }
        String value = arguments.afterFirstWord().text();
        Matcher trailing = TRAILING.matcher(value).region(Math.max(0, value.length() - TAIL_LENGTH), value.length());
        Matcher onlyGet = ONLY_GET.matcher(value);
        String option = trailing.find() ? trailing.group(1) : onlyGet.matches() ? onlyGet.group(1) : "";
        if (!option.isEmpty()) {
            throw new IllegalArgumentException("SET does not take Redis's option '" + option + "', so nothing was"
                    + " stored; 'kv put' has --ttl and --if-absent, and PUT stores the whole text as the value");
        }
    }
}
