package kvstore.course.learn;

import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;

/** The names of earlier versions that have changed and that a student's code may use. */
final class Renames {
    /** @param pattern a regular expression for the old name, in source code or in a path */
    private record Rename(Week week, String pattern, String replacement) {}

    private static final List<Rename> ALL = List.of(
            new Rename(Week.WEEK1, "\\b(bytes|highestSyncedTo)Behind\\b", "$1After"),
            new Rename(Week.WEEK1, "\\bcontinuesBehindMark\\b", "continuesAfterMark"),
            new Rename(Week.WEEK1, "\\bwriteAfresh\\b", "rewriteLog"),
            new Rename(Week.WEEK2, "\\b(node|crowded)Behind\\b", "$1After"),
            new Rename(Week.WEEK2, "\\bsplice\\.behind\\b", "splice.after"),
            new Rename(Week.WEEK2, "\\bKeyFilter\\b", "MembershipFilter"),
            new Rename(Week.WEEK2, "\\bsecure\\(\\)", "makeDurable()"),
            new Rename(Week.WEEK3, "\\bsecure\\(\\)", "makeDurable()"),
            new Rename(Week.WEEK9, "\\b(kvstore[./]cluster[./])divided\\b", "$1scatter"),
            new Rename(Week.WEEK12, "\\bKeySpace\\b", "MvccKeys"));

    private static final String LEVELED = Week.WEEK3.module() + "/src/main/java/kvstore/simple/leveled/";

    /** A copy of week 3 without this file has not yet had {@link #withTableFile}. */
    static final String TABLE_FILE = LEVELED + "TableFile.java";

    /** Also matches comments, which stay as they are. */
    private static final Pattern OLD_TABLE = Pattern.compile("//.*|(?s:/\\*.*?\\*/)"
            + "|(?<![\\w.])(?<type>SSTable)\\b(?![.:]+(numbersIn|verify)\\b)(?=(?<create>[.:]+create\\b)?)"
            + "|(?<table>\\b\\w+)\\.file\\(\\)\\.describe\\(\\k<table>\\.level\\(\\)\\)");

    private Renames() {}

    /** Gives a copy of version 0.2 the current names, so that its solutions reach their files and still compile. */
    static void applyTo(Week week, WorkingCopy copy) throws IOException {
        CopyFiles files = copy.files();
        for (String name : copy.sources()) {
            String renamed = apply(week, name);
            String text = apply(week, files.read(name));
            if (name.endsWith(".java")) {
                if (!text.equals(files.read(renamed))) {
                    files.backUp(renamed);
                }
                files.write(renamed, text);
                if (!renamed.equals(name)) {
                    files.delete(name);
                }
            }
        }
    }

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

    /** Returns source code, or the path of a source file, with the current names. */
    static String apply(Week week, String text) {
        String renamed = text;
        for (Rename rename : ALL) {
            if (rename.week() == week) {
                renamed = renamed.replaceAll(rename.pattern(), rename.replacement());
            }
        }
        return renamed;
    }
}
