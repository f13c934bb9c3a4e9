package kvstore.course.quiz;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import kvstore.cluster.peers.DiskFullState;
import kvstore.io.DiskSpace;
import kvstore.lab.Promise;
import kvstore.production.limits.DiskWatch;

/** Asks whether a node accepts puts after its free space has fluctuated around the limit. */
final class DiskThresholdQuestion implements QuestionKind {
    private static final long DISK_MEGABYTES = 10_000;
    private static final String ALL = "puts and deletes";
    private static final String DELETES = "only deletes";

    @Override
    public String title() {
        return "free disk space near the limit";
    }

    @Override
    public Question draw(SplittableRandom random) {
        List<Integer> free = List.of(
                650 + random.nextInt(200),
                RandomChoices.one(List.of(410, 510), random) + random.nextInt(80),
                RandomChoices.one(List.of(510, 510, 610), random) + random.nextInt(80));
        return Question.choice(
                List.of(
                        "A cluster of one node has a disk of 10,000 MiB, and the default limit of 5% free space.",
                        "The node measures its free space three times: "
                                + free.stream()
                                        .map(megabytes -> megabytes + " MiB")
                                        .collect(Collectors.joining(", then "))
                                + "."),
                "Which writes does the node accept now?",
                List.of(
                        new CandidateAnswer(
                                ALL,
                                "Puts are accepted until free space falls below 5%. Once they have been rejected, they resume only at 6%."),
                        new CandidateAnswer(
                                DELETES,
                                "Puts are rejected only after free space has fallen below 5%, and then until it reaches 6%. This hysteresis prevents flapping."),
                        new CandidateAnswer(
                                "none", "Deletes are always accepted, because they are needed to free space.")),
                random,
                () -> run(free),
                AnswerExplanation.of(Promise.P7, Chapters.MONITORING));
    }

    private static Observation run(List<Integer> free) throws IOException {
        DiskFullState room = new DiskFullState();
        List<String> lines = new ArrayList<>();
        for (long megabytes : free) {
            new DiskWatch(() -> Optional.of(new DiskSpace(megabytes << 20, DISK_MEGABYTES << 20)), room).look(Map.of());
            lines.add(megabytes + " MiB free: " + (room.isFull() ? DELETES : ALL));
        }
        return new Observation(room.isFull() ? DELETES : ALL, lines);
    }
}
