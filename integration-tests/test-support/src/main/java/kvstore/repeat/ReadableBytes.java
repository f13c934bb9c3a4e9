package kvstore.repeat;

import static java.nio.charset.StandardCharsets.US_ASCII;

import org.assertj.core.presentation.StandardRepresentation;
import org.junit.jupiter.api.extension.Extension;

/**
 * Makes AssertJ print byte arrays of printable ASCII as text: "fig" instead of [102, 105, 103]. JUnit auto-detects this
 * extension in every module.
 */
public final class ReadableBytes implements Extension {
    private static final Numbers NUMBERS = new Numbers();

    public ReadableBytes() {
        StandardRepresentation.registerFormatterForType(byte[].class, ReadableBytes::shown);
    }

    private static String shown(byte[] bytes) {
        return isText(bytes) ? '"' + new String(bytes, US_ASCII) + '"' : NUMBERS.formatArray(bytes);
    }

    private static boolean isText(byte[] bytes) {
        for (byte next : bytes) {
            if (next < ' ' || next > '~') {
                return false;
            }
        }
        return bytes.length > 0;
    }

    /** Exposes AssertJ's default array formatting. */
    private static final class Numbers extends StandardRepresentation {
        @Override
        protected String formatArray(Object array) {
            return super.formatArray(array);
        }
    }
}
