package hotline.connectors.picture;

import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/**
 * Builds an XML document in memory. Every text and attribute value is escaped, so the result is
 * well formed whatever they contain. Attributes are given as alternating names and values.
 *
 * <p>This class is not thread-safe.
 */
public final class XmlWriter {
  private static final String DECLARATION = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n";

  private final StringWriter text = new StringWriter().append(DECLARATION);
  private final XMLStreamWriter xml;

  @FunctionalInterface
  private interface Step {
    void write() throws XMLStreamException;
  }

  public XmlWriter() {
    try {
      xml = XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(text);
    } catch (XMLStreamException e) {
      throw new IllegalStateException("cannot write XML to memory", e);
    }
  }

  /** Begins an element, which lasts until the matching call of {@link #end}. */
  public XmlWriter begin(String name, String... attributes) {
    return write(() -> xml.writeStartElement(name)).attributes(attributes);
  }

  public XmlWriter end() {
    return write(xml::writeEndElement);
  }

  /** Writes an element without content. */
  public XmlWriter empty(String name, String... attributes) {
    return write(() -> xml.writeEmptyElement(name)).attributes(attributes);
  }

  /** Writes an element that contains only text. */
  public XmlWriter element(String name, String content, String... attributes) {
    return begin(name, attributes)
        .write(() -> xml.writeCharacters(ExportText.printable(content)))
        .end();
  }

  /** Ends all open elements, and returns the document in UTF-8. Nothing follows the last tag. */
  public byte[] finish() {
    write(xml::writeEndDocument).write(xml::flush);
    return text.toString().getBytes(StandardCharsets.UTF_8);
  }

  private XmlWriter attributes(String... attributes) {
    return write(() -> {
      for (int i = 0; i < attributes.length; i += 2) {
        xml.writeAttribute(attributes[i], ExportText.printable(attributes[i + 1]));
      }
    });
  }

  private XmlWriter write(Step step) {
    try {
      step.write();
      return this;
    } catch (XMLStreamException e) {
      throw new IllegalStateException("cannot write XML to memory", e);
    }
  }
}
