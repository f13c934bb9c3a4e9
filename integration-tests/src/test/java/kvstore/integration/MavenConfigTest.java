package kvstore.integration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kvstore.repeat.Project;
import org.junit.jupiter.api.Test;

class MavenConfigTest {
    @Test
    void mavenInTheDirectoryOfAWeekBuildsThatWeekFromTheRoot() throws IOException {
        String shared = Files.readString(Project.root().resolve(".mvn/maven.config"));
        for (Path module : Project.modules()) {
            String name = Project.relative(module);
            if (name.matches("common|week[^/]*")) {
                assertThat(module.resolve(".mvn/maven.config"))
                        .hasContent(shared + "--file=../pom.xml\n--projects=:" + name);
            }
        }
    }
}
