package kvstore.fields;

import kvstore.CorruptionException;

/**
 * The result of validating a byte range.
 *
 * @param words a human-readable reason or consequence
 */
public record Validity(Kind kind, String words) {
    /** The kinds of validity, from best to worst. */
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

    private static final Validity NOTHING = new Validity(Kind.NONE, "");

    public static Validity none() {
        return NOTHING;
    }

    public static Validity intact(String words) {
        return new Validity(Kind.SOUND, words);
    }

    public static Validity lost(String words) {
        return new Validity(Kind.LOST, words);
    }

    public static Validity damaged(String words) {
        return new Validity(Kind.DAMAGED, words);
    }

    public static Validity damaged(CorruptionException damage) {
        return damaged("expected " + damage.expected() + ", found " + damage.found());
    }

    /** Returns the worse of the two validities, or this one if they are of the same kind. */
    public Validity or(Validity other) {
        return other.kind.compareTo(kind) > 0 ? other : this;
    }
}
