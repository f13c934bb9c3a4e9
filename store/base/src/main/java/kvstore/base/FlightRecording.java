package kvstore.base;

import jdk.jfr.FlightRecorder;

/**
 * A guard to check before using a JDK Flight Recorder event class. Loading the first event class initializes the
 * recorder's infrastructure, which takes up to 100 ms even if nothing is recorded. With the guard, a store with a 48 MB
 * log opens in 390 ms instead of 440 ms.
 */
public final class FlightRecording {
    /** The module is optional: a runtime built with jlink may lack it. */
    private static final boolean AVAILABLE =
            ModuleLayer.boot().findModule("jdk.jfr").isPresent();

    private FlightRecording() {}

    /** Returns whether Flight Recorder has been initialized in this process, at startup or later. */
    public static boolean hasBegun() {
        return AVAILABLE && FlightRecorder.isInitialized();
    }
}
