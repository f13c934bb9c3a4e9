/**
 * CSV import. {@link kvstore.cli.transfer.csv.CsvEntries} reads rows as entries, configured by {@link
 * kvstore.cli.transfer.csv.CsvOptions}.
 *
 * <p>Cells are Latin-1 strings with one character per byte, so that the file's original bytes can be validated and
 * stored.
 *
 * <p><b>Threads.</b> Not thread-safe.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.cli.transfer.csv;

import org.jspecify.annotations.NullMarked;
