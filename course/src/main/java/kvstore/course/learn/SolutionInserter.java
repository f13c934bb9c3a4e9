package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kvstore.cli.terminal.AtomicFile;

/** Inserts a reference solution or a stub into a working copy, after backing up the affected files. */
final class SolutionInserter {
    private final Exercises exercises;
    private final WorkingCopy copy;

    SolutionInserter(Exercises exercises, WorkingCopy copy) {
        this.exercises = exercises;
        this.copy = copy;
    }

    /** Inserts the reference solution. Returns one message per changed file. */
    List<String> of(Task task) throws IOException {
        return replaced(task, false, true);
    }

    /** Like {@link #of}, but backs up and reports only the files in which the student has changed the task's stub. */
    List<String> filled(Task task) throws IOException {
        return replaced(task, false, false);
    }

    /** Replaces the task's code with a stub. Returns one message per changed file. */
    List<String> taken(Task task) throws IOException {
        return replaced(task, true, true);
    }

    /** Validates the markers in all files before writing any of them. */
    private List<String> replaced(Task task, boolean taken, boolean keepsStubs) throws IOException {
        List<String> files = exercises.files(task);
        List<String> texts = new ArrayList<>();
        for (String file : files) {
            texts.add(replaced(file, Files.readString(copy.file(file)), task, taken));
        }
        List<String> done = new ArrayList<>();
        for (int i = 0; i < files.size(); i++) {
            Path path = copy.file(files.get(i));
            if (keepsStubs || !hasBareStub(files.get(i), task)) {
                Path kept = Files.copy(path, free(path));
                done.add(copy.shown(files.get(i)) + (taken ? " has the stub again" : " has our solution")
                        + "; your version is in " + kept.getFileName());
            }
            AtomicFile.install(path, texts.get(i).getBytes(UTF_8));
        }
        Authorship.record(copy, task, taken ? Authorship.Event.STUB : Authorship.Event.PUT);
        return done;
    }

    private boolean hasBareStub(String file, Task task) throws IOException {
        String text = Files.readString(copy.file(file));
        return text.equals(replaced(file, text, task, true));
    }

    /** Returns the text of a file with the reference solution of a task. */
    String solved(String file, String text, Task task) throws IOException {
        return replaced(file, text, task, false);
    }

    private String replaced(String file, String text, Task task, boolean taken) throws IOException {
        List<Solution> ours = exercises.solution(task).stream()
                .filter(solution -> solution.file().equals(file))
                .toList();
        Path path = copy.file(file);
        List<String> lines = Exercises.lines(Layout.normalize(text));
        List<Region> theirs = Markers.of(exercises.week(), path.toString(), lines).stream()
                .filter(region -> region.task().equals(task.name()))
                .toList();
        if (theirs.size() != ours.size()) {
            throw new IOException(path + " has " + theirs.size() + " of the " + ours.size() + " markers '// exercise "
                    + exercises.week() + "/" + task.name()
                    + "', so nothing was changed; leave out --put to print the solution");
        }
        List<String> result = new ArrayList<>();
        int at = 0;
        for (int i = 0; i < ours.size(); i++) {
            result.addAll(lines.subList(at, theirs.get(i).begin()));
            result.addAll(
                    taken
                            ? exercises.stub(task, i, theirs.get(i).indentation())
                            : ours.get(i).lines());
            at = theirs.get(i).end();
        }
        result.addAll(lines.subList(at, lines.size()));
        String reference = Files.readString(exercises.origins().path(file));
        return Layout.of(text).apply(Imports.addMissing(String.join("\n", result), reference));
    }

    private static Path free(Path path) {
        Path kept = path.resolveSibling(path.getFileName() + ".mine");
        for (int number = 2; Files.exists(kept); number++) {
            kept = path.resolveSibling(path.getFileName() + ".mine" + number);
        }
        return kept;
    }
}
