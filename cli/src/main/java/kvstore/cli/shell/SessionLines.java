package kvstore.cli.shell;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import kvstore.cli.terminal.Output;

/** Records a session's successful lines for {@code :save}. All lines are discarded once they exceed the size limit. */
final class SessionLines {
    private static final long MAX_BYTES = 8 << 20;

    private final List<byte[]> lines = new ArrayList<>();
    private final long maxBytes;
    private long bytes;

    SessionLines() {
        this(MAX_BYTES);
    }

    SessionLines(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    void add(String line) {
        add(line.getBytes(StandardCharsets.UTF_8));
    }

    void add(byte[] line) {
        bytes += line.length + 1L;
        if (bytes > maxBytes) {
            lines.clear();
        } else {
            lines.add(line.clone());
        }
    }

    int count() {
        return lines.size();
    }

    /** Throws if lines were discarded. */
    void requireComplete() {
        if (bytes > maxBytes) {
            throw new IllegalArgumentException("this session has " + bytes + " bytes of lines, and only " + maxBytes
                    + " are kept to be saved; 'kv export' exports the store's contents");
        }
    }

    void writeTo(Output out) throws IOException {
        for (byte[] line : lines) {
            // The reader strips one trailing carriage return, so such a line needs a second one.
            boolean endsInReturn = line.length > 0 && line[line.length - 1] == '\r';
            out.write(line).print(endsInReturn ? "\r\n" : "\n");
        }
    }
}
