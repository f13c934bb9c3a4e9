package kvstore.cluster.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.ConnectException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(600)
class VoteRequestGuardTest {
    /** The pending vote response. As with a socket read, waiting for it cannot be interrupted. */
    private final CompletableFuture<String> vote = new CompletableFuture<>();

    @Test
    void aCandidateWaitsForAVoteThatTakesItsTime() throws IOException {
        String answer = VoteRequestGuard.askWhile(
                () -> {
                    vote.complete("granted");
                    return true;
                },
                vote::join);

        assertThat(answer).isEqualTo("granted");
    }

    @Test
    void formerCandidateDoesNotAwaitAnUnreachablePeer() {
        AtomicBoolean isCandidate = new AtomicBoolean(true);

        assertThatThrownBy(() -> VoteRequestGuard.askWhile(isCandidate::get, () -> {
                    isCandidate.set(false);
                    return vote.join();
                }))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("is no longer a candidate");
        vote.complete("too late");
    }

    @Test
    void aCandidateLearnsWhyAMemberCannotBeAsked() {
        ConnectException refused = new ConnectException("Connection refused");

        assertThatThrownBy(() -> VoteRequestGuard.askWhile(() -> true, () -> {
                    throw refused;
                }))
                .isSameAs(refused);
    }
}
