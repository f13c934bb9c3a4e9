package kvstore.site;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import kvstore.base.Html;

/** Renders directory listings, and source files with linkable line numbers such as {@code #L12}. */
final class SourcePage {
    private SourcePage() {}

    /** Decodes a file as UTF-8. Returns empty for a binary file. */
    static Optional<String> textOf(byte[] bytes) {
        try {
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
            return text.indexOf('\0') < 0 ? Optional.of(text) : Optional.empty();
        } catch (CharacterCodingException e) {
            return Optional.empty();
        }
    }

    static String body(String path, String text) {
        String html = path.endsWith(".java") ? JavaHighlighter.html(text) : Html.escape(text);
        StringBuilder lines = new StringBuilder("<h1>" + Html.escape(Paths.nameOf(path)) + "</h1>\n<p class=\"from\">"
                + Html.escape(path) + "</p>\n<pre class=\"lines\"><code>");
        int number = 1;
        for (String line : html.stripTrailing().split("\n", -1)) {
            lines.append("<span id=\"L")
                    .append(number++)
                    .append("\">")
                    .append(line)
                    .append("</span>\n");
        }
        return lines.append("</code></pre>\n").toString();
    }

    /**
     * Renders a directory listing.
     *
     * @param place the listing's path in the site
     */
    static String list(String directory, String place, List<String> files, LinkTargets targets) {
        StringBuilder list = new StringBuilder("<h1>" + Html.escape(directory) + "</h1>\n<ul class=\"files\">\n");
        for (String file : files) {
            String name = Html.escape(file.substring(directory.length() + 1));
            String shown = targets.isThere(file)
                    ? "<a href=\"" + Paths.relative(place, targets.place(file).orElseThrow()) + "\">" + name + "</a>"
                    : name;
            list.append("<li>").append(shown).append("</li>\n");
        }
        return list.append("</ul>\n").toString();
    }
}
