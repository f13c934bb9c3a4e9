package kvstore.net.redis;

import com.google.protobuf.ByteString;

/**
 * A Redis glob pattern: {@code *} matches any bytes, {@code ?} one byte, and {@code [a-c]} or {@code [^a]} a byte
 * class. {@code \} escapes the next byte.
 */
final class GlobPattern {
    private final ByteString pattern;

    GlobPattern(ByteString pattern) {
        this.pattern = pattern;
    }

    /** Returns the literal prefix shared by all matching keys. */
    ByteString prefix() {
        int end = 0;
        while (end < pattern.size() && "*?[\\".indexOf(pattern.byteAt(end)) < 0) {
            end++;
        }
        return pattern.substring(0, end);
    }

    /** Matches a key in O(key length * pattern length) time. */
    boolean matches(ByteString key) {
        int at = 0;
        int in = 0;
        // The backtracking point: on a mismatch, resume after the last star, one byte further into the key.
        int starAt = -1;
        int starIn = 0;
        while (at < key.size()) {
            if (in < pattern.size() && pattern.byteAt(in) == '*') {
                starAt = at;
                starIn = ++in;
                continue;
            }
            int next = in < pattern.size() ? next(in, key.byteAt(at) & 0xFF) : MISMATCH;
            if (next != MISMATCH) {
                in = next;
                at++;
            } else if (starAt >= 0) {
                at = ++starAt;
                in = starIn;
            } else {
                return false;
            }
        }
        while (in < pattern.size() && pattern.byteAt(in) == '*') {
            in++;
        }
        return in == pattern.size();
    }

    private static final int MISMATCH = -1;

    /** Returns the next pattern index if the element at {@code in} matches the byte, otherwise {@link #MISMATCH}. */
    private int next(int in, int value) {
        int sign = pattern.byteAt(in) & 0xFF;
        if (sign == '?') {
            return in + 1;
        }
        if (sign == '[') {
            return choice(in + 1, value);
        }
        int literal = sign == '\\' && in + 1 < pattern.size() ? in + 1 : in;
        return (pattern.byteAt(literal) & 0xFF) == value ? literal + 1 : MISMATCH;
    }

    private int choice(int begin, int value) {
        int in = begin;
        boolean negated = in < pattern.size() && pattern.byteAt(in) == '^';
        in += negated ? 1 : 0;
        boolean found = false;
        while (in < pattern.size() && pattern.byteAt(in) != ']') {
            if (pattern.byteAt(in) == '\\' && in + 1 < pattern.size()) {
                in++;
                found |= (pattern.byteAt(in) & 0xFF) == value;
            } else if (in + 2 < pattern.size() && pattern.byteAt(in + 1) == '-') {
                int one = pattern.byteAt(in) & 0xFF;
                int other = pattern.byteAt(in + 2) & 0xFF;
                found |= value >= Math.min(one, other) && value <= Math.max(one, other);
                in += 2;
            } else {
                found |= (pattern.byteAt(in) & 0xFF) == value;
            }
            in++;
        }
        // An unterminated class extends to the end of the pattern.
        return found == negated ? MISMATCH : Math.min(in + 1, pattern.size());
    }
}
