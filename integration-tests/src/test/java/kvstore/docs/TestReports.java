package kvstore.docs;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** Maven's test reports for a module: each run and its result. */
record TestReports(List<Run> runs) {
    /** The result of a run. */
    enum End {
        GREEN,
        RED,
        SKIPPED
    }

    /** @param method the name with its parameters; empty for the whole class */
    record Run(String className, String method, End end, double seconds) {
        boolean isOf(NamedTest test) {
            String name = className.substring(className.lastIndexOf('.') + 1);
            return name.equals(test.className())
                    && (method.isEmpty()
                            || test.method()
                                    .map(wanted -> Pattern.compile(wanted + "\\b")
                                            .matcher(method)
                                            .lookingAt())
                                    .orElse(true));
        }
    }

    /** Reads a module's reports, ignoring those older than the given time, which are from an earlier build. */
    static TestReports read(Path module, Instant oldest) throws IOException {
        List<Run> runs = new ArrayList<>();
        for (String kind : List.of("surefire-reports", "failsafe-reports")) {
            Path directory = module.resolve("target").resolve(kind);
            if (Files.isDirectory(directory)) {
                try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "TEST-*.xml")) {
                    for (Path file : files) {
                        if (!Files.getLastModifiedTime(file).toInstant().isBefore(oldest)) {
                            runs.addAll(runsIn(file));
                        }
                    }
                }
            }
        }
        return new TestReports(runs);
    }

    /** Returns whether a test passed without any failing run. */
    boolean prove(NamedTest test) {
        List<End> ends =
                runs.stream().filter(run -> run.isOf(test)).map(Run::end).toList();
        return !ends.contains(End.RED) && ends.contains(End.GREEN);
    }

    private static List<Run> runsIn(Path file) throws IOException {
        // The file name has the class name; the report itself may have the display name.
        String className = String.valueOf(file.getFileName()).replaceAll("^TEST-|\\.xml$", "");
        List<Run> runs = new ArrayList<>();
        try {
            DocumentBuilder parser = DocumentBuilderFactory.newInstance().newDocumentBuilder();
            NodeList cases = parser.parse(file.toFile()).getElementsByTagName("testcase");
            for (int i = 0; i < cases.getLength(); i++) {
                Element run = (Element) cases.item(i);
                runs.add(new Run(className, run.getAttribute("name"), endOf(run), secondsOf(run)));
            }
        } catch (ParserConfigurationException | SAXException e) {
            throw new IOException("not a report: " + file, e);
        }
        return runs;
    }

    /** Returns the number of tests and their total duration for each tier, one tier per line. */
    String byTier(LongTests longTests) {
        Map<String, DoubleSummaryStatistics> tiers = new LinkedHashMap<>();
        for (String tier : List.of("unit", "integration", "long")) {
            tiers.put(tier, new DoubleSummaryStatistics());
        }
        for (Run run : runs) {
            String quickTier = run.className().matches(".*IT(\\$.*)?") ? "integration" : "unit";
            tiers.computeIfAbsent(longTests.contains(run) ? "long" : quickTier, tier -> new DoubleSummaryStatistics())
                    .accept(run.seconds());
        }
        return tiers.entrySet().stream()
                .map(tier -> String.format(
                        Locale.ROOT,
                        "%7.1f s  %d %s tests",
                        tier.getValue().getSum(),
                        tier.getValue().getCount(),
                        tier.getKey()))
                .collect(Collectors.joining(System.lineSeparator()));
    }

    /** Returns the slowest classes, one per line. */
    String slowest(int count) {
        Map<String, Double> seconds = new TreeMap<>();
        runs.forEach(run -> seconds.merge(run.className(), run.seconds(), Double::sum));
        return seconds.entrySet().stream()
                .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
                .limit(count)
                .map(entry -> String.format(Locale.ROOT, "%7.1f s  %s", entry.getValue(), entry.getKey()))
                .collect(Collectors.joining(System.lineSeparator()));
    }

    /** Maven writes times of 1,000 seconds and more with a separator: 1,234.5. */
    private static double secondsOf(Element run) {
        String time = run.getAttribute("time").replace(",", "");
        return time.isEmpty() ? 0 : Double.parseDouble(time);
    }

    private static End endOf(Element run) {
        if (run.getElementsByTagName("failure").getLength() > 0
                || run.getElementsByTagName("error").getLength() > 0) {
            return End.RED;
        }
        return run.getElementsByTagName("skipped").getLength() == 0 ? End.GREEN : End.SKIPPED;
    }
}
