/**
 * CSV and TSV import. {@link kvstore.cli.transfer.csv.CsvEntries} reads rows as entries, configured by {@link
 * kvstore.cli.transfer.csv.CsvOptions}.
 *
 * <p><b>Threads.</b> Not thread-safe.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.cli.transfer.csv;

import org.jspecify.annotations.NullMarked;
