package kvstore.course.quiz;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import kvstore.compaction.Compaction;
import kvstore.compaction.LeveledPicker;
import kvstore.compaction.Levels;
import kvstore.compaction.Settings;
import kvstore.compaction.TableInfo;
import kvstore.lab.Promise;

/** Asks which compaction the leveled picker chooses next. */
final class NextCompactionQuestion implements QuestionKind {
    private static final long MEMTABLE_BYTES = 1L << 20;
    private static final int LAST = 6;

    /** With these settings, the levels between level 0 and the last are empty, as in any small store. */
    private static final Settings SETTINGS = Settings.forMemtable(MEMTABLE_BYTES);

    private static final String IDLE = "no compaction is due";

    @Override
    public String title() {
        return "which tables are merged next";
    }

    @Override
    public Question draw(SplittableRandom random) {
        List<TableInfo> tables = new ArrayList<>();
        tables.add(LevelPicture.table(1, LAST, 'a', 'f', MEMTABLE_BYTES));
        tables.add(LevelPicture.table(2, LAST, 'h', 'm', MEMTABLE_BYTES));
        tables.add(LevelPicture.table(3, LAST, 'o', 's', MEMTABLE_BYTES));
        int onZero = RandomChoices.one(List.of(3, 4, 4, 5), random);
        for (int i = 0; i < onZero; i++) {
            boolean pastTheEnd = random.nextInt(3) == 0;
            char from = (char) (pastTheEnd ? 't' + random.nextInt(3) : 'a' + random.nextInt(16));
            char to = (char) (from + 1 + random.nextInt(3));
            tables.add(LevelPicture.table(4L + i, 0, from, to, MEMTABLE_BYTES));
        }
        Levels levels = Levels.of(tables);
        List<String> state = new ArrayList<>();
        state.add("Leveled compaction, with memtables of 1 MiB. Level 0 is compacted when it has at least "
                + SETTINGS.levelZeroTables()
                + " tables. A larger number means a newer table. On level 0, the newest table comes first:");
        state.addAll(LevelPicture.of(levels));
        return Question.choice(
                state,
                "Which compaction runs next?",
                theories(levels),
                random,
                () -> picked(levels),
                AnswerExplanation.of(Promise.P13, Chapters.COMPACTION));
    }

    private static List<CandidateAnswer> theories(Levels levels) {
        List<TableInfo> zero = levels.level(0);
        TableInfo oldest = zero.getLast();
        List<TableInfo> apart = apart(levels);
        return List.of(
                new CandidateAnswer(
                        apart.isEmpty() ? merged(withBelow(levels, zero)) : moved(apart),
                        "Level 0 is compacted when it has enough tables. Its oldest tables move down unchanged, if"
                                + " they overlap neither each other nor a table on the level below. Then no data is"
                                + " read or written. If even the oldest table overlaps one, all tables of level 0 are"
                                + " merged at once with the tables that they overlap. So the level below is written"
                                + " once, and not four times."),
                new CandidateAnswer(
                        IDLE,
                        "With fewer tables, a merge would write much and make reads only a little faster. So level 0"
                                + " is not compacted until its number of tables is "
                                + SETTINGS.levelZeroTables() + "."),
                new CandidateAnswer(
                        merged(withBelow(levels, zero)),
                        "A table that overlaps no table below can change its level without being written again."),
                new CandidateAnswer(
                        merged(withBelow(levels, List.of(oldest))),
                        "If the tables were merged one at a time, the level below would be written again for each."
                                + " (The newest table must never move down alone: it would then be below older tables"
                                + " with the same keys.)"),
                new CandidateAnswer(
                        merged(levels.tables()),
                        "A table on the level below is not merged if it overlaps none of the"
                                + " tables that move down."));
    }

    /** Returns the oldest level-0 tables that qualify for a trivial move. */
    private static List<TableInfo> apart(Levels levels) {
        List<TableInfo> zero = levels.level(0);
        List<TableInfo> apart = new ArrayList<>();
        for (int i = zero.size() - 1; i >= 0; i--) {
            TableInfo table = zero.get(i);
            boolean overlaps = Stream.concat(levels.level(LAST).stream(), apart.stream())
                    .anyMatch(other -> other.overlaps(table.smallestKey(), table.largestKey()));
            if (overlaps) {
                return apart;
            }
            apart.add(table);
        }
        return apart;
    }

    private static List<TableInfo> withBelow(Levels levels, List<TableInfo> tables) {
        byte[] from = tables.stream()
                .map(TableInfo::smallestKey)
                .min(Arrays::compareUnsigned)
                .orElseThrow();
        byte[] to = tables.stream()
                .map(TableInfo::largestKey)
                .max(Arrays::compareUnsigned)
                .orElseThrow();
        return Stream.concat(tables.stream(), levels.overlapping(LAST, from, to).stream())
                .toList();
    }

    private static String moved(List<TableInfo> tables) {
        return LevelPicture.numbers(tables) + " moved to level " + LAST + ", unchanged";
    }

    private static String merged(List<TableInfo> tables) {
        return LevelPicture.numbers(tables) + " merged into level " + LAST;
    }

    private static Observation picked(Levels levels) {
        Optional<Compaction> next = new LeveledPicker(SETTINGS).pick(levels);
        if (next.isEmpty()) {
            return new Observation(IDLE, List.of("the compaction picker chooses nothing"));
        }
        Compaction compaction = next.get();
        return new Observation(
                compaction.isTrivialMove() ? moved(compaction.inputs()) : merged(compaction.inputs()),
                List.of("the reason of the compaction picker: " + compaction.reason() + "; inputs "
                        + LevelPicture.numbers(compaction.inputs()) + ", output level " + compaction.outputLevel()));
    }
}
