package kvstore.base;

import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Turns exceptions into messages for users. Java exceptions often have no message, or one that includes a class name,
 * such as that of a wrapped exception.
 */
public final class Reasons {
    private static final Pattern CLASS_NAME = Pattern.compile(
            "(?<![\\w./])(?:[a-z][a-z0-9_]*\\.)+(?:[A-Z]\\w*\\$)?([A-Z]\\w*?)(?:Exception|Error)\\b(: )?");

    private Reasons() {}

    public static String of(Throwable failure) {
        String message = failure.getMessage();
        return message == null || message.isBlank()
                ? words(failure.getClass().getSimpleName().replaceFirst("(Exception|Error)$", ""))
                : withoutClassNames(message);
    }

    /** Removes exception class names from a text. A name that is not followed by a message is converted to words. */
    public static String withoutClassNames(String text) {
        return CLASS_NAME.matcher(text).replaceAll(name -> name.group(2) == null ? words(name.group(1)) : "");
    }

    /** Converts camel case to words, such as "connection lost" for ConnectionLost. */
    private static String words(String name) {
        String words = name.replaceAll("(?<=[a-z])(?=[A-Z])", " ").toLowerCase(Locale.ROOT);
        return words.isEmpty() ? "unknown reason" : words;
    }
}
