package kvstore.course.quiz;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import kvstore.lab.Promise;
import kvstore.simple.sharding.Ring;

/** Asks which share of the keys moves when a server joins the ring. */
final class RingShareQuestion implements QuestionKind {
    @Override
    public String title() {
        return "the keys that move to a new server";
    }

    @Override
    public Question draw(SplittableRandom random) {
        int servers = 3 + random.nextInt(3);
        return Question.choice(
                List.of("Your ring has " + servers + " servers and 10,000 keys. One more server joins."),
                "About how many keys get another owner?",
                List.of(
                        new CandidateAnswer(
                                share(1, servers),
                                "The new points take their share of the ring, and every other key keeps its next point."),
                        new CandidateAnswer(
                                share(servers, servers), "That happens with the hash modulo the number of servers."),
                        new CandidateAnswer(share(0, servers), "Then the new server would stay empty.")),
                random,
                () -> run(servers),
                AnswerExplanation.of(Promise.P13, Chapters.RING));
    }

    private static Observation run(int servers) {
        int keys = 10_000;
        Ring before = new Ring(IntStream.range(7541, 7541 + servers).boxed().toList());
        Ring after = before.with(7541 + servers);
        long moved = IntStream.range(0, keys)
                .mapToObj(number -> EngineFixture.bytes("user:" + number))
                .filter(key -> before.owner(key) != after.owner(key))
                .count();
        long parts = Math.round((double) moved * (servers + 1) / keys);
        return new Observation(share(parts, servers), List.of(moved + " keys have another owner"));
    }

    private static String share(long parts, int oldServers) {
        return parts == 0 ? "none" : parts + " in " + (oldServers + 1);
    }
}
