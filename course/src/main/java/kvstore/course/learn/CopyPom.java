package kvstore.course.learn;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Composes the given POM of a working copy from those of its {@link Origins}, as if it were in the week's module. {@link
 * MavenFiles#module} then adjusts it to the copy's location. All texts are {@link Baseline#read raw}.
 */
final class CopyPom {
    private static final Pattern DEPENDENCY =
            Pattern.compile("<artifactId>([\\w-]+)</artifactId>(\\s*<scope>\\w+</scope>)?\\s*</dependency>");

    private static final Pattern BEFORE_STORE = Pattern.compile("(?s)<parent>(?:(?!</parent>).)*<version>0\\.[0-7]\\.");

    private CopyPom() {}

    /** @param withStore whether the copy can use the production code: the week's counterparts, and those of its dependencies */
    static String of(Origins origins, boolean withStore) throws IOException {
        Week week = origins.week();
        String pom = read(origins, week.module());
        if (withStore) {
            for (String module : origins.modules()) {
                pom = PomMerge.union(pom, read(origins, module));
            }
            pom = withOtherHalves(withoutDependenciesOn(week.counterparts(), pom));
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

    private static String read(Origins origins, String module) throws IOException {
        return Layout.normalize(Baseline.read(origins.root().resolve(module).resolve(Checksums.POM)))
                .replaceFirst("\\s*<relativePath>.*", "")
                .replace(MavenFiles.SIBLING + "../", MavenFiles.SIBLING);
    }

    /** The copy has the sources of these modules. An editor would otherwise show their solutions. */
    private static String withoutDependenciesOn(List<String> modules, String pom) {
        String artifacts = modules.stream().map(Week::artifactOf).collect(Collectors.joining("|"));
        return pom.replaceAll(
                "(?s)\\s*<dependency>\\s*<groupId>kvstore</groupId>\\s*<artifactId>(" + artifacts
                        + ")<.*?</dependency>",
                "");
    }

    /** Adds the counterparts of each week that a POM depends on, and the week of each counterpart. */
    private static String withOtherHalves(String pom) {
        StringBuilder added = new StringBuilder();
        for (MatchResult dependency : DEPENDENCY.matcher(pom).results().toList()) {
            for (String module : Week.modulesAround(dependency.group(1))) {
                if (!(pom + added).contains("<artifactId>" + Week.artifactOf(module) + "<")) {
                    added.append("\n    <dependency>\n      <groupId>kvstore</groupId>\n      ")
                            .append(dependency.group().replace(dependency.group(1), Week.artifactOf(module)));
                }
            }
        }
        return pom.replaceFirst("\n  </dependencies>", added + "$0");
    }
}
