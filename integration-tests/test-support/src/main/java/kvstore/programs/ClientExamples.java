package kvstore.programs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kvstore.repeat.Project;

/** Runs the example programs of {@code docs/program/clients.md} as a user would, but against a test server's ports. */
public final class ClientExamples {
    /** Where integration-tests/install-tools puts a Python with gRPC. Debian's gRPC tools are too old. */
    private static final Path GRPC_PYTHON =
            Path.of(System.getProperty("user.home"), ".cache/kvstore/grpc-python/bin/python3");

    private static final Path PAGE = Project.root().resolve("docs/program/clients.md");
    private static final Path PROTO = Project.root().resolve("common/protocol/src/main/proto/kvstore/v1/store.proto");

    private final Path directory;
    private final int redisPort;
    private final int port;

    /**
     * Prepares the working directory.
     *
     * @param port the gRPC port
     */
    public ClientExamples(Path directory, int redisPort, int port) throws IOException {
        this.directory = directory;
        this.redisPort = redisPort;
        this.port = port;
        Files.copy(PROTO, directory.resolve("store.proto"), StandardCopyOption.REPLACE_EXISTING);
    }

    /** Runs a JavaScript or Python example and returns its output. Skips the test if the library is missing. */
    public String run(String file, String library) throws IOException, InterruptedException {
        return file.endsWith(".js") ? runJavaScript(file, library) : runPython(file, library);
    }

    private String runJavaScript(String file, String library) throws IOException, InterruptedException {
        Programs.require("node", library);
        if (!Files.isDirectory(Programs.NODE_MODULES.resolve(library))) {
            Programs.skip(
                    library, "it is not in " + Programs.NODE_MODULES + "; integration-tests/install-tools installs it");
        }
        return Programs.run(directory, "node", save(file));
    }

    private String runPython(String file, String library) throws IOException, InterruptedException {
        String python = "";
        for (String each : Stream.concat(
                        Stream.of(GRPC_PYTHON).filter(Files::isExecutable).map(Path::toString), Programs.all("python3"))
                .toList()) {
            if (python.isEmpty() && Programs.succeeds(directory, each, "-c", "import " + library)) {
                python = each;
            }
        }
        if (python.isEmpty()) {
            Programs.skip(library, "no python3 on PATH has this module");
        }
        if (library.equals("grpc_tools")) {
            String messages = " -m grpc_tools.protoc -I. --python_out=. --grpc_python_out=. store.proto";
            if (!Programs.succeeds(directory, (python + messages).split(" ", -1))) {
                Programs.skip(library, "it is older than 1.36, and does not know fields that may be left out");
            }
        }
        return Programs.run(directory, python, save(file));
    }

    /** Runs a Java example with this JVM's class path, which contains the client library. */
    public String runJava(String file) throws IOException, InterruptedException {
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        List<String> command = List.of(java.toString(), "-cp", System.getProperty("java.class.path"), save(file));
        return Programs.run(directory, command.toArray(new String[0]));
    }

    /** Extracts an example from the page into a file, substituting the ports. */
    private String save(String file) throws IOException {
        Matcher block = Pattern.compile("<!-- file: " + Pattern.quote(file) + " -->\n```\\w+\n(.+?)```", Pattern.DOTALL)
                .matcher(Files.readString(PAGE));
        if (!block.find()) {
            throw new AssertionError("no program " + file + " in " + PAGE);
        }
        String program =
                block.group(1).replace("6379", Integer.toString(redisPort)).replace("7401", Integer.toString(port));
        Files.writeString(directory.resolve(file), program);
        return file;
    }
}
