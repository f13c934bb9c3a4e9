package kvstore.cli;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import kvstore.cli.command.Engines;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Column;
import picocli.CommandLine.Help.Column.Overflow;
import picocli.CommandLine.Help.TextTable;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * Lays out the help pages. {@code kv --help} lists the commands by group, and the global options. A command's help
 * lists only its own options.
 */
final class HelpPages {
    private static final String START = "Start here";
    private static final String EXPERIMENT = "Go further in the course";
    private static final String USE = "Use a store";
    private static final String CLUSTER = "Run a cluster";
    private static final String INSIDE = "Look inside";

    private static final int INDENT = 2;

    private HelpPages() {}

    /**
     * Returns the command groups in display order, including the commands that exist only with the course module.
     * {@code HelpTest} checks that no command is missing.
     */
    static Map<String, List<String>> groups() {
        Map<String, List<String>> groups = new LinkedHashMap<>();
        groups.put(START, List.of("learn", "shell", "compare"));
        groups.put(EXPERIMENT, List.of("crash-lab", "simulate", "raft", "gym", "quiz", "bench", "site"));
        groups.put(
                USE,
                List.of(
                        "put",
                        "get",
                        "delete",
                        "scan",
                        "count",
                        "import",
                        "export",
                        "checkpoint",
                        "serve",
                        "follow",
                        "promote",
                        "shards",
                        "flush",
                        "sync",
                        "compact",
                        "upgrade"));
        groups.put(
                CLUSTER,
                List.of("cluster", "node", "service", "certs", "users", "backup", "restore", "etcd", "lock", "elect"));
        groups.put(INSIDE, List.of("doctor", "verify", "stats", "explain", "inspect", "view", "watch"));
        groups.put("About kv", List.of("help", "completion"));
        return groups;
    }

    /** Lays out the top-level help and the help of each command. */
    static void arrange(CommandLine root) {
        UsageMessageSpec page = root.getCommandSpec().usageMessage();
        page.abbreviateSynopsis(true);
        page.optionListHeading("%nOptions of all commands:%n");
        page.sortOptions(false);
        page.sectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, HelpPages::commands);
        List<String> sections = new ArrayList<>(page.sectionKeys());
        sections.removeAll(
                List.of(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, UsageMessageSpec.SECTION_KEY_COMMAND_LIST));
        sections.add(
                sections.indexOf(UsageMessageSpec.SECTION_KEY_OPTION_LIST_HEADING),
                UsageMessageSpec.SECTION_KEY_COMMAND_LIST);
        page.sectionKeys(sections);
        root.getSubcommands().values().forEach(HelpPages::arrangeCommand);
    }

    private static void arrangeCommand(CommandLine command) {
        UsageMessageSpec page = command.getCommandSpec().usageMessage();
        page.abbreviateSynopsis(true);
        page.sectionMap().put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, HelpPages::ownOptions);
        page.sectionMap()
                .merge(
                        UsageMessageSpec.SECTION_KEY_FOOTER,
                        help -> "",
                        (own, none) -> help -> own.render(help)
                                + String.format(Locale.ROOT, "%n'kv --help' shows the options of all commands.%n"));
        command.getSubcommands().values().forEach(HelpPages::arrangeCommand);
    }

    private static String commands(Help help) {
        Map<String, Help> known = help.subcommands();
        int longest = known.keySet().stream().mapToInt(String::length).max().orElse(0);
        int width = help.commandSpec().usageMessage().width();
        StringBuilder text = new StringBuilder();
        groups().forEach((title, names) -> {
            if (names.stream().noneMatch(known::containsKey)) {
                return;
            }
            TextTable table = TextTable.forColumns(
                    help.colorScheme(),
                    new Column(longest + INDENT, INDENT, Overflow.SPAN),
                    new Column(width - longest - INDENT, INDENT, Overflow.WRAP));
            for (String name : names) {
                Help command = known.get(name);
                if (command != null) {
                    table.addRowValues(
                            help.colorScheme().commandText(name),
                            help.colorScheme()
                                    .text(command.commandSpec().usageMessage().description()[0]));
                }
            }
            text.append("\n").append(title).append(":\n").append(table);
        });
        return text + "\n" + String.join("\n", Engines.table()) + "\n";
    }

    private static String ownOptions(Help help) {
        List<OptionSpec> own = help.commandSpec().options().stream()
                .filter(option -> !option.inherited() && !option.usageHelp() && !option.versionHelp())
                .toList();
        return help.optionListExcludingGroups(own);
    }
}
