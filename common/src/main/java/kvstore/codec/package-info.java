/**
 * Byte-level encodings: little-endian integers, varints, checksums, and the operation encoding shared by batches and
 * the log. This package does no I/O, and its instances are for use by one thread at a time.
 *
 * <p><b>Internal</b>, except for the types that {@code docs/program/api.md} lists.
 */
@NullMarked
package kvstore.codec;

import org.jspecify.annotations.NullMarked;
