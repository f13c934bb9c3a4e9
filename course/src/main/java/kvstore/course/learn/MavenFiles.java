package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kvstore.codec.Html;

/** Generates the Maven files of a working copy. They refer to the repository's earlier modules by relative path. */
final class MavenFiles {
    /** Disables the format check and static analysis for the student's code. */
    static final String CONFIG = "-P!static-analysis\n";

    private static final Pattern MODULE = Pattern.compile("<module>([^<]+)</module>");
    private static final Pattern PARENT_VERSION = Pattern.compile("(?s)<parent>.*?<version>([^<]+)</version>");
    private static final String PARENT_ENDS = "</version>\n  </parent>\n";
    private static final String PLUGINS_BEGIN = "  <build>\n    <plugins>\n";

    /** Begins a path into another module, such as that of imported protobuf files. */
    private static final String SIBLING = "${project.basedir}/../";

    private MavenFiles() {}

    /** Returns the module's POM, adjusted to locate its parent, run tests in the repository and tolerate warnings. */
    static String module(String module, Path directory, Path root) throws IOException {
        Path copy = directory.resolve(module);
        String pom = Files.readString(root.resolve(module).resolve("pom.xml"));
        String plugins = String.format(Locale.ROOT, """
                      <plugin>
                        <artifactId>maven-compiler-plugin</artifactId>
                        <configuration>
                          <failOnWarning>false</failOnWarning>
                          <compilerArgs combine.self="override"></compilerArgs>
                        </configuration>
                      </plugin>
                      <plugin>
                        <artifactId>maven-surefire-plugin</artifactId>
                        <configuration>
                          <workingDirectory>${project.basedir}/%s</workingDirectory>
                        </configuration>
                      </plugin>
                """, relative(copy, root.resolve(module)));
        String parent = "</version>\n    <relativePath>" + relative(copy, root.resolve("pom.xml"))
                + "</relativePath>\n  </parent>\n";
        return pom.replace(SIBLING, "${project.basedir}/" + relative(copy, root) + "/")
                .replace(PARENT_ENDS, parent)
                .replace(PLUGINS_BEGIN, PLUGINS_BEGIN + plugins);
    }

    /** Gives a copy from an older release the repository's version, without which Maven cannot find its parent. */
    static void updateVersion(String module, Path directory, Path root) throws IOException {
        Path copy = directory.resolve(module).resolve("pom.xml");
        if (!Files.exists(copy)) {
            return;
        }
        String pom = Files.readString(copy, ISO_8859_1); // preserves the other bytes, whatever their encoding
        Matcher old = PARENT_VERSION.matcher(pom);
        Matcher current =
                PARENT_VERSION.matcher(Files.readString(root.resolve(module).resolve("pom.xml")));
        if (old.find() && current.find() && !old.group(1).equals(current.group(1))) {
            String updated = pom.substring(0, old.start(1)) + current.group(1) + pom.substring(old.end(1));
            Path temporary = Files.writeString(copy.resolveSibling("pom.xml.new"), updated, ISO_8859_1);
            Files.move(temporary, copy, StandardCopyOption.ATOMIC_MOVE);
        }
    }

    static String aggregator(Week week, Path directory, Path root) throws IOException {
        List<String> modules = new ArrayList<>();
        for (String module : modulesOf(root)) {
            boolean isCopy = module.equals(week.module());
            String path = isCopy ? module : relative(directory, root.resolve(module));
            modules.add("    <module>" + path + "</module>\n");
            if (isCopy) {
                break;
            }
        }
        return String.format(Locale.ROOT, """
                <?xml version="1.0" encoding="UTF-8"?>
                <project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
                  <modelVersion>4.0.0</modelVersion>
                  <groupId>kvstore.learn</groupId>
                  <artifactId>%s</artifactId>
                  <version>1</version>
                  <packaging>pom</packaging>

                  <!-- Yours is the last one; those before it are the repository's own. -->
                  <modules>
                %s  </modules>
                </project>
                """, week, String.join("", modules));
    }

    /** The modules of the repository in reading order. */
    static List<String> modulesOf(Path root) throws IOException {
        return MODULE.matcher(Files.readString(root.resolve("pom.xml")))
                .results()
                .map((MatchResult found) -> found.group(1))
                .toList();
    }

    private static String relative(Path from, Path to) {
        return Html.escape(from.relativize(to).toString());
    }
}
