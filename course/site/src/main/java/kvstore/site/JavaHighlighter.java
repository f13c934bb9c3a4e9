package kvstore.site;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kvstore.base.Html;

/** Syntax highlighter for Java. Marks up comments, literals, annotations and keywords in HTML. */
final class JavaHighlighter {
    private static final String WORDS =
            "abstract|assert|boolean|break|byte|case|catch|char|class|continue|default|do|double|else|enum|extends|"
                    + "final|finally|float|for|if|implements|import|instanceof|int|interface|long|native|new|null|package|"
                    + "permits|private|protected|public|record|return|sealed|short|static|super|switch|synchronized|this|"
                    + "throw|throws|true|false|try|var|void|volatile|while|yield";
    private static final Pattern TOKEN = Pattern.compile(
            "(?<comment>/\\*.*?\\*/|//[^\\n]*)"
                    + "|(?<text>\"\"\".*?\"\"\"|\"(?:\\\\.|[^\"\\\\\\n])*\"|'(?:\\\\.|[^'\\\\\\n])+')"
                    + "|(?<annotation>@[A-Z]\\w*)"
                    + "|(?<word>\\b(?:" + WORDS + ")\\b)",
            Pattern.DOTALL);

    private JavaHighlighter() {}

    /** Returns the highlighted code. A multi-line token gets one span per line, so the result can be split by line. */
    static String html(String code) {
        StringBuilder html = new StringBuilder();
        Matcher token = TOKEN.matcher(code);
        int end = 0;
        while (token.find()) {
            html.append(Html.escape(code.substring(end, token.start())));
            String open = "<span class=\"" + kind(token) + "\">";
            String inside = Html.escape(token.group()).replace("\n", "</span>\n" + open);
            html.append(open).append(inside).append("</span>");
            end = token.end();
        }
        return html.append(Html.escape(code.substring(end))).toString();
    }

    private static String kind(Matcher token) {
        for (String kind : new String[] {"comment", "text", "annotation"}) {
            if (token.group(kind) != null) {
                return kind;
            }
        }
        return "word";
    }
}
