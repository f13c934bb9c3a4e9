package kvstore.net.link;

import org.jspecify.annotations.Nullable;

/** The software version that clients and servers report. */
public final class SoftwareVersion {
    /** The version from the jar's manifest, or {@code development} without one. */
    public static final String VERSION =
            version(SoftwareVersion.class.getPackage().getImplementationVersion());

    private SoftwareVersion() {}

    private static String version(@Nullable String packed) {
        return packed == null ? "development" : packed;
    }
}
