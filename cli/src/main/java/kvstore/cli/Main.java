package kvstore.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kvstore.cli.launch.Sources;
import kvstore.cli.launch.WindowsArguments;
import kvstore.cli.terminal.Environment;
import kvstore.cli.terminal.Failures;
import kvstore.io.internal.OperatingSystem;
import org.jline.terminal.TerminalBuilder;

/** The entry point of {@code kv}. */
public final class Main {
    /**
     * Exit status that makes {@code kv.cmd} rebuild and rerun the program. Unlikely to collide with the status of a
     * command run by {@code kv lock}.
     */
    private static final int OUTDATED = 1_801_874_019;

    private Main() {}

    public static void main(String[] args) {
        System.setProperty("java.util.logging.config.class", QuietLogging.class.getName());
        StartupTuning.configureLibraries();
        Environment environment = Environment.ofProcess();
        System.setProperty(TerminalBuilder.PROP_GRAPHEME_CLUSTER, Boolean.toString(redrawsLines(environment)));
        System.exit(OperatingSystem.isWindows() ? runOnWindows(environment, args) : Kv.run(environment, args));
    }

    /**
     * Runs on Windows. {@code kv.cmd} passes the arguments in an environment variable and, unless it has just built,
     * the path of a build timestamp file.
     */
    private static int runOnWindows(Environment environment, String[] args) {
        try {
            String stamp = System.getProperty("kv.stamp");
            if (stamp == null) {
                WindowsArguments.checkIntact(List.of(args));
                return Kv.run(environment, args);
            }
            Path repository = Path.of(System.getProperty("kvstore.home"));
            if (!stamp.isEmpty() && Sources.haveChanged(repository, Files.getLastModifiedTime(Path.of(stamp)))) {
                return OUTDATED;
            }
            String line = environment.variables().getOrDefault("KV_ARGUMENTS", "");
            return Kv.run(environment, WindowsArguments.split(line).toArray(String[]::new));
        } catch (IOException | RuntimeException e) {
            return Failures.report(environment.err(), e, false);
        }
    }

    /**
     * Returns whether the terminal can edit a grapheme cluster, such as a multi-code-point emoji, as one character.
     * Without this setting, JLine queries the terminal and mistakes type-ahead input for the response.
     */
    private static boolean redrawsLines(Environment environment) {
        String type = environment.variable("TERM");
        return type != null && !type.equals("dumb");
    }
}
