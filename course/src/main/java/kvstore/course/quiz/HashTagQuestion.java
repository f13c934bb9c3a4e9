package kvstore.course.quiz;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.SplittableRandom;
import kvstore.lab.Promise;
import kvstore.net.Slots;

/** Asks which key shares a slot, and therefore a shard, with a given key. */
final class HashTagQuestion implements QuestionKind {
    @Override
    public String title() {
        return "keys that share a shard";
    }

    @Override
    public Question draw(SplittableRandom random) {
        String user = RandomChoices.keys(random, 1).get(0);
        String key = "cart:{" + user + "}:items";
        List<CandidateAnswer> candidates = List.of(
                new CandidateAnswer(
                        RandomChoices.one(List.of("orders:{" + user + "}", "{" + user + "}:{cart}", user), random),
                        "A key's slot is the hash of the text in its first pair of braces, or of the whole key if it has none."),
                new CandidateAnswer("cart:" + user + ":items", "Without braces, the whole key is hashed."),
                new CandidateAnswer("{cart}:{" + user + "}:total", "Only the first pair of braces counts."),
                new CandidateAnswer(
                        "cart:{" + user + "2}:items",
                        "Similar keys have unrelated hashes, so a common prefix does not keep keys together."));
        return Question.choice(
                List.of("In a sharded cluster, a batch within one shard needs no two-phase commit. A batch changes "
                        + key + " and one more key."),
                "Which key is in the same shard, however the slots are divided?",
                candidates,
                random,
                () -> run(key, candidates.stream().map(CandidateAnswer::answer).toList()),
                AnswerExplanation.of(Promise.P3, Chapters.SHARDS));
    }

    private static Observation run(String key, List<String> candidates) {
        return new Observation(
                candidates.stream()
                        .filter(other -> slot(other) == slot(key))
                        .findFirst()
                        .orElseThrow(),
                candidates.stream()
                        .sorted()
                        .map(other -> other + " is in slot " + slot(other)
                                + (slot(other) == slot(key) ? ", like " + key : ""))
                        .toList());
    }

    private static int slot(String key) {
        return Slots.of(ByteString.copyFromUtf8(key));
    }
}
