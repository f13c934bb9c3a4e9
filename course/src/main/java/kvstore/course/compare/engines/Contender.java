package kvstore.course.compare.engines;

import java.util.ArrayList;
import java.util.List;
import kvstore.StoreOptions;
import kvstore.cli.command.EngineSettings;
import org.jspecify.annotations.Nullable;

/**
 * A store and the options that it is benchmarked with.
 *
 * @param name the label in result tables
 * @param classPath the class path of the process that measures it
 * @param launcher a main class for that process, which gets the name of the real one as its first argument
 */
public record Contender(
        String name,
        Target target,
        StoreOptions options,
        String classPath,
        @Nullable Class<?> launcher) {
    /** Creates a contender whose code is on the class path of this process. */
    public Contender(String name, Target target, StoreOptions options) {
        this(name, target, options, System.getProperty("java.class.path"), null);
    }

    public Contender named(String other) {
        return new Contender(other, target, options, classPath, launcher);
    }

    public Contender withOptions(StoreOptions other) {
        return new Contender(name, target, other, classPath, launcher);
    }

    public boolean hasSetting(String setting) {
        return target instanceof Target.Local local && local.settingNames().contains(setting);
    }

    /** Changes a setting, or throws an {@link IllegalArgumentException} if the store lacks it or the value. */
    public Contender with(String setting, String value) {
        if (target instanceof Target.RocksDb rocksDb && !hasSetting(setting)) {
            throw new IllegalArgumentException(rocksDb.label() + " has no setting '" + setting + "' here, only "
                    + String.join(", ", rocksDb.settingNames()));
        }
        return withOptions(EngineSettings.with(options, local().engine(), setting, value));
    }

    public String valueOf(String setting) {
        return EngineSettings.valueOf(options, local().engine(), setting);
    }

    boolean isLocal() {
        return target instanceof Target.Local;
    }

    private Target.Local local() {
        return (Target.Local) target;
    }

    List<String> toArguments() {
        List<String> arguments = new ArrayList<>(List.of(name, local().className()));
        local().settings(options).forEach((setting, value) -> arguments.addAll(List.of(setting, value)));
        return arguments;
    }

    static Contender fromArguments(List<String> arguments) {
        Contender contender =
                new Contender(arguments.get(0), Target.Local.of(arguments.get(1)), StoreOptions.defaults());
        for (int at = 2; at < arguments.size(); at += 2) {
            contender = contender.with(arguments.get(at), arguments.get(at + 1));
        }
        return contender;
    }
}
