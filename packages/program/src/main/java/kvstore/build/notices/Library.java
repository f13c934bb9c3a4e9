package kvstore.build.notices;

import java.util.List;
import java.util.Optional;

/**
 * A Maven artifact whose classes are in {@code kv.jar}.
 *
 * @param name {@code group:artifact}
 * @param shadedInto the name of the artifact that contains a relocated copy of this one; empty for an ordinary
 *     dependency
 * @param licenses the texts of the license files in its jar
 * @param notices the texts of the notice files in its jar
 */
record Library(String name, String version, Optional<String> shadedInto, List<String> licenses, List<String> notices) {
    String group() {
        return name.substring(0, name.indexOf(':'));
    }

    String coordinates() {
        return name + ":" + version;
    }
}
