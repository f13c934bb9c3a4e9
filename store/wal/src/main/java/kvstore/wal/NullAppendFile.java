package kvstore.wal;

import kvstore.io.AppendFile;

/** Null object for the file of a {@link LogWriter} that has only a log number. */
enum NullAppendFile implements AppendFile {
    NO_FILE;

    @Override
    public void append(byte[] bytes, int offset, int length) {
        throw new IllegalStateException("there is no log to write to");
    }

    @Override
    public long size() {
        return 0;
    }

    @Override
    public void force() {}

    @Override
    public void close() {}
}
