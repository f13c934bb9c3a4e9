package kvstore.programs;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import kvstore.repeat.Project;

/** The jars of the libraries {@code api}, {@code embedded} and {@code client}, as Maven installs them. Package them first. */
public final class Libraries {
    private Libraries() {}

    /** Returns a library's jar. Its published POM is beside it. */
    public static Path jar(String library) {
        Path target = Project.root()
                .resolve(library.equals("api") ? "store/api" : library)
                .resolve("target");
        String version = read(target.resolve(".flattened-pom.xml")).split("</?version>", 3)[1];
        return target.resolve("kvstore-" + library + "-" + version + ".jar");
    }

    /** Returns the class path or module path of an application that depends on the libraries. */
    public static String path(String... libraries) {
        Set<String> jars = new LinkedHashSet<>();
        for (String library : libraries) {
            Path jar = jar(library);
            jars.add(jar.toString());
            jars.addAll(List.of(read(jar.resolveSibling("libraries.classpath")).split(File.pathSeparator, -1)));
        }
        return String.join(File.pathSeparator, jars);
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException("run 'mvn package -pl client -am' first", e);
        }
    }
}
