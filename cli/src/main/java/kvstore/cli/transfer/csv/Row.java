package kvstore.cli.transfer.csv;

import de.siegmar.fastcsv.reader.CsvCallbackHandler;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import de.siegmar.fastcsv.reader.RecordType;
import java.io.Reader;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import kvstore.Limits;

/** The cells of a row. Spaces within quotes are always data, so the row records which cells were quoted. */
record Row(List<String> cells, BitSet quoted) {
    private static final Pattern SPECIAL = Pattern.compile("[\",\t\r\n]");
    private static final Pattern RULE = Pattern.compile("(:?-+:?)?");

    Row() {
        this(new ArrayList<>(), new BitSet());
    }

    int size() {
        return cells.size();
    }

    /** Returns the number of cells that contain more than padding. */
    int filled() {
        int filled = 0;
        for (int column = 0; column < size(); column++) {
            filled += trimmed(column).isEmpty() ? 0 : 1;
        }
        return filled;
    }

    /** Returns whether this is a rule, like the one under the header of a Markdown table. */
    boolean isRule() {
        return quoted.isEmpty() && trimmed().stream().allMatch(RULE.asMatchPredicate());
    }

    /** Returns whether a quoted cell has a line end and a tab, so that it may be several rows of tab-separated text. */
    boolean mayEncloseRows() {
        for (int column = quoted.nextSetBit(0); column >= 0; column = quoted.nextSetBit(column + 1)) {
            String cell = cells.get(column);
            if (cell.contains("\t") && (cell.contains("\n") || cell.contains("\r"))) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether the row is quoted as a CSV writer does it: every cell, or one that has a special character. */
    boolean isQuotedLikeCsv() {
        return quoted.cardinality() == size()
                || quoted.stream()
                        .anyMatch(column -> SPECIAL.matcher(cells.get(column)).find());
    }

    /** Returns whether a quote is part of a cell's text, although a CSV writer would have quoted that cell. */
    boolean hasQuoteInUnquotedCell() {
        return IntStream.range(0, size())
                .anyMatch(column -> !quoted.get(column) && cells.get(column).contains("\""));
    }

    boolean beginsWithSpace(int column) {
        return !quoted.get(column) && cells.get(column).startsWith(" ");
    }

    /** Returns whether a space follows every separator, as in {@code id, name}. Quoted cells do not show that. */
    boolean isSpaced() {
        return IntStream.range(1, size()).anyMatch(this::beginsWithSpace)
                && IntStream.range(1, size())
                        .allMatch(column -> beginsWithSpace(column)
                                || quoted.get(column)
                                || cells.get(column).isEmpty());
    }

    /** Returns the cells without the spaces around those that were not quoted. */
    List<String> trimmed() {
        return IntStream.range(0, size()).mapToObj(this::trimmed).toList();
    }

    private String trimmed(int column) {
        return quoted.get(column) ? cells.get(column) : cells.get(column).strip();
    }

    /** Parses rows, and tracks the line on which the last one began, even if it is malformed. */
    static final class Parser extends CsvCallbackHandler<Row> {
        /** No cell begins with the second half of a surrogate pair. */
        private static final char NO_QUOTE = '\uDC01';

        private Row row = new Row();
        private long line = 1;

        Iterator<Row> rows(Reader text, char separator, boolean hasQuotes) {
            return CsvReader.builder()
                    .fieldSeparator(separator)
                    .quoteCharacter(hasQuotes ? '"' : NO_QUOTE)
                    .trimWhitespacesAroundQuotes(true)
                    .allowUnclosedQuote(false)
                    .extraFieldStrategy(FieldMismatchStrategy.IGNORE) // ColumnMapping checks the field count
                    .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                    .maxBufferSize(Limits.MAX_VALUE_BYTES + Limits.MAX_KEY_BYTES)
                    .build(this, text)
                    .iterator();
        }

        long line() {
            return line;
        }

        @Override
        protected void beginRecord(long startingLineNumber) {
            row = new Row();
            line = startingLineNumber;
        }

        @Override
        protected void addField(char[] buffer, int offset, int length, boolean quoted) {
            row.quoted.set(row.size(), quoted);
            row.cells.add(new String(buffer, offset, length));
        }

        @Override
        protected void setComment(char[] buffer, int offset, int length) {
            throw new IllegalStateException("comments are not enabled");
        }

        @Override
        protected void setEmpty() {
            // The row has no cells.
        }

        @Override
        protected Row buildRecord() {
            return row;
        }

        @Override
        protected RecordType getRecordType() {
            return RecordType.DATA;
        }

        @Override
        protected int getFieldCount() {
            return row.size();
        }
    }
}
