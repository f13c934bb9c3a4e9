package kvstore.course.quiz;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import kvstore.Durability;
import kvstore.KeyValueStore;
import kvstore.WriteBatch;
import kvstore.lab.Promise;
import kvstore.raft.Command;
import kvstore.raft.Entry;
import kvstore.raft.Request;
import kvstore.raft.store.StateMachine;

/** Asks whether a node restored from a snapshot deduplicates a retried put. */
final class RepeatedPutQuestion implements QuestionKind {
    private static final String KEY = "fruit";

    @Override
    public String title() {
        return "a put that is repeated after a snapshot";
    }

    @Override
    public Question draw(SplittableRandom random) {
        List<String> values = RandomChoices.values(random, 2);
        boolean repeated = random.nextBoolean();
        return Question.choice(
                List.of(
                        "Client A puts " + KEY + "=" + values.get(0)
                                + " as its request 1, and gets no answer. Client B puts " + KEY + "=" + values.get(1)
                                + ". Both are committed.",
                        "A new node gets a snapshot of this state. Then client A puts " + KEY + "=" + values.get(0)
                                + " again, as its request " + (repeated ? "1." : "2.")),
                "Which value does the new node have?",
                List.of(
                        new CandidateAnswer(
                                values.get(0),
                                "Request 2 is a new put. Only a request with a number that is known is a repeated one, and"
                                        + " changes nothing."),
                        new CandidateAnswer(
                                values.get(1),
                                "Request 1 was done already, before the put of client B. A snapshot contains the number of"
                                        + " the last request of each client, so every node recognises it. A request with a"
                                        + " new number would be done.")),
                random,
                () -> run(values, repeated),
                AnswerExplanation.of(Promise.P20, Chapters.RAFT_SNAPSHOTS));
    }

    private static Observation run(List<String> values, boolean repeated) throws IOException {
        try (KeyValueStore old =
                        EngineFixture.of(EngineFixture.WEEK1, Durability.NONE).open();
                KeyValueStore store =
                        EngineFixture.of(EngineFixture.WEEK1, Durability.NONE).open()) {
            StateMachine first = new StateMachine(old, rule -> {});
            first.apply(put(1, "A", 1, values.get(0)));
            first.apply(put(2, "B", 1, values.get(1)));
            StateMachine second = new StateMachine(store, rule -> {});
            second.restore(first.snapshot());
            second.apply(put(3, "A", repeated ? 1 : 2, values.get(0)));
            String value = EngineFixture.get(store, KEY);
            return new Observation(value, List.of("the new node has " + KEY + "=" + value));
        }
    }

    private static Entry put(long index, String client, long number, String value) {
        byte[] change = StateMachine.change(new WriteBatch().put(EngineFixture.bytes(KEY), EngineFixture.bytes(value)));
        return new Entry(index, 1, new Command(new Request(client, number), change), null);
    }
}
