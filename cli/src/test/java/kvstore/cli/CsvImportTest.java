package kvstore.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CsvImportTest {
    private static final String USERS = "id,name,note\n1,Zoë,\"a \"\"b\"\",\nc\"\n2,Bob,\n";

    @TempDir
    Path temporary;

    private Run run = new Run(Path.of("unused"));

    @BeforeEach
    void freshDirectory() {
        run = new Run(temporary.resolve("data"));
    }

    @Test
    void chosenColumnsAreTheEntries() {
        assertThat(imported(USERS, "--key", "id", "--value", "note")).isEqualTo("1\ta \"b\",\\nc\n2\t\n");
    }

    @Test
    void keyAloneStoresTheWholeRowAsAnObject() {
        assertThat(imported(USERS, "--key", "name")).isEqualTo("""
                Bob\t{"id":"2","name":"Bob","note":""}
                Zoë\t{"id":"1","name":"Zoë","note":"a \\\\"b\\\\",\\\\nc"}
                """);
    }

    @Test
    void columnsWithoutAHeaderAreNumbers() {
        assertThat(imported("a,b,c\nd,e,f\n", "--no-header", "--key", "3", "--value", "1"))
                .isEqualTo("c\ta\nf\td\n");
        assertThat(imported("a,b\nd,e\n", "--no-header")).isEqualTo("a\tb\nc\ta\nd\te\nf\td\n");
    }

    @Test
    void columnsThatAreCalledKeyAndValueNeedNoChoice() {
        assertThat(imported("value,more,key\n1,x,a\n", "--format", "csv")).isEqualTo("a\t1\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n", "\r"})
    void allLineEndsAndSeparatorsOfSpreadsheetsAreRead(String lineEnd) {
        for (String separator : new String[] {",", ";", "\t", "|"}) {
            String file =
                    "\uFEFF" + USERS.replace(",", separator).replace("\n", lineEnd) + separator + separator + lineEnd;

            assertThat(imported(file, "--key", "id", "--value", "name", "--quotes"))
                    .isEqualTo("1\tZoë\n2\tBob\n");
        }
    }

    @Test
    void quotesOfASpreadsheetsTsvEncloseCells() {
        assertThat(imported("key\tvalue\na\t\"two\nlines\"\nb\t\"5\"\"\"\n")).isEqualTo("a\ttwo\\nlines\nb\t5\"\n");
    }

    @Test
    void allQuotesOfATsvAreTextIfOneEnclosesNoCell() {
        String rows = "a\t\"Hello\"\nb\t\"Tiny\" Tom\nc\t\"open \uD800\uDC01\n";

        assertThat(imported("key\tvalue\n" + rows)).isEqualTo(rows);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a\t\"say \"\"hi\"\"\"", "a\t\"Lee, Ann\"", "\"a\"\t\"1\""})
    void truncatedTsvOfASpreadsheetIsNotTakenForOneWithoutQuotes(String row) {
        assertThat(run.input("key\tvalue\n" + row + "\nb\t\"cut").kv("import", "-"))
                .isEqualTo(2);

        assertThat(run.errors()).contains("line 3", "the quotes are wrong", "--no-quotes", "nothing was imported");
    }

    @Test
    void quoteThatMaySwallowRowsOfATsvIsAmbiguous() {
        String rows = "a\t\"Night\nb\tDay\nc\t12\"\n";

        assertThat(run.input("key\tvalue\n" + rows).kv("import", "-")).isEqualTo(2);
        assertThat(run.errors()).contains("line 2", "--no-quotes", "nothing was imported");
        assertThat(imported("key\tvalue\n" + rows, "--no-quotes")).isEqualTo(rows);
    }

    @Test
    void numberThatIsACellOfTheFirstRowIsAmbiguous() {
        assertThat(run.input("1,Ada\n2,Ben\n").kv("import", "-", "--key", "1")).isEqualTo(2);
        assertThat(run.errors()).contains("--no-header or --header");
        assertThat(imported("1,2\na,b\n", "--key", "1", "--value", "2", "--header"))
                .isEqualTo("a\tb\n");
    }

    @Test
    void yearNamesAColumnBelowTitles() {
        assertThat(imported("Source,Yearbook\n\nLand,2020,2021\nNO,5,6\n", "--key", "Land", "--value", "2020"))
                .isEqualTo("NO\t5\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'{\"id\":\"1\",\"name\":\"Ada\"}\n'|--key=id|this is JSON",
                "'// dump\n{\"key\":\"a\",\"value\":\"1\"}\n'|--encoding=UTF-8|this is JSON",
                "'key,value\n# checked\na,1\n'|--encoding=UTF-8|line 2: this looks like a comment",
                "'```\nkey,value\na,1\n```\n'|--encoding=UTF-8|line 4: this is a fence of Markdown"
            })
    void refusalNamesItsCause(String file, String option, String cause) {
        assertThat(run.input(file).kv("import", "-", option)).isEqualTo(2);
        assertThat(run.errors()).contains(cause, "nothing was imported");
    }

    @Test
    void importCountsTheRowsThatRepeatAKey() {
        assertThat(run.input("key,value\nb,1\na,2\nb,3\nb,4\n").kv("import", "-"))
                .isZero();
        assertThat(run.errors()).contains("imported 4 entries", "2 entries repeated a key", "distinct keys: 2");

        assertThat(run.input("key,value\nb,1\na,2\n").kv("import", "-")).isZero();
        assertThat(run.errors()).doesNotContain("repeated");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"key,value\na,1\n", "\uFEFFValue;Key\r\n1;a\r\n", "\nkey;value\na;1", "sep=:\nkey:value\na:1"})
    void headerWithKeyAndValueNeedsNoOption(String file) {
        assertThat(imported(file)).isEqualTo("a\t1\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Pairs", "Pairs,", "\"Pairs, by key\"", "# a,b;c|d", "\"5 inch", "Date:\n,", "A\n\nB\n"})
    void titlesAndCommentsAboveTheHeaderAreSkipped(String title) {
        assertThat(imported(title + "\nkey,value\n#a,1\n")).isEqualTo("#a\t1\n");
        assertThat(imported(title + "\r\nid;name\r\n#a;2\r\n", "--key", "id", "--value", "name"))
                .isEqualTo("#a\t2\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"City", "City\n", "# by country, region, city\n# 2024"})
    void titleThatMentionsTheKeyColumnIsNotTheHeader(String title) {
        assertThat(imported(title + "\ncity,n\na,1\n", "--key", "city")).isEqualTo("a\t{\"city\":\"a\",\"n\":\"1\"}\n");
    }

    @Test
    void headerMayBeginWithANumberSign() {
        assertThat(imported("#,key,value\n1,key,value\n")).isEqualTo("key\tvalue\n");
    }

    @Test
    void skippedTitleIsReportedAndCountsInLineNumbers() {
        assertThat(run.input("Pairs\n\nkey,value\n,1\n").kv("import", "-")).isEqualTo(2);
        assertThat(run.errors()).startsWith("kv: line 4: ");

        assertThat(run.input("Pairs\n\nkey,value\na,1\n").kv("import", "-")).isZero();
        assertThat(run.errors()).contains("the table begins on line 3");
    }

    @Test
    void commentThatListsTheColumnsIsNotTheHeader() {
        assertThat(imported("# id, key, value\nid,key,value\n1,a,b\n")).isEqualTo("a\tb\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'a,1\nkey,value\nz,2\n'|line 1: this may be data|--skip-lines 1|'z\t2\n'",
                "'a,1\n\nkey,value\nz,2\n'|line 1: this may be data|--skip-lines 2|'z\t2\n'",
                "'key,value\na,1\n b,2\n'|line 3: the key begins with a space|--skip-spaces|'a\t1\nb\t2\n'",
                "'key,value\n b,2\n'|line 2: the key begins with a space|--no-skip-spaces|' b\t2\n'",
                "'\"a\"\t\"b, c\"\n'|line 1: there is no column|--no-header|'a\tb, c\n'",
                "'a\tC:\\temp\n'|line 1: there is no column|--no-header|'a\tC:\\\\temp\n'",
                "'{t}a\tb\\tc\n'|line 1: there is no column|--format lines|'\\x7Bt}a\tb\\tc\n'",
                "'key,value\nKey,Value\n'|line 2: this row repeats the header|--no-header|'Key\tValue\nkey\tvalue\n'"
            })
    void ambiguousTableStoresNothingAndNamesTheOption(String file, String cause, String option, String entries) {
        assertThat(run.input(file).kv("import", "-")).isEqualTo(2);

        assertThat(run.errors()).contains(cause, option, "nothing was imported");
        assertThat(temporary.resolve("data")).doesNotExist();
        assertThat(imported(file, option.split(" "))).isEqualTo(entries);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'\uFEFFkey,value\nb,2\n'|another file begins here",
                "'\uFEFF\"key\",\"value\"\nb,2\n'|another file begins here",
                "'Value,Key\n2,b\n'|this row repeats the header"
            })
    void concatenatedTablesStoreNothing(String second, String cause) {
        assertThat(run.input("\uFEFFkey,value\na,1\n" + second).kv("import", "-"))
                .isEqualTo(2);

        assertThat(run.errors()).startsWith("kv: line 3: ").contains(cause);
        assertThat(temporary.resolve("data")).doesNotExist();
    }

    @Test
    void repeatedHeaderWithAnUnnamedColumnIsNoEntry() {
        assertThat(run.input(",key,value\n0,a,1\n,key,value\n0,b,2\n").kv("import", "-"))
                .isEqualTo(2);
        assertThat(run.errors()).contains("line 3: this row repeats the header");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "\r\n\r\n", " \n"})
    void blankFileHasNoEntries(String file) {
        assertThat(imported(file)).isEmpty();
    }

    @Test
    void invalidRowAfterManyBatchesStoresNothing() {
        assertThat(run.input("key,value\n" + "a,1\n".repeat(50_000) + "b,2,3\n").kv("import", "-"))
                .isEqualTo(2);

        assertThat(run.errors()).startsWith("kv: line 50002: ");
        assertThat(temporary.resolve("data")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {",", ";", "\t", "|"})
    void everySeparatorGivesTheSameEntries(String separator) {
        String file = "Paths,,\n\nVALUE,note,Key\n,,\nC:\\temp\\new,,\"a \"\"b\"\"\"\n\\N,x,c\n,,\"d\"\n";

        assertThat(imported(file.replace(",", separator))).isEqualTo("a \"b\"\tC:\\\\temp\\\\new\nc\t\\\\N\nd\t\n");
    }

    @Test
    void trailingSeparatorsAddNoMember() {
        assertThat(imported("id,n,\na,1,\n", "--key", "id")).isEqualTo("a\t{\"id\":\"a\",\"n\":\"1\"}\n");
    }

    @Test
    void blankRowsAreLeftOutAndTheCaseOfANameIsNot() {
        assertThat(imported("ID,Id,Name\n\n,,\n   \n1,2,x\n", "--key", "Id", "--value", "name"))
                .isEqualTo("2\tx\n");
    }

    @Test
    void spacesAroundQuotesAreNoPartOfACell() {
        assertThat(imported("id,name\n1, \"Smith, John\" \n2, Bob\n", "--key", "id", "--value", "name"))
                .isEqualTo("1\tSmith, John\n2\t Bob\n");
    }

    @Test
    void spacesAreDroppedIfTheHeaderHasThem() {
        assertThat(imported("id, \"a,b\", name\n1, \" x\", Ann\n2,  y, Bob\n", "--key", "name", "--value", "a,b"))
                .isEqualTo("Ann\t x\nBob\ty\n");
    }

    @Test
    void spacesInATableWithoutAHeaderAreAmbiguous() {
        assertThat(run.input("a, 1\n").kv("import", "-", "--no-header")).isEqualTo(2);
        assertThat(run.errors()).contains("--skip-spaces");
    }

    @Test
    void optionOverridesWhatTheFirstRowSuggestsAboutSpaces() {
        assertThat(imported("key,value\na, 1\n", "--skip-spaces")).isEqualTo("a\t1\n");
        assertThat(imported("key, value\na, 1\n", "--no-skip-spaces")).isEqualTo("a\t 1\n");
    }

    @Test
    void firstLineMaySayWhatTheSeparatorIs() {
        assertThat(imported("sep=;\r\nid;a,b\r\n1;x\r\n", "--key", "id", "--value", "a,b"))
                .isEqualTo("1\tx\n");
    }

    @Test
    void windowsTextIsReadWhenItsEncodingIsNamed() {
        byte[] file = USERS.getBytes(Charset.forName("windows-1252"));

        assertThat(run.input(file).kv("import", "-", "--key", "id")).isEqualTo(2);
        assertThat(run.errors()).startsWith("kv: line 2: the row is not UTF-8").contains("--encoding windows-1252");
        assertThat(run.input(file).kv("import", "-", "--key", "id", "--value", "name", "--encoding", "windows-1252"))
                .isZero();
        run.kv("get", "1");
        assertThat(run.output()).isEqualTo("Zoë");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "nam|'id,name\n1,a\n'|line 1: there is no column 'nam', only id, name",
                "a|'a,a\n1,2\n'|line 1: two columns are called 'a'",
                "id|'id,a,a\n1,2,3\n'|line 1: two columns have the same name",
                "id|'id,name\n1,a,b\n'|line 2: the number of columns is 3, and 2 in the first row",
                "id|'id,name\n1,\"a\n'|line 2: the quotes are wrong here",
                "id|'id,name\n1,\"a\"b\n'|line 2: the quotes are wrong here",
                "id|'id,name\n,a\n'|line 2: the key column 'id' is empty"
            })
    void rowThatIsNotClearIsRefused(String key, String file, String message) {
        assertThat(run.input(file).kv("import", "-", "--key", key)).isEqualTo(2);
        assertThat(run.errors())
                .startsWith("kv: " + message)
                .contains("nothing was imported")
                .hasLineCount(1);
        assertThat(temporary.resolve("data")).doesNotExist();
    }

    @Test
    void ruleOfAMarkdownTableIsNotImportedAsAKey() {
        for (String file : new String[] {"| key | value |\n|---|:-:|\n| a | 1 |\n", "key,value\n---,-----\na,1\n"}) {
            assertThat(run.input(file).kv("import", "-")).isEqualTo(2);
            assertThat(run.errors()).contains("line 2", "Markdown", "nothing was imported");
        }
        assertThat(imported("key,value\n\"---\",-\n")).isEqualTo("---\t-\n");
    }

    @Test
    void separatorIsNotGuessedAt() {
        String file = "id;a,b\n1;x\n";

        assertThat(run.input(file).kv("import", "-", "--no-header")).isEqualTo(2);
        assertThat(run.errors()).contains("--delimiter ';'");
        assertThat(imported(file, "--key", "id", "--value", "a,b", "--delimiter", ";"))
                .isEqualTo("1\tx\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--format=cvs|there is no format 'cvs', only lines, csv, tsv; did you mean csv?",
                "--encoding=latin|there is no encoding 'latin'",
                "--delimiter=;;|--delimiter takes one ASCII character, not ';;'"
            })
    void optionThatMakesNoSenseIsRefused(String option, String message) {
        assertThat(run.input(USERS).kv("import", "-", option)).isEqualTo(2);
        assertThat(run.errors()).startsWith("kv: " + message).hasLineCount(1);
    }

    @Test
    void optionsForCsvAreNotIgnoredWithLines() {
        assertThat(run.input(USERS).kv("import", "-", "--format", "lines", "--key", "id"))
                .isEqualTo(2);
        assertThat(run.errors()).contains("are for --format csv");
    }

    /** Imports a file and returns the store's contents. */
    private String imported(String file, String... options) {
        String[] arguments = new String[options.length + 2];
        arguments[0] = "import";
        arguments[1] = "-";
        System.arraycopy(options, 0, arguments, 2, options.length);
        assertThat(run.input(file).kv(arguments)).as(run.errors()).isZero();
        run.kv("scan");
        return run.output();
    }
}
