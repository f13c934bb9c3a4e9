package kvstore.course.page;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.command.Uses.Connect;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cli.terminal.HomePath;
import kvstore.lab.bugs.SourceTree;
import kvstore.site.Site;
import kvstore.site.SiteDirectory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kv site --into DIR}. */
@Command(
        name = "site",
        description = "Builds a website from the documentation, for reading offline.",
        footer = {
            "",
            "The pages are those of the repository that kv was built from. An earlier website in the directory "
                    + "is replaced; a directory with other files is refused. Exit status 3 if a link is broken."
        })
@Uses(
        value = {},
        connect = Connect.NEVER)
public final class SiteCommand extends Subcommand {
    @Option(
            names = "--into",
            paramLabel = "DIR",
            converter = HomePath.class,
            required = true,
            description = "A new or empty directory, or one with an earlier website.")
    String into = "";

    public SiteCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException {
        if (into.isEmpty()) {
            throw new IllegalArgumentException("--into needs the name of a directory, such as target/site");
        }
        SiteDirectory directory = SiteDirectory.at(Path.of(into));
        Site site = Site.of(SourceTree.find().root());
        directory.write(site);
        for (String problem : site.problems()) {
            context.note("kv: this link leads nowhere: " + problem);
        }
        context.note("kv: " + site.pages() + " pages are in " + into + "; open "
                + Path.of(into).resolve("index.html") + " in a browser");
        return site.problems().isEmpty() ? ExitStatus.DONE : ExitStatus.DAMAGED;
    }
}
