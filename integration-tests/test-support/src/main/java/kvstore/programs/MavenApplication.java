package kvstore.programs;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import kvstore.repeat.Project;

/**
 * A one-class application that Maven has built against one of this project's libraries, using the POMs in {@code
 * integration-tests/clients/application}. The library takes part in that build as a module with its published POM, so
 * dependencies resolve as they do for users, and nothing is installed in the local repository.
 */
public record MavenApplication(String classPath) {
    private static final String PARENT =
            "<parent><groupId>app</groupId><artifactId>parent</artifactId><version>1</version></parent>";

    /**
     * Builds an application. Needs the system property {@code maven.home}.
     *
     * @param library a jar, with its flattened POM beside it
     * @param source the class {@code app.Main}
     * @param options Maven options that select the profiles of the application's POM
     */
    public static MavenApplication build(Path directory, Path library, String source, String... options)
            throws IOException {
        copy(Project.root().resolve("integration-tests/clients/application"), directory);
        Files.writeString(
                Files.createDirectories(directory.resolve("app/src/main/java/app"))
                        .resolve("Main.java"),
                source);
        addModule(Libraries.jar("api"), directory.resolve("api"));
        String pom = addModule(library, directory.resolve("library"));

        Path maven = Path.of(System.getProperty("maven.home"), "bin", File.separatorChar == '/' ? "mvn" : "mvn.cmd");
        ProcessBuilder build = new ProcessBuilder(
                maven.toString(),
                "--batch-mode",
                "--quiet",
                "package",
                "-Dmaven.repo.local=" + System.getProperty("localRepository"),
                "-Dlibrary.artifact=" + firstElement(pom, "artifactId"),
                "-Dlibrary.version=" + firstElement(pom, "version"));
        build.command().addAll(List.of(options));
        build.environment().merge("MAVEN_OPTS", " " + String.join(" ", ShortLivedJvm.OPTIONS), String::concat);
        ChildProcess result = ChildProcess.run(build.directory(directory.toFile()), ChildProcess.TIMEOUT);
        if (result.status() != 0) {
            throw new AssertionError(build.command() + " failed: " + result.output());
        }
        Path target = directory.resolve("app/target");
        return new MavenApplication(target.resolve("app-1.jar")
                + File.pathSeparator
                + Files.readString(target.resolve("libraries.classpath")));
    }

    /** Makes a module of a library's classes and its published POM, and returns that POM. */
    private static String addModule(Path library, Path module) throws IOException {
        try (FileSystem jar = FileSystems.newFileSystem(library)) {
            copy(jar.getPath("/"), module.resolve("target/classes"));
        }
        String pom = Files.readString(library.resolveSibling(".flattened-pom.xml"));
        Files.writeString(module.resolve("pom.xml"), pom.replace("</modelVersion>", "</modelVersion>" + PARENT));
        return pom;
    }

    private static String firstElement(String xml, String name) {
        return xml.split("</?" + name + ">", 3)[1];
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path target = to.resolve(from.relativize(file).toString());
                Files.createDirectories(target.getParent());
                Files.copy(file, target);
            }
        }
    }

    /** Runs the application, which must succeed, and returns its output. */
    public String run(List<String> jvmOptions, String... arguments) throws IOException {
        // The verifier loads classes, which an older library may lack.
        List<String> command = ShortLivedJvm.command("-XX:+BytecodeVerificationRemote", "-cp", classPath);
        command.addAll(jvmOptions);
        command.add("app.Main");
        command.addAll(List.of(arguments));
        return ChildProcess.require(command.toArray(String[]::new));
    }
}
