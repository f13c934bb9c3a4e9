package kvstore.programs;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The command line of a JVM that a test starts, tuned for startup time. */
public final class ShortLivedJvm {
    /**
     * The JVM exits before the C2 compiler would pay off. It also skips bytecode verification and the relocation of its
     * CDS archive; the tests that run {@code ./kv} still verify the classes of the jars.
     */
    public static final List<String> OPTIONS = List.of(
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:-BytecodeVerificationRemote",
            "-XX:ArchiveRelocationMode=0");

    private ShortLivedJvm() {}

    /** Returns a modifiable command that starts this JDK's {@code java} with {@link #OPTIONS} and the arguments. */
    public static List<String> command(String... arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(OPTIONS);
        command.add("--enable-native-access=ALL-UNNAMED"); // otherwise Java warns about LZ4
        command.addAll(List.of(arguments));
        return command;
    }
}
