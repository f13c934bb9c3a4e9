package kvstore.cluster.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class RequestCoalescerTest {
    private final List<CompletableFuture<String>> answers = new ArrayList<>();
    private final RequestCoalescer<String> rounds = new RequestCoalescer<>(() -> {
        CompletableFuture<String> answer = new CompletableFuture<>();
        answers.add(answer);
        return answer;
    });

    @Test
    void callerDuringAnInFlightRequestWaitsForTheNext() {
        CompletableFuture<String> early = rounds.join();
        CompletableFuture<String> late = rounds.join();
        CompletableFuture<String> alsoLate = rounds.join();

        answers.get(0).complete("old");
        assertThat(early).isCompletedWithValue("old");
        assertThat(late).isNotDone();

        answers.get(1).complete("new");
        assertThat(late).isCompletedWithValue("new");
        assertThat(alsoLate).isCompletedWithValue("new");
    }
}
