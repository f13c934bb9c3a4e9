package kvstore.production.s3;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** An element of an XML response. */
final class Xml {
    private final Element element;

    private Xml(Element element) {
        this.element = element;
    }

    /**
     * Returns the root element, or empty if the document is malformed or the root's name does not match the regular
     * expression.
     */
    static Optional<Xml> parse(byte[] document, String root) {
        // Stores send whitespace to keep a slow request alive, some even before the XML declaration, where XML forbids
        // it.
        int start = 0;
        while (start < document.length && Character.isWhitespace(document[start])) {
            start++;
        }
        if (start == document.length) {
            return Optional.empty();
        }
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
            // Prevents XXE: a response must not make the parser read files or URLs.
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            DocumentBuilder parser = factory.newDocumentBuilder();
            parser.setErrorHandler(new DefaultHandler()); // the default handler prints to stderr
            return Optional.of(parser.parse(new ByteArrayInputStream(document, start, document.length - start))
                            .getDocumentElement())
                    .filter(found -> found.getTagName().matches(root))
                    .map(Xml::new);
        } catch (SAXException | IOException noDocument) {
            return Optional.empty();
        } catch (ParserConfigurationException e) {
            throw new IllegalStateException("the JDK's parser has this feature", e);
        }
    }

    /** Returns the descendant elements with the given name. */
    List<Xml> all(String name) {
        NodeList found = element.getElementsByTagName(name);
        return IntStream.range(0, found.getLength())
                .mapToObj(index -> new Xml((Element) found.item(index)))
                .toList();
    }

    /** Returns the text of the first descendant with the given name; empty if there is none. */
    String text(String name) {
        NodeList found = element.getElementsByTagName(name);
        return found.getLength() == 0 ? "" : found.item(0).getTextContent();
    }

    static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
