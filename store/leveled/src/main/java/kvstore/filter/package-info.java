/**
 * Bloom filters, which use a few bits per key to rule out tables during lookups, and their key hash. Both are part of
 * the table format. Start with {@code BloomFilter}.
 *
 * <p><b>Internal</b>, except for the types that {@code docs/program/api.md} lists.
 */
@NullMarked
package kvstore.filter;

import org.jspecify.annotations.NullMarked;
