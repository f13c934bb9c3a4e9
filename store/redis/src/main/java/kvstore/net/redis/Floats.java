package kvstore.net.redis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.ByteString;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Optional;

/**
 * The arithmetic of {@code INCRBYFLOAT}. Redis computes with C's {@code long double}, whose precision depends on the
 * processor. This class accepts the same range and prints the same format, but adds in decimal, so the result has no
 * binary rounding error.
 */
final class Floats {
    /** Redis rejects longer numbers. The limit also bounds the time for parsing. */
    private static final int MAX_LENGTH = 5 * 1024 - 1;

    private static final int DECIMAL_PLACES = 17;

    // The range of an 80-bit long double.
    private static final BigDecimal MAX_MAGNITUDE = new BigDecimal("1.18973149535723176502e4932");
    private static final BigDecimal MIN_MAGNITUDE = new BigDecimal("3.6e-4951");

    private Floats() {}

    /**
     * Returns the sum of two numbers, without an exponent or trailing zeros.
     *
     * @throws CommandException if an operand is not a number, or the sum is not finite
     */
    static ByteString add(ByteString value, ByteString increment) {
        Optional<BigDecimal> left = parse(value);
        Optional<BigDecimal> right = parse(increment);
        BigDecimal sum = left.flatMap(augend -> right.map(augend::add))
                .filter(result -> result.abs().compareTo(MAX_MAGNITUDE) <= 0)
                .orElseThrow(() -> new CommandException("ERR increment would produce NaN or Infinity"));
        BigDecimal rounded = sum.setScale(DECIMAL_PLACES, RoundingMode.HALF_EVEN);
        return ByteString.copyFrom(rounded.stripTrailingZeros().toPlainString(), ISO_8859_1);
    }

    /** Returns the number, or empty for an infinity. */
    private static Optional<BigDecimal> parse(ByteString word) {
        if (word.size() > MAX_LENGTH) {
            throw notAFloat();
        }
        if (CommandArguments.lower(word).matches("[+-]?inf(inity)?")) {
            return Optional.empty();
        }
        BigDecimal number;
        try {
            number = new BigDecimal(word.toString(ISO_8859_1));
        } catch (NumberFormatException e) {
            throw notAFloat();
        }
        if (number.signum() == 0) {
            return Optional.of(BigDecimal.ZERO); // drops the exponent, which is unbounded in 0e-999999999
        }
        if (number.abs().compareTo(MAX_MAGNITUDE) > 0 || number.abs().compareTo(MIN_MAGNITUDE) < 0) {
            throw notAFloat();
        }
        return Optional.of(number);
    }

    private static CommandException notAFloat() {
        return new CommandException("ERR value is not a valid float");
    }
}
