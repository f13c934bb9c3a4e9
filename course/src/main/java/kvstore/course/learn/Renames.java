package kvstore.course.learn;

import java.util.regex.Pattern;

/** The names of earlier versions that have changed and that a student's code may use. */
final class Renames {
    private static final String LEVELED = Week.WEEK3.module() + "/src/main/java/kvstore/simple/leveled/";

    /** A copy of week 3 without this file has not yet had {@link #withTableFile}. */
    static final String TABLE_FILE = LEVELED + "TableFile.java";

    /** Also matches comments, which stay as they are. */
    private static final Pattern OLD_TABLE = Pattern.compile("//.*|(?s:/\\*.*?\\*/)"
            + "|(?<![\\w.])(?<type>SSTable)\\b(?![.:]+(numbersIn|verify)\\b)(?=(?<create>[.:]+create\\b)?)"
            + "|(?<table>\\b\\w+)\\.file\\(\\)\\.describe\\(\\k<table>\\.level\\(\\)\\)");

    private Renames() {}

    /**
     * Until version 0.8, the tables of week 3's engine were {@code SSTable}s. Corrects a class of that engine.
     *
     * @param base our text of the class, as the copy received it
     */
    static String withTableFile(String name, String base, String source) {
        if (!name.startsWith(LEVELED) || base.contains("TableFile")) {
            return source;
        }
        return OLD_TABLE.matcher(source).replaceAll(match -> {
            if (match.group("table") != null) {
                return "${table}.describe()";
            }
            return match.group("type") == null ? "$0" : match.group("create") == null ? "TableFile" : "CompressedTable";
        });
    }
}
