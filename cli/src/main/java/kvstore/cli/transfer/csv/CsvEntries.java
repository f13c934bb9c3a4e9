package kvstore.cli.transfer.csv;

import static java.nio.charset.StandardCharsets.UTF_8;

import de.siegmar.fastcsv.reader.CsvParseException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.CodingErrorAction;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import kvstore.cli.transfer.EntrySource;
import kvstore.cli.transfer.ImportEntry;
import kvstore.cli.transfer.TextFile;
import org.apache.commons.io.IOUtils;
import org.jspecify.annotations.Nullable;

/** The rows of a CSV or TSV file as entries. Empty rows and titles above the header are skipped. */
public final class CsvEntries implements EntrySource {
    private static final int HEAD_CHARACTERS = 1 << 16;

    /**
     * Replaces invalid bytes. No valid text has an unpaired surrogate, so {@link ColumnMapping} rejects the exact row,
     * whereas a decoder's exception would concern a whole buffer.
     */
    private static final String INVALID = "\uDC00";

    private final TextFile file;
    private final CsvOptions options;
    private final BufferedReader text;
    private final Row.Parser parser = new Row.Parser();
    private @Nullable Iterator<Row> rows;
    private @Nullable ColumnMapping columns;

    /** Spreadsheets write tab-separated text with the quotes of CSV, but awk, cut and database shells without them. */
    private boolean mayLackQuotes;

    /** After such a row, a stray quote may as well mean that a spreadsheet's file was cut short or edited. */
    private boolean wasQuotedLikeCsv;

    private long linesAbove;
    private long dataRows;

    public CsvEntries(TextFile file, CsvOptions options) {
        this.file = file;
        this.options = options;
        this.text = new BufferedReader(new InputStreamReader(
                file.text(),
                UTF_8.newDecoder().onMalformedInput(CodingErrorAction.REPLACE).replaceWith(INVALID)));
    }

    @Override
    public @Nullable ImportEntry next() throws IOException {
        if (rows == null) {
            char separator = skipToHeader().separator();
            mayLackQuotes = separator == '\t' && options.quotes().isEmpty();
            rows = parser.rows(text, separator, options.hasQuotes());
        }
        Row row = nextRow(rows);
        if (row != null && columns == null) {
            columns = new ColumnMapping(row, options);
            row = options.hasHeader() ? nextRow(rows) : row;
        }
        if (row != null && ++dataRows == (options.hasHeader() ? 1 : 2) && row.isRule()) {
            throw new IllegalArgumentException("this row of dashes underlines a header, as in Markdown; delete it and"
                    + " the padding of the cells, or quote one of its cells if it is data");
        }
        return row == null || columns == null ? null : columns.entry(row);
    }

    private Header skipToHeader() throws IOException {
        while (linesAbove < options.skipLines() && text.readLine() != null) {
            linesAbove++;
        }
        char[] head = new char[HEAD_CHARACTERS];
        text.mark(head.length + 1);
        List<String> lines =
                new String(head, 0, IOUtils.read(text, head)).lines().toList();
        text.reset();
        if (!lines.isEmpty() && lines.get(0).contains("\0")) {
            throw TextFile.notUtf8("the file");
        }
        Header header = Header.find(lines, options);
        long lastAbove = linesAbove + header.linesAbove();
        for (String line : lines.subList(0, header.linesAbove())) {
            if (header.mayBeData(line, options)) {
                throw new IllegalArgumentException("this may be data, but the header is line " + (lastAbove + 1)
                        + "; move the header up, or skip the lines above it with --skip-lines " + lastAbove);
            }
            text.readLine();
            linesAbove++;
        }
        return header;
    }

    private @Nullable Row nextRow(Iterator<Row> rows) throws IOException {
        try {
            while (rows.hasNext()) {
                Row row = rows.next();
                if (mayLackQuotes && row.mayEncloseRows()) {
                    throw new IllegalArgumentException("a quote begins a cell that has tabs and line ends, which may be"
                            + " further rows; --no-quotes reads quotes as text, and --quotes reads one cell");
                }
                if (mayLackQuotes && row.hasQuoteInUnquotedCell()) {
                    throw wrongQuotes(null);
                }
                if (row.filled() > 0) {
                    wasQuotedLikeCsv = wasQuotedLikeCsv || (mayLackQuotes && row.isQuotedLikeCsv());
                    return row;
                }
            }
            return null;
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } catch (CsvParseException e) {
            if (e.getCause() instanceof IllegalArgumentException unreadable) {
                throw unreadable;
            }
            throw wrongQuotes(e);
        }
    }

    private IllegalArgumentException wrongQuotes(@Nullable Exception cause) {
        String message = "the quotes are wrong here, or a cell is too long; a quote within a cell is written twice,"
                + " --no-quotes reads quotes as text, and the output of 'kv scan' needs --format lines";
        return mayLackQuotes && !wasQuotedLikeCsv
                ? new StrayQuoteException(message, cause)
                : new IllegalArgumentException(message, cause);
    }

    @Override
    public long lineNumber() {
        return linesAbove + parser.line();
    }

    @Override
    public long bytesRead() {
        return file.bytesRead();
    }

    @Override
    public Optional<String> remark() {
        return linesAbove > options.skipLines()
                ? Optional.of("the table begins on line " + (linesAbove + 1))
                : Optional.empty();
    }
}
