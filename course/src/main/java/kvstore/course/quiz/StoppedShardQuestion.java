package kvstore.course.quiz;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import kvstore.lab.Promise;

/** Asks whether a command succeeds while one of the router's servers is down. */
final class StoppedShardQuestion implements QuestionKind {
    @Override
    public String title() {
        return "a router with a server that is down";
    }

    @Override
    public Question draw(SplittableRandom random) {
        String key = RandomChoices.keys(random, 1).get(0);
        String value = RandomChoices.values(random, 1).get(0);
        int stopped = RandomChoices.one(SimpleServers.SHARDS, random);
        boolean scans = random.nextBoolean();
        String command = scans ? "RANGE " + key + " 1" : "GET " + key;
        String why = scans
                ? "A scan needs every server, because any of them may have the next key."
                : "A GET needs the key's owner, and no other server.";
        return Question.choice(
                List.of(
                        "Your router has the servers " + SimpleServers.SHARDS + ". The only entry, " + key + "=" + value
                                + ", is on " + SimpleServers.ownerOf(key) + ".",
                        "Server " + stopped + " is down. A client sends " + command + " to the router."),
                "What does the client get?",
                List.of(
                        new CandidateAnswer(scans ? key + " " + value : value, why),
                        new CandidateAnswer(Replies.ERROR, why),
                        new CandidateAnswer(
                                EngineFixture.NOTHING, "A router never reports an unreachable key as absent.")),
                random,
                () -> run("SET " + key + " " + value, stopped, command),
                AnswerExplanation.of(Promise.P13, Chapters.ONE_STORE));
    }

    private static Observation run(String write, int stopped, String command) throws IOException {
        SimpleServers servers = SimpleServers.sharded();
        servers.run(SimpleServers.ROUTER, write);
        servers.stop(stopped);
        return servers.observe(SimpleServers.ROUTER, command);
    }
}
