package kvstore.course.learn;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The choice between the student's code and the reference code for an earlier week.
 *
 * @param own the student's copy; empty if the reference code is used
 * @param choice whose code is used, with the reason if the student has a copy that is not used
 * @param detail continues {@code choice}
 */
record EarlierWeek(Week week, Optional<WorkingCopy> own, String choice, String detail) {
    private static final String REFERENCE = "our code";

    /** Describes the choice in full. */
    String note() {
        return week + ": " + choice + detail;
    }

    /** Describes the choices for several weeks in one line. */
    static String summary(List<EarlierWeek> weeks) {
        Map<String, String> byChoice = new LinkedHashMap<>();
        weeks.forEach(each -> byChoice.merge(each.choice, each.week.toString(), (first, next) -> first + ", " + next));
        return byChoice.entrySet().stream()
                .map(entry -> entry.getValue() + ": " + entry.getKey())
                .collect(Collectors.joining("; "));
    }

    /**
     * Selects the copy next to {@code later}, if it exists and has no stub left on its main path.
     *
     * @param updates receives notes if that copy had to be updated
     */
    static EarlierWeek of(Week week, WorkingCopy later, Consumer<String> updates) throws IOException {
        Path directory = later.sibling(week);
        if (!WorkingCopy.exists(directory, week)) {
            return new EarlierWeek(week, Optional.empty(), REFERENCE, ", because there is no copy in " + directory);
        }
        Exercises exercises = Exercises.of(week, later.root());
        WorkingCopy own = later.files().isPreview()
                ? CopyUpdate.preview(exercises, directory)
                : CopyUpdate.open(exercises, directory, updates);
        List<String> unwritten = own.state(exercises).unwritten(Track.MAIN);
        return unwritten.isEmpty()
                ? new EarlierWeek(week, Optional.of(own), "your code", ", from " + own.named())
                : reference(week, "your " + unwritten.get(0) + " is not written yet");
    }

    /** Selects week 7 for a copy of week 8. They share their files, so merging needs week 8's markers. */
    static EarlierWeek beforeWeek8(Exercises week8, WorkingCopy copy, Consumer<String> updates) throws IOException {
        EarlierWeek week7 = mergeable(week8, copy, updates);
        return week7.own.isEmpty() && !Inheritance.namesIn(copy).isEmpty()
                ? new EarlierWeek(
                        week7.week,
                        Optional.empty(),
                        week7.choice.replace(REFERENCE, "your code as last merged"),
                        week7.detail)
                : week7;
    }

    private static EarlierWeek mergeable(Exercises week8, WorkingCopy copy, Consumer<String> updates)
            throws IOException {
        if (copy.isSignaturesOnly()) {
            return reference(Week.WEEK7, "it cannot be merged into a copy made with --signatures");
        }
        EarlierWeek week7 = of(Week.WEEK7, copy, updates);
        if (week7.own.isPresent()) {
            List<String> unmarked = week7.own.get().state(week8).withoutMarkers();
            if (!unmarked.isEmpty()) {
                return reference(
                        Week.WEEK7,
                        "a marker of week8 is missing in " + week7.own.get().shown(unmarked.get(0)));
            }
        }
        return week7;
    }

    private static EarlierWeek reference(Week week, String reason) {
        return new EarlierWeek(week, Optional.empty(), REFERENCE + ", because " + reason, "");
    }
}
