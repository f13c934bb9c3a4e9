package kvstore.course.learn;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PomMergeTest {
    /** In the cases, a capital letter is a dependency, and {@code T} is {@code A} with a scope. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "additions in the same place,      A,        AM,                AN,       AMN",
        "addition between removed ones,    ABC,      AMBC,              CN,       MCN",
        "removal by the student,           AB,       B,                 ABN,      BN",
        "the same addition,                A,        AN,                NA,       NA",
        "edit of a removed dependency,     AB,       TB,                B,        TB",
        "comment,                          AB,       A<!-- <mine> -->B, B,        <!-- <mine> -->B",
        "value that both have changed,     <v>1</v>, <v>2</v>,          <v>3</v>, <v>2</v>",
        "value that we have changed,       <v>1</v>, <v>1</v>M,         <v>3</v>, <v>3</v>M",
        "addition to a removed list,       <l>A</l>, <l>AM</l>,         N,        <l>M</l>N",
        "addition to an empty list,        <l></l>,  <l></l>M,          <l>N</l>, <l>N</l>M",
        "list that both have added,        A,        A<l>M</l>,         A<l>N</l>, A<l>MN</l>",
        "repeated and empty elements,      <a>1</a>, <a>1</a><a>2</a><b/>, <a>1</a>N, <a>1</a><a>2</a><b/>N"
    })
    void keepsTheEditsOfBothSides(String name, String base, String own, String newer, String merged) {
        assertThat(PomMerge.of(pom(base), pom(own), pom(newer))).contains(pom(merged));
    }

    @ParameterizedTest
    @ValueSource(strings = {"<a>", "</a>", "<a></b>", "text<a/>", "<!-- "})
    void leavesAloneWhatItCannotRead(String own) {
        assertThat(PomMerge.of(pom("A"), pom(own), pom("B"))).isEmpty();
    }

    private static String pom(String letters) {
        return "<?xml version='1.0'?>\n<project>"
                + letters.replaceAll("[ABCMN]", "\n  <dependency><artifactId>$0</artifactId></dependency>")
                        .replace("T", "\n  <dependency><artifactId>A</artifactId><scope>test</scope></dependency>")
                + "\n</project>\n";
    }
}
