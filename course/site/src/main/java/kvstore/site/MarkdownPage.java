package kvstore.site;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.commonmark.ext.gfm.tables.TableCell;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.IdGenerator;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Code;
import org.commonmark.node.CustomNode;
import org.commonmark.node.Document;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.HardLineBreak;
import org.commonmark.node.Heading;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Paragraph;
import org.commonmark.node.SoftLineBreak;
import org.commonmark.node.StrongEmphasis;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;

/** A parsed Markdown page. Headings get the same anchors as on repository hosting sites. */
final class MarkdownPage {
    private static final Parser PARSER =
            Parser.builder().extensions(List.of(TablesExtension.create())).build();

    private final String path;
    private final Node document;
    private final IdentityHashMap<Node, String> ids = new IdentityHashMap<>();
    private final List<Section> sections = new ArrayList<>();
    private final List<Section> definitions = new ArrayList<>();
    private final List<String> links = new ArrayList<>();
    private final Map<String, String> linksByLabel = new HashMap<>();

    private MarkdownPage(String path, Node document) {
        this.path = path;
        this.document = document;
        document.accept(new SectionReader());
        document.accept(new LinkReader());
    }

    /** @param path slash-separated, relative to the repository root */
    static MarkdownPage read(Path repository, String path) throws IOException {
        return of(path, Files.readString(repository.resolve(path)));
    }

    static MarkdownPage of(String path, String text) {
        return new MarkdownPage(path, PARSER.parse(text));
    }

    String path() {
        return path;
    }

    Node document() {
        return document;
    }

    /** Returns the page's first heading, or its path if it has no heading. */
    String title() {
        return sections.stream()
                .filter(section -> section.level() > 0)
                .findFirst()
                .map(Section::title)
                .orElse(path);
    }

    /** Returns the anchor of a heading, or of the table cell that has the term of a definition. */
    Optional<String> idOf(Node node) {
        return Optional.ofNullable(ids.get(node));
    }

    /** The sections in order. Any text before the first heading forms a section of level 0. */
    List<Section> sections() {
        return List.copyOf(sections);
    }

    /** The table rows that begin with a bold term. Each has the term as its title, and an anchor of its own. */
    List<Section> definitions() {
        return List.copyOf(definitions);
    }

    /** The destinations of all links and images, in order and unresolved. */
    List<String> links() {
        return List.copyOf(links);
    }

    /** Returns the unresolved destination of the first link with exactly this text. */
    Optional<String> linkLabelled(String label) {
        return Optional.ofNullable(linksByLabel.get(label));
    }

    /** Returns the path of the file that a link on this page leads to. */
    Optional<String> resolve(String link) {
        return Paths.resolved(path, link.split("#", 2)[0]);
    }

    /** Returns the plain text of a node. */
    static String textOf(Node node) {
        TextReader reader = new TextReader();
        node.accept(reader);
        return reader.text();
    }

    private static class TextReader extends AbstractVisitor {
        private final StringBuilder text = new StringBuilder();

        String text() {
            return text.toString().strip().replaceAll("\\s+", " ");
        }

        void clear() {
            text.setLength(0);
        }

        @Override
        public void visit(Text node) {
            text.append(node.getLiteral());
        }

        @Override
        public void visit(Code node) {
            text.append(node.getLiteral());
        }

        @Override
        public void visit(SoftLineBreak node) {
            text.append(' ');
        }

        @Override
        public void visit(HardLineBreak node) {
            text.append(' ');
        }

        @Override
        public void visit(Paragraph node) {
            visitChildren(node);
            text.append(' ');
        }

        @Override
        public void visit(FencedCodeBlock node) {
            text.append(node.getLiteral()).append(' ');
        }

        @Override
        public void visit(CustomNode node) {
            visitChildren(node);
            if (node instanceof TableCell) {
                text.append(' ');
            }
        }
    }

    private final class SectionReader extends TextReader {
        private final IdGenerator generator = IdGenerator.builder().build();
        private int level;
        private String id = "";
        private String title = "";

        @Override
        public void visit(Document node) {
            visitChildren(node);
            end();
        }

        @Override
        public void visit(Heading node) {
            end();
            level = node.getLevel();
            title = textOf(node);
            id = generator.generateId(title);
            ids.put(node, id);
        }

        @Override
        public void visit(CustomNode node) {
            super.visit(node);
            if (node instanceof TableCell cell
                    && cell.getPrevious() == null
                    && cell.getNext() != null
                    && cell.getFirstChild() instanceof StrongEmphasis) {
                String anchor = generator.generateId("term " + textOf(cell));
                ids.put(cell, anchor);
                definitions.add(new Section(level, anchor, textOf(cell), textOf(cell.getNext())));
            }
        }

        private void end() {
            if (level > 0 || !text().isEmpty()) {
                sections.add(new Section(level, id, title, text()));
            }
            clear();
        }
    }

    private final class LinkReader extends AbstractVisitor {
        @Override
        public void visit(Link node) {
            links.add(node.getDestination());
            linksByLabel.putIfAbsent(textOf(node), node.getDestination());
            visitChildren(node);
        }

        @Override
        public void visit(Image node) {
            links.add(node.getDestination());
            visitChildren(node);
        }
    }
}
