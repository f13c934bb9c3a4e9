package kvstore.base;

/** The skeleton of self-contained HTML pages, and text escaping for HTML, SVG and other XML. */
public final class Html {
    /** Closes a page that begins with {@link #pageStart}. */
    public static final String PAGE_END = "</body></html>\n";

    private Html() {}

    /** Returns the start of a page with an inline style sheet, up to and including its main heading. */
    public static String pageStart(String title, String style) {
        return "<!doctype html>\n<html lang=\"en\"><head><meta charset=\"utf-8\">"
                + "<meta name=\"viewport\" content=\"width=device-width,initial-scale=1\">"
                + "<title>" + escape(title) + "</title>\n<style>\n" + style + "</style></head><body>\n"
                + "<h1>" + escape(title) + "</h1>\n";
    }

    /** Escapes text for use in element content or a double-quoted attribute. */
    public static String escape(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }
}
