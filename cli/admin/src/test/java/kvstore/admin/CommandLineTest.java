package kvstore.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import kvstore.cli.Run;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** This module's commands, beside those that the command line has itself. */
class CommandLineTest {
    @TempDir
    Path temporary;

    private Run run;

    @BeforeEach
    void prepare() {
        run = new Run(temporary.resolve("data"));
    }

    @Test
    void inspectShowsALogAndRefusesOtherFiles() throws Exception {
        run.kv("put", "a", "1");
        Path other = Files.writeString(temporary.resolve("other"), "nothing of ours");

        assertThat(run.kv("inspect", temporary.resolve("data/wal.log").toString()))
                .isZero();
        assertThat(run.output()).contains("put a = 1");
        assertThat(run.kv("inspect", other.toString())).isEqualTo(2);
        assertThat(run.kv("inspect", temporary.resolve("none").toString())).isEqualTo(4);
        assertThat(run.kv("inspect", temporary.toString())).isEqualTo(4);
    }

    @Test
    void inspectShowsATable() {
        run.input("PUT a 1\nFLUSH\n").kv();

        assertThat(run.kv("inspect", temporary.resolve("data/sstable_0.db").toString()))
                .isZero();
        assertThat(run.output()).contains("sorted table, format 1");
    }

    @Test
    void serveRefusesTheAddressOfAnotherServer() {
        assertThat(run.kv("--connect", "127.0.0.1:1", "serve")).isEqualTo(2);

        assertThat(run.errors()).contains("--connect is not for serve").hasLineCount(1);
    }
}
