package kvstore.raft.trace;

import java.util.List;
import kvstore.raft.trace.RunTrace.Box;
import kvstore.raft.trace.RunTrace.Frame;
import kvstore.raft.trace.RunTrace.Node;

/** Renders a run as a text sequence diagram, at most 80 characters wide: one column per node, time downwards. */
public final class SequenceDiagram {
    private static final int WIDTH = 80;
    private static final int MARGIN = 4;

    /** A failure is in the last row, so a run that could not be shrunk loses its beginning. */
    private static final int MAX_ROWS = 200;

    private static final String LEGEND = "[1] is a committed entry of term 1, (1) is not committed yet";

    private final RunTrace trace;
    private final int columnWidth;

    private SequenceDiagram(RunTrace trace) {
        this.trace = trace;
        this.columnWidth = (WIDTH - MARGIN) / trace.nodes().size();
    }

    /**
     * Draws a run.
     *
     * @param plain whether to use only ASCII
     */
    public static String of(RunTrace trace, boolean plain) {
        String picture = new SequenceDiagram(trace).draw();
        return plain
                ? picture.replace('─', '-')
                        .replace('►', '>')
                        .replace('◄', '<')
                        .replace('✕', 'x')
                        .replace("…", "..")
                : picture;
    }

    private String draw() {
        StringBuilder text = new StringBuilder();
        Line names = new Line();
        trace.nodes().forEach(node -> names.put(column(node), node));
        text.append(names.finish());
        int first = Math.max(1, trace.frames().size() - MAX_ROWS);
        if (first > 1) {
            text.append("rows 1 to ").append(first - 1).append(" are omitted\n");
        }
        for (int i = first; i < trace.frames().size(); i++) {
            text.append(row(i));
        }
        return text.append(LEGEND).append('\n').toString();
    }

    private int column(String node) {
        return MARGIN + trace.nodes().indexOf(node) * columnWidth;
    }

    private String row(int index) {
        Frame frame = trace.frames().get(index);
        Line line = new Line();
        line.put(0, (index < 10 ? " " : "") + index);
        String change = frame.to().isEmpty() ? "" : change(index, frame.to());
        if (frame.to().isEmpty()) {
            line.put(MARGIN, frame.label());
        } else if (frame.from().isEmpty()) {
            String all = (frame.label() + "  " + change).strip();
            line.put(Math.max(MARGIN, Math.min(column(frame.to()), WIDTH - all.length())), all);
        } else {
            arrow(line, frame, change);
        }
        String row = line.finish();
        return row
                + (frame.details().isEmpty() ? "" : below(frame.from(), "  " + frame.details()))
                + (row.contains(change) ? "" : below(frame.to(), change));
    }

    /** Continues a row with text that does not fit into it, and that may explain why a check has failed. */
    private String below(String node, String text) {
        Line line = new Line();
        line.put(Math.min(column(node), WIDTH - text.length()), text);
        return line.finish();
    }

    /** Draws a message arrow, with the message at the sender and the state change at the receiver. */
    private void arrow(Line line, Frame frame, String change) {
        int from = column(frame.from());
        int to = column(frame.to());
        if (from < to) {
            String label = fit(frame.label(), to - from - 4);
            line.put(from, label);
            line.fill(from + label.length() + 1, to - 2);
            line.put(to - 2, frame.lost() ? "✕" : "►");
            line.put(to, change.length() <= WIDTH - to ? change : "");
        } else {
            String changed = change.length() <= from - to - 3 ? change : "";
            line.put(to, changed);
            int tip = to + changed.length() + (changed.isEmpty() ? 0 : 1);
            line.fill(tip + 1, from - 1);
            line.put(tip, frame.lost() ? "✕" : "◄");
            line.put(from, fit(frame.label(), WIDTH - from));
        }
    }

    /** Shortens a label, at first by the message's name before the colon. */
    private static String fit(String label, int length) {
        String text = label.length() <= length ? label : label.replaceFirst("^\\w+: ", "");
        return text.length() <= length ? text : text.substring(0, Math.max(0, length - 1)) + "…";
    }

    private Node node(int frame, String name) {
        return trace.frames().get(frame).nodes().get(trace.nodes().indexOf(name));
    }

    /** Describes how a node's state changed since the previous frame. */
    private String change(int frame, String name) {
        Node before = node(frame - 1, name);
        Node now = node(frame, name);
        StringBuilder change = new StringBuilder();
        if (!now.role().equals(before.role())
                || (now.term() != before.term() && !now.role().equals("down"))) {
            change.append(role(now)).append(' ');
        }
        if (!now.role().equals("down") && (!now.log().equals(before.log()) || now.commit() != before.commit())) {
            change.append(log(now));
        }
        return change.toString().strip();
    }

    private static String role(Node node) {
        return switch (node.role()) {
            case "leader" -> "leads t" + node.term();
            case "pre_candidate" -> "asks t" + node.term();
            case "candidate" -> "wants t" + node.term();
            case "down" -> "down";
            default -> "t" + node.term();
        };
    }

    private String log(Node node) {
        int most = Math.max(1, (columnWidth - 8) / 3);
        List<Box> boxes = node.log();
        StringBuilder text = new StringBuilder(boxes.size() > most ? "…" : "");
        for (Box box : boxes.subList(Math.max(0, boxes.size() - most), boxes.size())) {
            boolean committed = box.index() <= node.commit();
            text.append(committed ? '[' : '(').append(box.term()).append(committed ? ']' : ')');
        }
        return text.toString();
    }

    /** A fixed-width line buffer in which later text overwrites earlier text. */
    private static final class Line {
        private final StringBuilder letters = new StringBuilder(" ".repeat(WIDTH));

        void put(int column, String text) {
            int end = Math.min(WIDTH, column + text.length());
            letters.replace(column, end, text.substring(0, end - column));
        }

        void fill(int from, int to) {
            if (from < to) {
                put(from, "─".repeat(to - from));
            }
        }

        String finish() {
            return letters.toString().stripTrailing() + "\n";
        }
    }
}
