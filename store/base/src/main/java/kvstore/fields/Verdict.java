package kvstore.fields;

import kvstore.CorruptionException;

/**
 * The result of validating a byte range.
 *
 * @param words a human-readable reason or consequence
 */
public record Verdict(Kind kind, String words) {
    /** The kinds of verdict, from best to worst. */
    public enum Kind {
        /** The bytes cannot be validated on their own; a checksum elsewhere covers them. */
        NONE,

        /** The bytes were checked and are valid. */
        SOUND,

        /** The bytes are invalid, but harmlessly so, because they were never reported as durable. */
        LOST,

        /** The bytes are corrupt. */
        DAMAGED
    }

    private static final Verdict NOTHING = new Verdict(Kind.NONE, "");

    public static Verdict none() {
        return NOTHING;
    }

    public static Verdict sound(String words) {
        return new Verdict(Kind.SOUND, words);
    }

    public static Verdict lost(String words) {
        return new Verdict(Kind.LOST, words);
    }

    public static Verdict damaged(String words) {
        return new Verdict(Kind.DAMAGED, words);
    }

    public static Verdict damaged(CorruptionException damage) {
        return damaged("expected " + damage.expected() + ", found " + damage.found());
    }

    /** Returns the worse of the two verdicts, or this one if they are of the same kind. */
    public Verdict or(Verdict other) {
        return other.kind.compareTo(kind) > 0 ? other : this;
    }
}
