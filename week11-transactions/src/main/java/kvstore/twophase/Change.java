package kvstore.twophase;

import org.jspecify.annotations.Nullable;

/**
 * A compare-and-set of one key. A change whose value equals the expected one only validates and locks a read.
 *
 * @param expected the value that the transaction has read; {@code null} if the key was absent
 */
public record Change(String key, @Nullable String expected, String value) {}
