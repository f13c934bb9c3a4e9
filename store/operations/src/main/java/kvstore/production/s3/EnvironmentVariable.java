package kvstore.production.s3;

import java.util.Map;

/**
 * An environment variable, with the name under which it was found, for error messages. A blank value counts as unset.
 */
record EnvironmentVariable(String name, String value) {
    static EnvironmentVariable of(Map<String, String> variables, String name) {
        return new EnvironmentVariable(name, variables.getOrDefault(name, "").strip());
    }

    /** Returns {@code preferred} if it is set, and otherwise {@code fallback}. */
    static EnvironmentVariable of(Map<String, String> variables, String preferred, String fallback) {
        EnvironmentVariable variable = of(variables, preferred);
        return variable.isSet() ? variable : of(variables, fallback);
    }

    boolean isSet() {
        return !value.isEmpty();
    }

    /** Omits the value, which may be a secret. */
    @Override
    public String toString() {
        return name;
    }
}
