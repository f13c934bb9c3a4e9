package kvstore.simple.versions;

import java.util.Arrays;

/** Concatenation of byte arrays. */
final class Concat {
    private Concat() {}

    static byte[] of(byte[] first, byte[] second) {
        byte[] both = Arrays.copyOf(first, first.length + second.length);
        System.arraycopy(second, 0, both, first.length, second.length);
        return both;
    }
}
