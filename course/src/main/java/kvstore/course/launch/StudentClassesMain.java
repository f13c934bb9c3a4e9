package kvstore.course.launch;

import java.io.File;
import java.io.IOException;
import kvstore.cli.command.Engines;
import kvstore.cli.terminal.Environment;
import kvstore.course.learn.StudentCode;

/**
 * Compiles the student's finished engine of a week, and prints the directory of its classes. {@code benchmarks/run parts
 * WEEK --mine} puts that directory first on the class path of JMH.
 */
public final class StudentClassesMain {
    private StudentClassesMain() {}

    /** Takes the week, such as {@code week2}. Exits with status 2 if the engine is unfinished or does not compile. */
    public static void main(String[] arguments) {
        Environment environment = Environment.ofProcess();
        try {
            StudentCode code = new StudentCode(environment);
            StudentCode.Choice choice = StudentCode.versionOf(Engines.named(arguments[0]));
            code.requireFinished(choice);
            System.out.println(code.compile(choice).classPath().split(File.pathSeparator, 2)[0]);
        } catch (IOException | IllegalArgumentException e) {
            environment.err().println("benchmarks/run: " + e.getMessage());
            System.exit(2);
        }
    }
}
