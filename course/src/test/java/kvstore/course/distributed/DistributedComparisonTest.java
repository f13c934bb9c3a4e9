package kvstore.course.distributed;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import kvstore.cli.Run;
import kvstore.cli.terminal.ExitStatus;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DistributedComparisonTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            compare week4 week11                   | week11 is an elective
            compare week12                         | week12 is an elective
            compare week3 week4                    | 'week3' is not one of week4 to week10
            compare week7 --engines=leveled        | compare engines in a separate command
            compare week4 week13                   | 'week13' is not one of week4 to week10
            compare week4:filter=0                 | leave out those of 'week4:filter=0'
            compare week6 week6                    | a week is named twice
            compare week4 --threads=2 --md=a.md    | fixed workload; leave out --threads, --md
            --durability=os compare week4          | leave out --durability
            compare week4 --connect=127.0.0.1:1    | leave out --connect
            compare week4 --json=result.txt        | --json names a file that ends in .json
            compare week4 week6 --mine             | begin with 'kv learn start week6'
            """)
    void mistakeIsRejectedAndLeavesNoFiles(String command, String message, @TempDir Path directory) {
        Run run = new Run(directory.resolve("data"))
                .variable("TMPDIR", directory.toString())
                .variable("KV_WORKING_COPY", directory.resolve("copy").toString());

        assertThat(run.kv(command.split(" ", -1))).as(run::errors).isEqualTo(ExitStatus.USAGE);

        assertThat(run.errors()).contains(message);
        assertThat(run.output()).isEmpty();
        assertThat(directory).isEmptyDirectory();
    }
}
