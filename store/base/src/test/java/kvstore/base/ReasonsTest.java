package kvstore.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.ConnectException;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class ReasonsTest {
    @Test
    void wrappedFailureOmitsItsClassName() {
        Throwable wrapped = new IOException(new RuntimeException(new ConnectException("Connection refused")));

        assertThat(Reasons.of(wrapped)).isEqualTo("Connection refused");
    }

    @Test
    void failureWithoutAMessageIsDescribedByItsType() {
        assertThat(Reasons.of(new ClosedChannelException())).isEqualTo("closed channel");
        assertThat(Reasons.of(new IOException("n2 is away", new TimeoutException())))
                .isEqualTo("n2 is away");
        assertThat(Reasons.of(new IOException(new TimeoutException()))).isEqualTo("timeout");
    }

    @Test
    void filesAndHostsKeepTheirNames() {
        String text = "no file /data/my.store.Errors at db.example.com: Error 5";

        assertThat(Reasons.withoutClassNames(text)).isEqualTo(text);
    }
}
