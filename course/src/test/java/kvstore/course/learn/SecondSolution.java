package kvstore.course.learn;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A solution of an own design that shares no code with the guided one. The design's wrong solutions change its files. */
record SecondSolution(List<Solution> files) {
    static final String DIRECTORY = "course/src/test/resources/kvstore/course/learn/own";

    /** The solution without a change. */
    static final WrongBody CORRECT = new WrongBody("the second solution", "", Map.of(), List.of());

    /** Reads the task's folder, and for an engine also the files that all engines share. */
    static SecondSolution of(Week week, Task task) throws IOException {
        Path shared = StarterHarness.root().resolve(DIRECTORY);
        Path own = shared.resolve(task.name());
        List<Solution> files = new ArrayList<>();
        for (Path folder : week.hasEngine() ? List.of(shared, own) : List.of(own)) {
            try (Stream<Path> listed = Files.list(folder)) {
                for (Path file : listed.filter(Files::isRegularFile).sorted().toList()) {
                    files.add(new Solution(String.valueOf(file.getFileName()), 1, Files.readAllLines(file)));
                }
            }
        }
        return new SecondSolution(files);
    }

    /** Compiles the solution with some changes, and returns its class directories. */
    List<Path> compiled(WrongBodyHarness harness, WrongBody changes) throws IOException {
        List<List<String>> changed = changes.of(files);
        Map<String, List<String>> texts = new LinkedHashMap<>();
        for (int i = 0; i < files.size(); i++) {
            texts.put(files.get(i).file(), changed.get(i));
        }
        return harness.withFiles(changes.what(), texts);
    }
}
