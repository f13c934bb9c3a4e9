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
 * Lays out the help pages. {@code kv help --all} lists the commands by group, and the global options. So does {@code kv --help}, unless the program includes the course, whose learners get one screen. A command's help
 * lists only its own options.
 */
final class HelpPages {
    private static final String START = "Start here";
    private static final String EXPERIMENT = "Go further in the course";
    private static final String USE = "Use a store";
    private static final String CLUSTER = "Run a cluster";
    private static final String INSIDE = "Look inside";

    private static final String ESSENTIALS = "essentials";
    private static final List<String> SHORT_SECTIONS = List.of(
            UsageMessageSpec.SECTION_KEY_SYNOPSIS_HEADING,
            UsageMessageSpec.SECTION_KEY_SYNOPSIS,
            UsageMessageSpec.SECTION_KEY_DESCRIPTION,
            ESSENTIALS);
    private static final String SHORT_FOOTER = """

            '-e week2' selects an engine, '--mine' your own code, and '-d DIR' the store.
            'kv COMMAND --help' describes a command.
            'kv help --all' lists all commands and options, such as those for clusters.
            """;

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

    /** Returns the groups of the short page. */
    private static Map<String, List<String>> essentials() {
        Map<String, List<String>> groups = new LinkedHashMap<>();
        groups.put(START, List.of("learn", "shell", "compare"));
        groups.put(EXPERIMENT, List.of("quiz", "view", "crash-lab", "simulate", "raft", "site"));
        groups.put(USE, List.of("put", "get", "delete", "scan"));
        return groups;
    }

    /** Lays out {@code kv --help} and the help of each command. */
    static void arrange(CommandLine root) {
        UsageMessageSpec page = root.getCommandSpec().usageMessage();
        page.abbreviateSynopsis(true);
        page.optionListHeading("%nOptions of all commands:%n");
        page.sortOptions(false);
        page.sectionMap()
                .put(
                        UsageMessageSpec.SECTION_KEY_COMMAND_LIST,
                        help -> commands(help, groups()) + "\n" + String.join("\n", Engines.table()) + "\n");
        page.sectionMap().put(ESSENTIALS, help -> commands(help, essentials()) + SHORT_FOOTER);
        page.sectionKeys(root.getSubcommands().containsKey("learn") ? SHORT_SECTIONS : allSections());
        root.getSubcommands().values().forEach(HelpPages::arrangeCommand);
    }

    /** Returns the page of {@code kv help --all}. */
    static String full(CommandLine root) {
        root.getCommandSpec().usageMessage().sectionKeys(allSections());
        return root.getUsageMessage(root.getColorScheme());
    }

    /** Returns picocli's sections, with the commands before the options. */
    private static List<String> allSections() {
        List<String> sections = new ArrayList<>(new UsageMessageSpec().sectionKeys());
        sections.removeAll(
                List.of(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, UsageMessageSpec.SECTION_KEY_COMMAND_LIST));
        sections.add(
                sections.indexOf(UsageMessageSpec.SECTION_KEY_OPTION_LIST_HEADING),
                UsageMessageSpec.SECTION_KEY_COMMAND_LIST);
        return sections;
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
                                + String.format(Locale.ROOT, "%n'kv help --all' shows the options of all commands.%n"));
        command.getSubcommands().values().forEach(HelpPages::arrangeCommand);
    }

    private static String commands(Help help, Map<String, List<String>> groups) {
        Map<String, Help> known = help.subcommands();
        int longest = known.keySet().stream().mapToInt(String::length).max().orElse(0);
        int width = help.commandSpec().usageMessage().width();
        StringBuilder text = new StringBuilder();
        groups.forEach((title, names) -> {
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
        return text.toString();
    }

    private static String ownOptions(Help help) {
        List<OptionSpec> own = help.commandSpec().options().stream()
                .filter(option -> !option.inherited() && !option.usageHelp() && !option.versionHelp())
                .toList();
        return help.optionListExcludingGroups(own);
    }
}
