package kvstore.course.learn;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Completes the compiler's errors for a working copy: the path of the student's file, and a missing import. */
final class CompileErrors {
    private static final Pattern PLACE = Pattern.compile("(.+?\\.java):\\d+: ");
    private static final Pattern UNKNOWN_NAME = Pattern.compile(
            "cannot find symbol\\s+symbol: +\\w+ (\\w+)(?!.*\\R\\s*location: variable)|package ([A-Z]\\w*) does not exist");

    /** Searched for a class that our version of the file does not import. */
    private static final List<String> PACKAGES = List.of(
            "java.util",
            "java.util.concurrent",
            "java.util.concurrent.atomic",
            "java.util.concurrent.locks",
            "java.util.function",
            "java.util.stream",
            "java.util.zip",
            "java.io",
            "java.net",
            "java.nio",
            "java.nio.charset",
            "java.nio.file",
            "java.time",
            "kvstore",
            "kvstore.base",
            "kvstore.clock",
            "kvstore.files",
            "kvstore.internal",
            "kvstore.io",
            "kvstore.io.internal",
            "kvstore.simple");

    private CompileErrors() {}

    /** @param errors with paths that are relative to the copy. In the repository's root, those name our solutions. */
    static List<String> of(WorkingCopy copy, List<String> errors) throws IOException {
        List<String> completed = new ArrayList<>();
        for (String error : errors) {
            Matcher place = PLACE.matcher(error);
            if (place.lookingAt()) {
                String file = place.group(1);
                Path ours = copy.origins().path(file.replace(File.separatorChar, '/'));
                completed.add(Path.of(copy.shown(file)).normalize()
                        + error.substring(file.length())
                        + missingImport(error, Files.exists(ours) ? Files.readString(ours) : "")
                                .map(line -> "\n  add:      " + line)
                                .orElse(""));
            } else {
                completed.add(error);
            }
        }
        return completed;
    }

    private static Optional<String> missingImport(String error, String reference) {
        Matcher unknown = UNKNOWN_NAME.matcher(error);
        if (!unknown.find()) {
            return Optional.empty();
        }
        String name = unknown.group(1) == null ? unknown.group(2) : unknown.group(1);
        return Imports.declarationOf(name, reference)
                .or(() -> PACKAGES.stream()
                        .map(prefix -> prefix + "." + name)
                        .filter(type -> ClassLoader.getSystemResource(type.replace('.', '/') + ".class") != null)
                        .findFirst()
                        .map(type -> "import " + type + ";"));
    }
}
