package kvstore.cli.terminal;

import java.io.BufferedInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;

/** The standard input of a process. It is buffered also because a bare stream queries its position, which fails on a pipe. */
public final class StandardInput extends BufferedInputStream {
    private final FileInputStream source;

    public StandardInput(FileInputStream source) {
        super(source);
        this.source = source;
    }

    /** Returns whether this is a file of which no process has read anything, as after {@code < FILE}. */
    public boolean isUnreadFile() {
        FileChannel channel = source.getChannel();
        try {
            return channel.position() == 0 && channel.size() > 0;
        } catch (IOException e) {
            return false; // a pipe has no position
        }
    }
}
