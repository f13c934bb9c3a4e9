package kvstore.course.quiz;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import kvstore.cli.terminal.Suggestion;

/** The questions of a week. */
public final class Quiz {
    private static final Map<String, List<QuestionKind>> WEEKS = Map.ofEntries(
            quiz(
                    "week1",
                    new TornTailQuestion(),
                    new DamagedRecordQuestion(),
                    new TornBatchQuestion(),
                    new PowerCutQuestion(),
                    new FreshLogQuestion(),
                    new FailedFsyncQuestion(),
                    new KeyOrderQuestion()),
            quiz(
                    "week2",
                    new NewestVersionQuestion(),
                    new TombstoneScanQuestion(),
                    new TableEntriesQuestion(),
                    new LogAfterFlushQuestion(),
                    new DeletedSpaceQuestion(),
                    new MissingTableQuestion()),
            quiz(
                    "week3",
                    new FilterQuestion(),
                    new CompressionQuestion(),
                    new ManifestMismatchQuestion(),
                    new NextCompactionQuestion(),
                    new TombstoneDropQuestion()),
            quiz(
                    "week4",
                    new SplitCommandsQuestion(),
                    new BulkLengthQuestion(),
                    new PipelineQuestion(),
                    new HalfCommandQuestion(),
                    new RepeatedCommandQuestion()),
            quiz(
                    "week5",
                    new RingShareQuestion(),
                    new StoppedShardQuestion(),
                    new StaleCopyQuestion(),
                    new InterruptedJoinQuestion(),
                    new RepeatedJoinQuestion()),
            quiz(
                    "week6",
                    new ReplicateQuestion(),
                    new UnshippedWritesQuestion(),
                    new WriteInDoubtQuestion(),
                    new ReplacedPrimaryQuestion(),
                    new NewEpochQuestion()),
            quiz(
                    "week7",
                    new VoteQuestion(),
                    new ElectableQuestion(),
                    new PartitionedLeaderQuestion(),
                    new ConflictQuestion(),
                    new CountedEntriesQuestion(),
                    new ProvedCommitQuestion()),
            quiz(
                    "week8",
                    new ReadRoundQuestion(),
                    new FirstReadQuestion(),
                    new InstallSnapshotQuestion(),
                    new RepeatedPutQuestion(),
                    new JointEntryQuestion(),
                    new LastMembersQuestion()),
            quiz(
                    "week9",
                    new RetriedWriteQuestion(),
                    new DelayedWriteQuestion(),
                    new GroupOutageQuestion(),
                    new RestartedRouterQuestion(),
                    new ResumedJoinQuestion()),
            quiz(
                    "week10",
                    new LoginQuestion(),
                    new ErrorCountQuestion(),
                    new PercentileQuestion(),
                    new RestoreQuestion(),
                    new DrainQuestion()),
            quiz(
                    "week11",
                    new LostUpdateQuestion(),
                    new TransactionReadQuestion(),
                    new ReadSetQuestion(),
                    new SkewQuestion(),
                    new PhantomQuestion(),
                    new DependencyCycleQuestion()));

    private final String week;
    private final List<QuestionKind> kinds;

    private Quiz(String week, List<QuestionKind> kinds) {
        this.week = week;
        this.kinds = kinds;
    }

    private static Map.Entry<String, List<QuestionKind>> quiz(String week, QuestionKind... kinds) {
        return Map.entry(week, List.of(kinds));
    }

    /** Returns a week's quiz, or throws an {@link IllegalArgumentException} that lists the valid weeks. */
    public static Quiz of(String week) {
        List<QuestionKind> kinds = WEEKS.get(week);
        if (kinds == null) {
            throw new IllegalArgumentException("there is no quiz '" + week + "', only " + String.join(", ", weeks())
                    + Suggestion.phrase(week, weeks()));
        }
        return new Quiz(week, kinds);
    }

    /** The weeks that have a quiz, in course order. */
    public static List<String> weeks() {
        return WEEKS.keySet().stream()
                .sorted(Comparator.comparingInt(week -> Integer.parseInt(week.substring("week".length()))))
                .toList();
    }

    public String week() {
        return week;
    }

    /** The number of questions. They are numbered from 1. */
    public int size() {
        return kinds.size();
    }

    /** Returns the topic of a question. */
    public String title(int number) {
        return kinds.get(number - 1).title();
    }

    /** Generates a question from its number and the seed alone, regardless of which other questions are generated. */
    Question question(int number, long seed) throws IOException {
        SplittableRandom ofQuiz = new SplittableRandom(seed);
        long ofQuestion = 0;
        for (int i = 0; i < number; i++) {
            ofQuestion = ofQuiz.nextLong();
        }
        return kinds.get(number - 1).draw(new SplittableRandom(ofQuestion));
    }
}
