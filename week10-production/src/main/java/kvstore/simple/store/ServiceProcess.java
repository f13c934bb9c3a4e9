package kvstore.simple.store;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import kvstore.io.RealDisk;
import kvstore.simple.operations.Backend;
import kvstore.simple.operations.BackupFolder;
import kvstore.simple.operations.PasswordFile;
import kvstore.simple.operations.PasswordHash;
import kvstore.simple.operations.Service;
import kvstore.simple.server.ServerMain;

/**
 * One process of week 10.
 *
 * @param directory the process's own directory, with its password hash and its stores
 */
public record ServiceProcess(String name, Path directory, int port, Path backups) {
    /** The offset from a process's Redis port to the port of its metrics. */
    public static final int METRICS_PORT_DISTANCE = 200;

    /** The subdirectory with the store of a single server. */
    public static final String STORE = "store";

    /** The system property that makes a process ignore a new password in its environment. */
    public static final String KEEP_PASSWORD = "kv.keep.password";

    /** Returns the directory for backups. It is beside the data directory, so that deleting the data spares it. */
    public static Path backupsOf(Path data) {
        return Path.of(data.toAbsolutePath().normalize() + "-backups");
    }

    /** Rejects a missing or invalid password before any file is created. */
    public static void checkPassword(Path directory) throws IOException {
        new PasswordFile(RealDisk.instance(), directory).check(System.getenv(PasswordFile.VARIABLE));
    }

    /** Starts a single server, on the store of week 4. */
    public void startServer() throws IOException {
        checkPassword(directory);
        start(Backend.of(ServerMain.openStore(directory.resolve(STORE))));
    }

    /** Starts the service of an open backend, and stops it when the JVM exits. */
    void start(Backend backend) throws IOException {
        PasswordHash password = new PasswordFile(RealDisk.instance(), directory)
                .open(Boolean.getBoolean(KEEP_PASSWORD) ? null : System.getenv(PasswordFile.VARIABLE));
        BackupFolder folder = new BackupFolder(RealDisk.instance(), backups);
        Service service = new Service(port, port + METRICS_PORT_DISTANCE, password, backend, folder);
        stopOnExit(name, service::stop);
        System.out.println(name + " listens on port " + port + ", with metrics on port " + service.metricsPort());
    }

    /** Registers a shutdown, which returns whether all commands have finished. */
    static void stopOnExit(String name, Callable<Boolean> shutdown) {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(name, shutdown), "shutdown"));
    }

    /** Reports a failure itself, because the handler of uncaught exceptions must not exit from a shutdown hook. */
    private static void stop(String name, Callable<Boolean> shutdown) {
        try {
            System.out.println(
                    name + (shutdown.call() ? " has shut down cleanly" : " exits with commands in progress"));
        } catch (Exception e) {
            System.out.println(name + " failed to shut down cleanly; it recovers at its next start");
            e.printStackTrace(System.out);
        }
    }
}
