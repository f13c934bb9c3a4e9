/**
 * The block-based SSTable format (formats 2 and 3): individually compressed, checksummed and cached blocks, with
 * an index and a Bloom filter. Format 3 divides those two into partitions and pages, which are cached like blocks.
 *
 * <p>{@link kvstore.table.BlockTableWriter} writes a table, {@link kvstore.table.BlockTable} reads it, and {@link
 * kvstore.table.BlockTableVerifier} verifies every byte. {@link kvstore.table.BlockTableInspector} dumps a table as
 * text, even if it is corrupt, and {@link kvstore.table.BlockTableFields} labels every byte. The format is specified in
 * {@link kvstore.table.TableFormat} and, with a worked example, in {@code docs/formats/table.md}. All tables of a store
 * share a {@link kvstore.table.BlockCache}.
 *
 * <p>A point lookup uses {@link kvstore.table.TablePartitions}, {@link kvstore.table.BlockIndex}, {@link
 * kvstore.table.TableBlocks} and {@link kvstore.table.BlockSearch}. A scan uses {@link kvstore.table.BlockReads} and
 * {@link kvstore.table.BlockIterator}.
 *
 * <p><b>Threads.</b> A {@code BlockTable} is immutable, and concurrent readers do not block each other. Writers and
 * cursors are not thread-safe.
 *
 * <p><b>Errors.</b> Invalid data is never returned: it causes a {@link kvstore.CorruptionException} with the file and
 * offset. Any other {@link java.io.IOException} comes from the disk.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.table;

import org.jspecify.annotations.NullMarked;
