package kvstore.cli.terminal;

import java.util.Locale;

/** The style of messages: prefixed with an emoji, or plain text for terminals without emoji. */
public enum Style {
    EMOJI,
    PLAIN;

    /** Returns {@code PLAIN} if it was requested, or if standard output is a terminal without UTF-8. */
    public static Style of(boolean plainAskedFor, Environment.Terminals terminals) {
        boolean cannotShow = terminals.out() && !terminals.utf8();
        return plainAskedFor || cannotShow ? PLAIN : EMOJI;
    }

    public String started(String mode) {
        return with("🚀 ", "Distributed KV Store started (" + mode + " Mode)");
    }

    public String connected(String server) {
        return with("🚀 ", "Connected to the store at " + server);
    }

    /** Returns the message that a server is ready. */
    public String serving(String store, String address) {
        return with("🚀 ", "Serving " + store + " at " + address);
    }

    /** Returns the message that a server with an additional Redis port is ready. */
    public String serving(String store, String address, String redisAddress) {
        return serving(store, address) + ", and to Redis clients at " + redisAddress;
    }

    /**
     * Returns the message that a standby is ready.
     *
     * @param reads the address at which it serves reads; empty if it does not
     */
    public String following(String copy, String leader, String reads) {
        return with("🚀 ", "Following " + leader + " in " + copy + (reads.isEmpty() ? "" : ", reads at " + reads));
    }

    /** Returns the line about the running engine, given its name and module. */
    public String engine(String engine) {
        return with("🧩 ", "Engine: " + engine + "; for a week's code: -e week1, week2, week3");
    }

    public String directory(String directory) {
        return with("📁 ", "Data directory: " + directory);
    }

    public String memtableThreshold(String size) {
        // The course's transcript fixes this line word for word, with the unit as the flag spells it.
        return with("💾 ", "MemTable threshold: " + size.replace("iB", "B"));
    }

    public String commands(String commands) {
        return with("📝 ", "Commands: " + commands);
    }

    public String ok() {
        return with("✅ ", "OK");
    }

    /** Returns the prefix of a printed value. */
    public String valuePrefix() {
        return this == EMOJI ? "📦 " : "Value: ";
    }

    /** Returns a general success message. */
    public String done(String what) {
        return with("✅ ", what);
    }

    public String clusterReady(int nodes, String addresses) {
        return with("🚀 ", "Cluster of " + nodes + (nodes == 1 ? " node" : " nodes") + " ready: " + addresses);
    }

    public String secret(String words) {
        return with("🔑 ", words);
    }

    /** Returns a suggestion for the next step. */
    public String hint(String next) {
        return with("📝 ", next);
    }

    public String deleted() {
        return with("🗑️  ", "Deleted");
    }

    public String error(String message) {
        return with("❌ ", "Error: " + message);
    }

    public String statistics() {
        return with("📊 ", "Statistics:");
    }

    /** Returns the result line of {@code COUNT}. */
    public String count(long entries) {
        return with("🔢 ", entries == 1 ? "1 entry" : entries + " entries");
    }

    /** Returns the elapsed-time line of a timed command. */
    public String time(long nanos) {
        return String.format(Locale.ROOT, "(%,.3f ms)", nanos / 1e6);
    }

    /** Returns the hint that a scan has more entries than were shown. */
    public String more(long shown) {
        return text("(" + (shown == 1 ? "1 entry" : shown + " entries")
                + ", and there are more: MORE, or SCAN … LIMIT <n>)");
    }

    /** Returns the message that a session was saved. */
    public String saved(long lines, String file) {
        return with("✅ ", (lines == 1 ? "1 line is in " : lines + " lines are in ") + file);
    }

    /** In plain style, replaces non-ASCII symbols such as ± and µ with ASCII equivalents. */
    public String text(String text) {
        return this == EMOJI
                ? text
                : text.replace("±", "+-")
                        .replace("×", "x")
                        .replace('µ', 'u')
                        .replace('–', '-')
                        .replace("…", "...")
                        .replace('▁', '_')
                        .replaceAll("[▂▃]", ".")
                        .replaceAll("[▄▅]", ":")
                        .replaceAll("[▆▇]", "|")
                        .replace('█', '#');
    }

    private String with(String emoji, String words) {
        return this == EMOJI ? emoji + words : words;
    }
}
