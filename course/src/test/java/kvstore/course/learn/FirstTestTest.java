package kvstore.course.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class FirstTestTest {
    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path directory;

    @ParameterizedTest
    @EnumSource(names = {"WEEK7", "WEEK8", "WEEK11"})
    void isFoundAmongTheReadersTests(Week week) throws IOException {
        FirstTest.writeTo(directory, week);

        Origins ours = new Origins(week, StarterHarness.root());
        assertThat(new StudentTests(ours, directory).classes())
                .singleElement()
                .asString()
                .endsWith(".FirstTest");
    }

    @ParameterizedTest
    @EnumSource(names = {"WEEK7", "WEEK8", "WEEK11"})
    @LongTest
    void compilesAgainstTheWeeksModule(Week week) throws IOException {
        FirstTest.writeTo(directory, week);
        Path root = StarterHarness.root();
        String classPath = Stream.concat(StarterHarness.built(week).stream(), ClassPath.of(week, root).stream())
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-encoding", "UTF-8", "-cp", classPath));
        try (Stream<Path> files = Files.walk(directory)) {
            files.map(Path::toString).filter(file -> file.endsWith(".java")).forEach(arguments::add);
        }
        ByteArrayOutputStream errors = new ByteArrayOutputStream();

        int status = ToolProvider.getSystemJavaCompiler().run(null, null, errors, arguments.toArray(String[]::new));

        assertThat(status).as(errors.toString(Charset.defaultCharset())).isZero();
    }
}
