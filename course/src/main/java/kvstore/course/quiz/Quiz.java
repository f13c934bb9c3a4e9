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
                    new SnapshotQuestion(),
                    new TableEntriesQuestion(),
                    new LogAfterFlushQuestion(),
                    new TablesSearchedQuestion(),
                    new RangeQuestion()),
            quiz(
                    "week3",
                    new NextCompactionQuestion(),
                    new TombstoneDropQuestion(),
                    new FilterQuestion(),
                    new CacheQuestion(),
                    new CompressionQuestion(),
                    new AmplificationQuestion(),
                    new ManifestMismatchQuestion()),
            quiz(
                    "week4",
                    new SplitCommandsQuestion(),
                    new BulkLengthQuestion(),
                    new PipelineQuestion(),
                    new HalfCommandQuestion(),
                    new RepeatedCommandQuestion(),
                    new DeeperQuestion(new DeclaredLengthQuestion())),
            quiz(
                    "week5",
                    new RingShareQuestion(),
                    new StoppedShardQuestion(),
                    new StaleCopyQuestion(),
                    new InterruptedJoinQuestion(),
                    new DeeperQuestion(new MovedKeysQuestion()),
                    new DeeperQuestion(new NeedlessMovesQuestion()),
                    new DeeperQuestion(new NewOwnerQuestion()),
                    new DeeperQuestion(new MultiKeyBatchQuestion()),
                    new DeeperQuestion(new MergedScanQuestion()),
                    new DeeperQuestion(new ServerListMismatchQuestion())),
            quiz(
                    "week6",
                    new ReplicateQuestion(),
                    new UnshippedWritesQuestion(),
                    new WriteInDoubtQuestion(),
                    new ReplacedPrimaryQuestion(),
                    new DeeperQuestion(new CopyWhileWritingQuestion()),
                    new DeeperQuestion(new NextChangeQuestion()),
                    new DeeperQuestion(new LostLeaderDataQuestion()),
                    new DeeperQuestion(new ConfirmedWritesQuestion()),
                    new DeeperQuestion(new PartitionedReadQuestion()),
                    new DeeperQuestion(new OldLeaderQuestion())),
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
                    new ReplayIndexQuestion(),
                    new LogClockQuestion(),
                    new BatchedConditionsQuestion(),
                    new SessionRetryQuestion(),
                    new HashTagQuestion(),
                    new ZoneFailureQuestion()),
            quiz(
                    "week10",
                    new ScanRightsQuestion(),
                    new ConditionRightsQuestion(),
                    new DiskThresholdQuestion(),
                    new PrunedTablesQuestion(),
                    new UnexpectedBackupFileQuestion(),
                    new NewerLogEntryQuestion()),
            quiz(
                    "week11",
                    new LostUpdateQuestion(),
                    new TransactionReadQuestion(),
                    new ReadSetQuestion(),
                    new SkewQuestion(),
                    new PartialScanQuestion(),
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

    /** Returns whether a question is about the tuned code. Such questions are the last of their week. */
    boolean isDeeper(int number) {
        return kinds.get(number - 1) instanceof DeeperQuestion;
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
