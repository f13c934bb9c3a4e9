package kvstore.course.learn;

import java.io.IOException;
import java.nio.file.Files;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Composes the given POM of a working copy from that of the week's module. {@link
 * MavenFiles#module} then adjusts it to the copy's location. All texts are {@link Baseline#read raw}.
 */
final class CopyPom {
    private static final Pattern ARTIFACT = Pattern.compile("<artifactId>([\\w-]+)</artifactId>");
    private static final Pattern BEFORE_STORE = Pattern.compile("(?s)<parent>(?:(?!</parent>).)*<version>0\\.[0-7]\\.");

    private CopyPom() {}

    /** @param withStore whether the copy can use the production code: that of the week, and of the weeks that it depends on */
    static String of(Origins origins, boolean withStore) throws IOException {
        Week week = origins.week();
        String pom = Layout.normalize(Baseline.read(origins.directory(Checksums.POM)));
        if (withStore) {
            pom = withProductionModules(pom);
        }
        // MavenFiles adds the jar of week 7, as it did to the merge bases in copies of version 0.7.
        return week.hasNodes() || !Files.isDirectory(origins.support())
                ? pom
                : MavenFiles.withReferenceJar(week.module(), "support", pom);
    }

    /**
     * Returns whether a copy's first POM, which may be unknown, is from before version 0.8. The weeks' modules then had
     * the production code, so the student's code may use it on any track.
     */
    static boolean beganWithStore(String first) {
        return first.isEmpty() || BEFORE_STORE.matcher(first).find();
    }

    /** A POM names its own artifact, and those that it depends on. */
    private static String withProductionModules(String pom) {
        String added = ARTIFACT.matcher(pom)
                .results()
                .flatMap(artifact -> DeeperTrack.modulesBeside(artifact.group(1)).stream())
                .distinct()
                .map(module -> "\n    <dependency>\n      <groupId>kvstore</groupId>\n      <artifactId>"
                        + Week.artifactOf(module) + "</artifactId>\n    </dependency>")
                .collect(Collectors.joining());
        return pom.replaceFirst("\n  </dependencies>", added + "$0");
    }
}
