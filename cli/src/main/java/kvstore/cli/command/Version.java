package kvstore.cli.command;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.IVersionProvider;

/** Provides the output of {@code kv --version}. */
public final class Version implements IVersionProvider {
    @Override
    public String[] getVersion() {
        String version = Version.class.getPackage().getImplementationVersion();
        List<String> lines = new ArrayList<>(
                List.of("kv " + (version == null ? "development" : version), "Java " + Runtime.version()));
        lines.addAll(Engines.table());
        return lines.toArray(String[]::new);
    }
}
