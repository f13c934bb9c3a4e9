package kvstore.net.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import kvstore.net.link.LimitLog;
import org.junit.jupiter.api.Test;

class ReplyMemoryWarningTest {
    @Test
    void warningIsLoggedOnlyWhenClientsAreReducedToTheMinimumShare() {
        List<String> warnings = new ArrayList<>();
        ReplyMemory memory = new ReplyMemory(100 << 20, new LimitLog(warnings::add));
        memory.changed(50 << 20);
        assertThat(warnings).isEmpty();

        memory.changed(48 << 20);

        assertThat(warnings).singleElement().asString().contains("clients are throttled");
    }
}
