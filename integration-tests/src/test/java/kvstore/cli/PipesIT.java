package kvstore.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands that are given the path of a pipe instead of a file. */
@LongTest
@Timeout(300)
class PipesIT {
    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "printf 'a\\t1\\n' | \"$KV\" import --format lines /dev/stdin",
                "printf 'key\\tvalue\\na\\t1\\n' | \"$KV\" import /dev/stdin",
                "mkfifo pipe; printf 'key,value\\na,1\\n' > pipe & \"$KV\" import pipe",
                "\"$KV\" --data old put a 1; mkfifo pipe; \"$KV\" --data old export pipe & \"$KV\" import pipe"
            })
    void importReadsAPipe(String command) throws Exception {
        KvProcess.Ended ended = new KvProcess(directory).shell(command + " && \"$KV\" scan");

        assertThat(ended.out()).as(ended.toString()).isEqualTo("a\t1\n");
    }

    @Test
    void certificateFromAPipeIsRejectedAsSuch() throws Exception {
        KvProcess.Ended ended =
                new KvProcess(directory).shell("echo text | \"$KV\" --connect 127.0.0.1:1 --certs /dev/stdin get a");

        assertThat(ended.err()).contains("/dev/stdin is empty, or is a pipe");
    }
}
