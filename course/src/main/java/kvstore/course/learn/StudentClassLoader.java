package kvstore.course.learn;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kvstore.StorageEngine;
import kvstore.cli.terminal.Failures;

/**
 * Loads the student's classes in preference to the program's. The module's libraries come last; they are needed because
 * the program's jar has them under relocated names.
 */
final class StudentClassLoader extends URLClassLoader {
    private final Path classes;

    StudentClassLoader(Path classes, List<Path> libraries) throws IOException {
        super(Failures.STUDENT_LOADER, new URL[] {classes.toUri().toURL()}, StorageEngine.class.getClassLoader());
        this.classes = classes;
        for (Path library : libraries) {
            addURL(library.toUri().toURL());
        }
    }

    /** Creates the student's version of an engine, given the name of its class. */
    StorageEngine engine(String type) throws IOException {
        try {
            return loadClass(type)
                    .asSubclass(StorageEngine.class)
                    .getConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IOException(
                    "cannot create your " + type + "; delete its file, and the next command restores it", e);
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!Files.exists(classes.resolve(name.replace('.', '/') + ".class"))) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? findClass(name) : loaded;
        }
    }
}
