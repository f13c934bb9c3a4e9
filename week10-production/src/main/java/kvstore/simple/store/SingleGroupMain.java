package kvstore.simple.store;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.simple.launch.LocalProcesses;
import kvstore.simple.server.Invocation;

/** The store without week 9's router: three Raft nodes, each with this week's service. */
public final class SingleGroupMain {
    private SingleGroupMain() {}

    public static void main(String[] args) throws IOException, InterruptedException {
        Invocation invocation = Invocation.of(args, "PROCESS");
        Path data = invocation.directory();
        ServiceProcess.checkPassword(data.resolve(invocation.extra().orElse("n1")));
        LocalProcesses processes = new LocalProcesses(SingleGroupMain.class, invocation);
        processes.addGroup(
                "", invocation.port(), node -> ServiceNode.run(data, node.name(), ServiceProcess.backupsOf(data)));
        processes.run();
    }
}
