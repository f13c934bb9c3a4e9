package kvstore.cli.transfer.csv;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import kvstore.Limits;
import kvstore.cli.transfer.EntrySource;
import kvstore.cli.transfer.ImportEntry;
import kvstore.cli.transfer.TextFile;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a CSV file as entries. Rows without any text are left out.
 *
 * <p>RFC 4180 counts spaces as part of a cell, but hand-written files often have one after each comma. Unless the
 * options decide, such spaces are dropped if the first row has one after every separator. A remark reports that, and
 * also a key that keeps a leading space.
 */
public final class CsvEntries implements EntrySource {
    private static final int HEAD_BYTES = 1 << 16;

    private final TextFile file;
    private final CsvOptions options;
    private final RowCollector rows;
    private final Iterator<List<String>> iterator;
    private final List<String> remarks = new ArrayList<>();
    private @Nullable ColumnMapping columns;
    private boolean reportsLeadingSpace;

    /** @throws IllegalArgumentException if the delimiter or the header is ambiguous */
    public CsvEntries(TextFile file, CsvOptions options) throws IOException {
        this.file = file;
        this.options = options;
        String head = file.peek(HEAD_BYTES);
        Header header = Header.find(head, options).orElseGet(() -> Header.firstRow(head, options.delimiter()));
        if (header.titleLines() > 0) {
            String skipped =
                    header.titleLines() == 1 ? "1 row above it was" : header.titleLines() + " rows above it were";
            remarks.add("line " + (header.linesAbove() + 1) + " is the header; " + skipped + " skipped");
        }
        rows = new RowCollector(options.skipSpaces().orElseGet(() -> detectSpaces(header)));
        reportsLeadingSpace = options.skipSpaces().isEmpty();
        CsvReader<List<String>> reader =
                parser(header.separator()).build(rows, new InputStreamReader(file.text(), ISO_8859_1));
        reader.skipLines(header.linesAbove());
        iterator = reader.iterator();
    }

    /** Returns whether a file has a header that names the selected columns. Consumes no input. */
    public static boolean hasHeader(TextFile file, CsvOptions options) throws IOException {
        return Header.find(file.peek(HEAD_BYTES), options).isPresent();
    }

    static CsvReader.CsvReaderBuilder parser(char separator) {
        return CsvReader.builder()
                .fieldSeparator(separator)
                .trimWhitespacesAroundQuotes(true)
                .allowUnclosedQuote(false)
                .extraFieldStrategy(FieldMismatchStrategy.IGNORE) // the Columns class checks the field count
                .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                .maxBufferSize(Limits.MAX_VALUE_BYTES + Limits.MAX_KEY_BYTES);
    }

    private boolean detectSpaces(Header header) {
        boolean spaced = header.isSpaced();
        if (spaced) {
            remarks.add("the first row has a space after each separator, so such spaces were dropped in all rows;"
                    + " --no-skip-spaces keeps them");
        }
        return spaced;
    }

    @Override
    public @Nullable ImportEntry next() throws IOException {
        List<String> cells = nextRow();
        if (cells != null && columns == null) {
            columns = new ColumnMapping(cells, options);
            cells = options.hasHeader() ? nextRow() : cells;
        }
        if (cells == null || columns == null) {
            return null;
        }
        ImportEntry entry = columns.entry(cells);
        if (reportsLeadingSpace && entry.key()[0] == ' ') {
            reportsLeadingSpace = false;
            remarks.add("line " + lineNumber() + " has a key that begins with a space, which is stored with it;"
                    + " --skip-spaces drops spaces after a separator");
        }
        return entry;
    }

    private @Nullable List<String> nextRow() throws IOException {
        try {
            while (iterator.hasNext()) {
                List<String> cells = iterator.next();
                if (!isBlank(cells)) {
                    return cells;
                }
            }
            return null;
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } catch (CsvParseException e) {
            if (e.getCause() instanceof IllegalArgumentException unreadable) {
                throw unreadable;
            }
            throw new IllegalArgumentException(
                    "the quotes are wrong here, or a cell is too long; a quote within a cell is written twice", e);
        }
    }

    static boolean isBlank(List<String> cells) {
        return cells.stream().allMatch(cells.size() == 1 ? String::isBlank : String::isEmpty);
    }

    @Override
    public long lineNumber() {
        return rows.line();
    }

    @Override
    public long bytesRead() {
        return file.bytesRead();
    }

    @Override
    public List<String> remarks() {
        return List.copyOf(remarks);
    }
}
