package kvstore.cluster.node;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.io.ForwardingDisk;
import kvstore.io.ReadFile;
import kvstore.io.RealDisk;

/** The real disk, which calls a hook before each read of a table, so that a test can block or fail that read. */
final class InterceptedReads extends ForwardingDisk {
    @FunctionalInterface
    interface Hook {
        void beforeRead() throws IOException;
    }

    private final Hook hook;

    InterceptedReads(Hook hook) {
        super(RealDisk.instance());
        this.hook = hook;
    }

    @Override
    public ReadFile openImmutable(Path file) throws IOException {
        return intercepted(super.openImmutable(file));
    }

    @Override
    public ReadFile openRead(Path file) throws IOException {
        return file.toString().endsWith(".db") ? intercepted(super.openRead(file)) : super.openRead(file);
    }

    @Override
    public void deleteDirectory(Path empty) throws IOException {
        RealDisk.instance().deleteDirectory(empty);
    }

    private ReadFile intercepted(ReadFile table) {
        return new ReadFile() {
            @Override
            public void read(long position, byte[] bytes, int offset, int length) throws IOException {
                hook.beforeRead();
                table.read(position, bytes, offset, length);
            }

            @Override
            public long size() throws IOException {
                return table.size();
            }

            @Override
            public void close() throws IOException {
                table.close();
            }
        };
    }
}
