package kvstore.admin;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Path;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import kvstore.admin.cluster.PersistentOption;
import kvstore.cli.JsonLog;
import kvstore.cli.Run;
import kvstore.cli.command.DefaultPort;
import kvstore.cli.terminal.ExitStatus;
import kvstore.net.Audit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Invalid certificate and user flags. */
class LoginFlagsTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            certs create 10.0.0.1:7401           | without a port
            certs create 0.0.0.0                 | as others reach it
            certs create ../up                   | names and addresses of a machine
            certs create a --days 0              | --days is a number
            certs user admin                     | those of certificates
            users add shop --write shop:*        | without *
            users add a/b                        | a user's name has
            cluster set disk-full 3%             | only disk-warn, disk-refuse, etcd-history, etcd-request-size and etcd-txn-ops
            cluster set etcd-request-size 10MB   | is 1536KB to 3MB
            cluster set replicas 4               | is 3, 5 or 'default', not '4'
            cluster set rebuild-after soon       | rebuild-after takes a time such as
            cluster balance --shards 33          | a cluster has 2 to 32 shards, not 33
            cluster balance --shards 0           | a cluster has 2 to 32 shards, not 0
            cluster set etcd-txn-ops many        | is 128 to 10000
            serve --plain-too                    | add --certs DIR
            node --reset colour                  | --reset takes certs, listen, zone
            node --reset zone --zone a           | --zone and --reset zone are mutually exclusive
            node --no-certs --certs a            | --certs and --no-certs are mutually exclusive
            node --new --log xml                 | text or json
            --connect 127.0.0.1 --user a get k   | KV_PASSWORD
            """)
    void mistakeIsRejectedWithAHint(String line, String message) {
        Run run = new Run(directory.resolve("data"));

        assertThat(run.kv(line.split(" ", -1))).isEqualTo(ExitStatus.USAGE);
        assertThat(run.errors()).contains(message);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aNodeWhoseCertificatesAreGoneDoesNotStartWithoutThem() throws IOException {
        PersistentOption.CERTS.write(directory, directory.resolve("gone").toString());
        Run run = new Run(directory);

        assertThat(run.kv("node", "--new")).isEqualTo(ExitStatus.IO_ERROR);
        assertThat(run.errors()).contains("gone");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            10.0.0.1, kv2.test | 10.0.0.1:7401,kv2.test:7401
            [::1],a:1          | [::1]:7401,a:1
            7401               | 7401
            """)
    void hostWithoutAPortUsesTheDefaultPort(String typed, String meant) {
        assertThat(DefaultPort.addedTo(typed)).isEqualTo(meant);
    }

    @Test
    void aRecordOfTheAuditLogIsOneObjectWhateverAUserIsCalled() {
        LogRecord record = new LogRecord(Level.INFO, "");
        record.setLoggerName(Audit.LOGGER);
        record.setParameters(new Object[] {"a\"\nb", "10.0.0.9", "Leave", "done"});

        String line = JsonLog.line(record, "message");

        assertThat(line).hasLineCount(1);
        assertThat(JsonParser.parseString(line).getAsJsonObject().get("who").getAsString())
                .isEqualTo("a\"\nb");
    }
}
