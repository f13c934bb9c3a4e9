package kvstore.course.learn;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Decides whose code runs in a week, for every command.
 *
 * <ul>
 *   <li>A week that others build on has the student's guided code if that has no stub, and otherwise ours. An own design
 *       takes its place once it has passed.
 *   <li>The week that a command names has the student's code as it is, and an own design once that has no stub.
 * </ul>
 *
 * @param guided the copy with the guided code; empty for the reference code
 * @param isNamed whether the command names this week
 * @param reason why the student's copy is not used, or the empty string
 * @param note what else the student must know, or the empty string
 */
record WhoseCode(
        Week week,
        Optional<WorkingCopy> guided,
        Optional<OwnDesign> design,
        boolean isNamed,
        String reason,
        String note) {
    /** Decides for a week without a copy. */
    static WhoseCode ours(Week week) {
        return new WhoseCode(week, Optional.empty(), Optional.empty(), false, "", "");
    }

    /** Decides for a week that later weeks and the export build on. */
    static WhoseCode finished(Exercises exercises, WorkingCopy copy) throws IOException {
        Optional<OwnDesign> design = OwnDesign.writtenIn(exercises, copy);
        if (design.isPresent() && !design.get().hasPassed()) {
            design = Optional.empty();
        }
        List<String> unwritten = copy.state(exercises).unwritten(Track.MAIN);
        return unwritten.isEmpty()
                ? new WhoseCode(exercises.week(), Optional.of(copy), design, false, "", "")
                : new WhoseCode(
                        exercises.week(),
                        Optional.empty(),
                        design,
                        false,
                        unwritten.getFirst() + " is not written yet",
                        "");
    }

    /** Decides for the week that a command names. */
    static WhoseCode named(Exercises exercises, WorkingCopy copy) throws IOException {
        return new WhoseCode(exercises.week(), Optional.of(copy), OwnDesign.writtenIn(exercises, copy), true, "", "");
    }

    /**
     * Decides for all weeks that a copy builds on, in their order.
     *
     * @param updates receives notes if their copies had to be updated
     */
    static List<WhoseCode> beneath(Exercises exercises, WorkingCopy copy, Track track, Consumer<String> updates)
            throws IOException {
        List<WhoseCode> weeks = new ArrayList<>();
        for (Week week : exercises.week().prerequisites(track)) {
            WhoseCode code = beside(copy, week, updates);
            if (week == Week.WEEK8) { // without a finished week 8, the copy of week 7 has our code for it
                weeks.add(
                        code.guided.isPresent()
                                ? beforeWeek8(Exercises.of(week, copy.root()), code.guided.get(), updates)
                                : beside(copy, Week.WEEK7, updates));
            }
            // An engine is built from the guided classes, or from a design with its foundations. So are week 12's
            // versions.
            boolean usesDesigns = !exercises.week().hasEngine() && exercises.week() != Week.WEEK12;
            weeks.add(usesDesigns ? code : code.withoutDesign());
        }
        if (exercises.week() == Week.WEEK8) {
            weeks.add(beforeWeek8(exercises, copy, updates));
        }
        return weeks;
    }

    /** Like {@link #beneath}, for a check. Week 8's exercises extend the guided node, so no design can replace that. */
    static List<WhoseCode> beneathTests(Exercises exercises, WorkingCopy copy, Track track, Consumer<String> updates)
            throws IOException {
        return beneath(exercises, copy, track, updates).stream()
                .map(code -> code.week.module().equals(exercises.week().module()) ? code.withoutDesign() : code)
                .toList();
    }

    private static WhoseCode beside(WorkingCopy later, Week week, Consumer<String> updates) throws IOException {
        Path directory = later.sibling(week);
        if (!WorkingCopy.exists(directory, week)) {
            return ours(week);
        }
        Exercises exercises = Exercises.of(week, later.root());
        return finished(
                exercises,
                later.files().isPreview()
                        ? CopyUpdate.preview(exercises, directory)
                        : CopyUpdate.open(exercises, directory, updates));
    }

    /** Decides for week 7 beneath a copy of week 8. They share their files, so merging needs week 8's markers. */
    static WhoseCode beforeWeek8(Exercises week8, WorkingCopy copy, Consumer<String> updates) throws IOException {
        WhoseCode week7 = beside(copy, Week.WEEK7, updates);
        if (copy.isSignaturesOnly()) {
            week7 = week7.rejected("it cannot be merged into a copy made with --signatures");
        } else if (week7.guided.isPresent()) {
            WorkingCopy own = week7.guided.get();
            List<String> unmarked = own.state(week8).withoutMarkers();
            if (!unmarked.isEmpty()) {
                week7 = week7.rejected("a marker of week8 is missing in " + own.shown(unmarked.getFirst()));
            }
        }
        return week7.guided.isEmpty() && !Inheritance.namesIn(copy).isEmpty()
                ? week7.withNote("week8 keeps the parts of your week7 that were last merged into it.")
                : week7;
    }

    private WhoseCode rejected(String why) {
        return new WhoseCode(week, Optional.empty(), design, isNamed, why, note);
    }

    /** For a command that needs the guided code. */
    WhoseCode withoutDesign() {
        return new WhoseCode(week, guided, Optional.empty(), isNamed, reason, note);
    }

    WhoseCode asNamed() {
        return new WhoseCode(week, guided, design, true, reason, note);
    }

    WhoseCode withNote(String text) {
        return new WhoseCode(week, guided, design, isNamed, reason, text);
    }

    /** Returns whether this week has the student's code, in either form. */
    boolean isStudents() {
        return guided.isPresent() || design.isPresent();
    }

    /**
     * Returns whether our code replaces the unwritten exercises of a named week's processes. In weeks 10 and 12, every
     * command passes through all exercises, and beside an own design the student may have skipped them.
     */
    boolean replacesStubs() {
        return design.isPresent() || week == Week.WEEK10 || week == Week.WEEK12;
    }

    /** Describes some decisions in at most three lines: the student's weeks, ours, and the notes. */
    static List<String> lines(Collection<WhoseCode> weeks) {
        Set<String> yours = new LinkedHashSet<>();
        Set<String> ours = new LinkedHashSet<>();
        Set<String> notes = new LinkedHashSet<>();
        for (WhoseCode code :
                weeks.stream().sorted(Comparator.comparing(WhoseCode::week)).toList()) {
            OwnDesign design = code.design.orElse(null);
            if (design != null && (code.isNamed || design.suitsServers())) {
                yours.add(design.task().name() + " for " + code.week);
            } else if (code.guided.isPresent()) {
                yours.add(code.week.toString());
            } else {
                ours.add(code.week + (code.reason.isEmpty() ? "" : " (" + code.reason + ")"));
            }
            if (design != null && !code.isNamed && !design.suitsServers()) {
                notes.add(design.task().name() + " does not compact, so it opens only its existing stores.");
            }
            if (!code.note.isEmpty()) {
                notes.add(code.note);
            }
        }
        List<String> lines = new ArrayList<>();
        addLine(lines, "Your code: ", ", ", yours);
        addLine(lines, "Our code: ", ", ", ours);
        addLine(lines, "", " ", notes);
        return lines;
    }

    private static void addLine(List<String> lines, String label, String separator, Set<String> items) {
        if (!items.isEmpty()) {
            lines.add(label + String.join(separator, items));
        }
    }
}
