package kvstore.cli;

import java.util.Map;

/**
 * Disables unused library features that would slow down the program. An explicitly set system property takes precedence.
 */
final class StartupTuning {
    private static final Map<String, String> SETTINGS = Map.of(
            // No option has a date or SQL type.
            "picocli.converters.excludes", "java\\.(time|sql)\\..+",
            // Netty's buffer events would initialize the flight recorder even when nothing is recorded.
            "io.grpc.netty.shaded.io.netty.jfr.enabled", "false",
            // A debugging aid that records a stack trace for one buffer in 128.
            "io.grpc.netty.shaded.io.netty.leakDetection.level", "disabled");

    private StartupTuning() {}

    /** Sets the properties. Must be called before the libraries are used. */
    static void configureLibraries() {
        SETTINGS.forEach(System.getProperties()::putIfAbsent);
    }
}
