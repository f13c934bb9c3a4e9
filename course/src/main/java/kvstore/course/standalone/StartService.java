package kvstore.course.standalone;

import java.nio.file.Files;
import java.nio.file.Path;
import kvstore.io.RealDisk;

/** One Redis server with a password, metrics, backups and a clean shutdown. */
public final class StartService {
    private StartService() {}

    public static void main(String[] args) throws InterruptedException {
        Invocation.run(args, 2, invocation -> {
            Path directory = invocation.directory();
            if (Files.isDirectory(directory)
                    && !Files.isDirectory(directory.resolve(ServiceProcess.STORE))
                    && !RealDisk.instance().list(directory).isEmpty()) {
                throw new IllegalArgumentException(
                        "there are other files in " + directory + "; pass another directory");
            }
            new ServiceProcess("server", directory, invocation.port(), ServiceProcess.backupsOf(directory))
                    .startServer();
        });
    }
}
