/**
 * The text formats for import and export. {@link kvstore.cli.transfer.TextFile} decompresses and decodes a file, {@link
 * kvstore.cli.transfer.EntryLines} reads the lines that {@link kvstore.cli.transfer.JsonLine} and {@link
 * kvstore.cli.transfer.TabLine} write, and {@link kvstore.cli.transfer.Importer} writes the entries to a store.
 *
 * <p><b>Threads.</b> Not thread-safe.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.cli.transfer;

import org.jspecify.annotations.NullMarked;
