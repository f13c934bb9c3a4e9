package kvstore.bench.clusters;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Updates one benchmark's section of a shared results page. */
public final class ResultsSection {
    private static final String NEXT = "\n## ";

    private ResultsSection() {}

    /** Writes the section to the page that the argument with this index names, or prints it if there is none. */
    public static void writeOrPrint(String[] arguments, int index, String section) throws IOException {
        if (arguments.length > index) {
            write(Path.of(arguments[index]), section);
        } else {
            System.out.print(section);
        }
    }

    /**
     * Replaces the section with the same heading, or appends the section if there is none.
     *
     * @param section the section's text, starting with its heading
     */
    private static void write(Path page, String section) throws IOException {
        String text = Files.exists(page) ? Files.readString(page) : "";
        int begin = text.indexOf(section.substring(0, section.indexOf('\n') + 1));
        if (begin < 0) {
            Files.writeString(page, text + "\n" + section);
        } else {
            int end = text.indexOf(NEXT, begin);
            Files.writeString(page, text.substring(0, begin) + section + (end < 0 ? "" : text.substring(end)));
        }
    }
}
