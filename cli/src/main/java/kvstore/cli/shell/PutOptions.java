package kvstore.cli.shell;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Detects the options of {@code kv put} and of Redis's {@code SET}, which the shell would otherwise store in the value. */
final class PutOptions {
    /** Long enough for all options together; the rest of a large value need not be searched. */
    private static final int TAIL_LENGTH = 200;

    private static final Pattern TRAILING = Pattern.compile(
            "\\s((?:(?:EX|PX|EXAT|PXAT)\\s+\\S*\\d\\S*|IFD?(?:EQ|NE)\\s+\\S+|NX|XX|KEEPTTL)(?:\\s+GET)?)$",
            Pattern.CASE_INSENSITIVE);

    /** Many sentences end in "get", so {@code GET} alone counts only after a single word or a quoted string. */
    private static final Pattern ONLY_GET = Pattern.compile("(?:\\S+|\".*\")\\s+(GET)", Pattern.CASE_INSENSITIVE);

    private static final String OF_KV = "(--(?:if-absent|stdin)|--(?:ttl|if-version)(?:[=\\s]\\s*\\S+)?)";
    private static final Pattern FIRST_OF_KV = Pattern.compile(OF_KV + "(?:\\s|$)");
    private static final Pattern LAST_OF_KV = Pattern.compile("\\s" + OF_KV + "$");

    private PutOptions() {}

    /**
     * Throws if the value of a put begins or ends with an option of {@code kv put}. If the verb was typed as {@code
     * SET}, also throws if the value ends in one of Redis's.
     *
     * @param arguments the key and the value
     */
    static void reject(String verb, Arguments arguments) {
        boolean isSet = verb.equalsIgnoreCase("SET");
        if (isSet || verb.equalsIgnoreCase("PUT")) {
            String value = arguments.afterFirstWord().text();
            rejectOfKv(value);
            if (isSet) {
                rejectOfRedis(value);
            }
        }
    }

    private static Matcher inTail(Pattern pattern, String value) {
        return pattern.matcher(value).region(Math.max(0, value.length() - TAIL_LENGTH), value.length());
    }

    private static void rejectOfKv(String value) {
        if (!value.contains("--")) {
            return;
        }
        Matcher first = FIRST_OF_KV.matcher(value);
        Matcher last = inTail(LAST_OF_KV, value);
        String option = first.lookingAt() ? first.group(1) : last.find() ? last.group(1) : "";
        if (!option.isEmpty()) {
            throw new IllegalArgumentException("the shell does not take the option '" + option + "', so nothing was"
                    + " stored; use 'kv put' for the option, or for a value that contains it");
        }
    }

    private static void rejectOfRedis(String value) {
        Matcher trailing = inTail(TRAILING, value);
        Matcher onlyGet = ONLY_GET.matcher(value);
        String option = trailing.find() ? trailing.group(1) : onlyGet.matches() ? onlyGet.group(1) : "";
        if (!option.isEmpty()) {
            throw new IllegalArgumentException("SET does not take Redis's option '" + option + "', so nothing was"
                    + " stored; 'kv put' has --ttl and --if-absent, and PUT stores the whole text as the value");
        }
    }
}
