package kvstore.cli.data;

import java.io.IOException;
import java.util.Locale;
import kvstore.cli.command.CommandContext;
import kvstore.cli.terminal.Escaping;
import kvstore.net.ClusterStore;
import kvstore.net.Watch;
import kvstore.net.WatchEvent;
import kvstore.net.WatchNews;
import kvstore.net.WatchQuery;

/** Prints the watch events of a server or cluster, one per line, until the process exits. */
public final class WatchPrinter {
    private WatchPrinter() {}

    public static void print(String prefix, CommandContext context) throws IOException, InterruptedException {
        byte[] bytes = prefix.isEmpty() ? new byte[0] : CommandContext.bytes(prefix);
        try (ClusterStore store = context.openCluster("watch PREFIX");
                Watch watch = store.watch(WatchQuery.prefix(bytes).onlyNew())) {
            while (!Thread.currentThread().isInterrupted()) {
                WatchNews notification = watch.next();
                if (notification.isReset()) {
                    context.note("kv: changes were missed; these are the current entries");
                }
                for (WatchEvent event : notification.events()) {
                    context.out().println(line(event));
                }
                context.out().flush();
            }
        }
    }

    private static String line(WatchEvent event) {
        byte[] value = event.value();
        return event.version() + " " + event.kind().name().toLowerCase(Locale.ROOT) + " "
                + Escaping.visible(event.key()) + (value == null ? "" : " " + Escaping.visible(value));
    }
}
