package kvstore.lab;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.io.AppendFile;
import kvstore.io.Disk;
import kvstore.io.ForwardingDisk;
import kvstore.io.sim.OperationKind;

/** A disk that ignores either file or directory fsyncs, simulating an engine that omits them. */
public final class NoFsyncDisk extends ForwardingDisk {
    private final OperationKind forgotten;

    public NoFsyncDisk(Disk disk, OperationKind forgotten) {
        super(disk);
        this.forgotten = forgotten;
    }

    @Override
    public AppendFile create(Path file) throws IOException {
        return forgetful(super.create(file));
    }

    @Override
    public AppendFile openLog(Path file, long end) throws IOException {
        return forgetful(super.openLog(file, end));
    }

    @Override
    public void forceDirectory(Path directory) throws IOException {
        if (forgotten != OperationKind.FORCE_DIRECTORY) {
            super.forceDirectory(directory);
        }
    }

    private AppendFile forgetful(AppendFile file) {
        return forgotten == OperationKind.FORCE ? new ForgetfulFile(file) : file;
    }

    private record ForgetfulFile(AppendFile file) implements AppendFile {
        @Override
        public void append(byte[] bytes, int offset, int length) throws IOException {
            file.append(bytes, offset, length);
        }

        @Override
        public long size() {
            return file.size();
        }

        @Override
        public void force() {
            // Deliberately skips the fsync.
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
