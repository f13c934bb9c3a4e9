package kvstore.simple.store;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.io.Disk;
import kvstore.io.RealDisk;
import kvstore.simple.server.Invocation;

/** The store without Raft: week 4's server with this week's service. */
public final class SingleServerMain {
    private SingleServerMain() {}

    public static void main(String[] args) throws IOException {
        Invocation invocation = Invocation.of(args);
        Path data = invocation.directory();
        Disk disk = RealDisk.instance();
        if (disk.isDirectory(data)
                && !disk.isDirectory(data.resolve(ServiceProcess.STORE))
                && !disk.list(data).isEmpty()) {
            throw new IllegalArgumentException("there are other files in " + data + "; pass another directory");
        }
        new ServiceProcess("server", data, invocation.port(), ServiceProcess.backupsOf(data)).startServer();
    }
}
