package kvstore.course.standalone;

import java.nio.file.Path;
import java.util.Objects;

/** Three Raft nodes with a password, metrics, backups and a clean shutdown. */
public final class StartServiceCluster {
    private StartServiceCluster() {}

    public static void main(String[] args) throws InterruptedException {
        Invocation.run(args, 3, invocation -> {
            Path directory = invocation.directory();
            ServiceProcess.checkPassword(directory.resolve(Objects.requireNonNullElse(invocation.process(), "n1")));
            LocalNodes nodes = new LocalNodes(invocation);
            nodes.addNodes(
                    "",
                    invocation.port(),
                    name -> _ -> ServiceNode.run(directory, name, ServiceProcess.backupsOf(directory)));
            nodes.run(StartServiceCluster.class);
        });
    }
}
