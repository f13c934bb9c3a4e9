package kvstore.realworld;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kvstore.programs.ChildProcess;

/**
 * Runs processes in a private mount namespace. Their mounts are invisible to other processes and disappear on exit,
 * even if the process or the test that started it is killed.
 */
final class PrivateMounts {
    private static final List<String> UNSHARE = List.of("unshare", "--mount", "--propagation", "private");

    private PrivateMounts() {}

    /** Returns why such a process cannot be started or cannot mount the file system; empty if it can. */
    static Optional<String> obstacle(FileSystemImage.Kind kind) throws IOException {
        Optional<String> tools = kind.obstacle();
        if (tools.isPresent()) {
            return tools;
        }
        ChildProcess process = run(MountCheck.class, kind.name());
        return process.status() == 0
                ? Optional.empty()
                : Optional.of("no " + kind + " can be mounted here: "
                        + process.output().strip().lines().findFirst().orElse("no reason was given"));
    }

    /** Runs a class in such a process. */
    static ChildProcess run(Class<?> main, String... arguments) throws IOException {
        return ChildProcess.run(command(main, arguments));
    }

    static List<String> command(Class<?> main, String... arguments) {
        List<String> command = new ArrayList<>(UNSHARE);
        command.addAll(ChildProcess.java(main, arguments));
        return command;
    }

    /** Makes the calling process exit with its parent, which holds the other end of its standard input. */
    static void endWithParent() {
        Thread watch = new Thread(
                () -> {
                    try {
                        while (System.in.read() >= 0) {
                            // The parent writes nothing; only the end of the input matters.
                        }
                    } catch (IOException e) {
                        System.err.println("the parent cannot be watched: " + e);
                    }
                    Runtime.getRuntime().halt(1);
                },
                "watches-parent");
        watch.setDaemon(true);
        watch.start();
    }
}
