package kvstore.course.launch;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.simple.store.ServiceNode;
import kvstore.simple.store.ServiceProcess;

/** Runs week 10's directories of version 0.9 or earlier: a single server, or a node of the cluster in a subdirectory. */
public final class ServiceMain {
    static final String SERVER = "server";
    static final String CLUSTER = "cluster";

    private ServiceMain() {}

    /** Takes the week's directory, the name of the process, and its Redis port. */
    public static void main(String[] args) throws IOException, InterruptedException {
        Path directory = Path.of(args[0]);
        Path backups = ServiceProcess.backupsOf(directory);
        if (args[1].equals(SERVER)) {
            new ServiceProcess(SERVER, directory.resolve(SERVER), Integer.parseInt(args[2]), backups).startServer();
        } else {
            ServiceNode.run(directory.resolve(CLUSTER), args[1], backups);
        }
    }
}
