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
  private static final String XML_DECLARATION = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n";

  private final StringWriter output = new StringWriter().append(XML_DECLARATION);
  private final XMLStreamWriter xml;

  @FunctionalInterface
  private interface WriteOperation {
    void write() throws XMLStreamException;
  }

  public XmlWriter() {
    try {
      xml = XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(output);
    } catch (XMLStreamException e) {
      throw new IllegalStateException("the XML document cannot be written to its buffer", e);
    }
  }

  /** Begins an element, which lasts until the matching call of {@link #end}. */
  public XmlWriter begin(String name, String... attributes) {
    return write(() -> xml.writeStartElement(name)).writeAttributes(attributes);
  }

  public XmlWriter end() {
    return write(xml::writeEndElement);
  }

  /** Writes an element without content. */
  public XmlWriter empty(String name, String... attributes) {
    return write(() -> xml.writeEmptyElement(name)).writeAttributes(attributes);
  }

  /** Writes an element that contains only text. */
  public XmlWriter element(String name, String content, String... attributes) {
    return begin(name, attributes)
        .write(() -> xml.writeCharacters(ExportText.sanitise(content)))
        .end();
  }

  /**
   * Ends all open elements, and returns the document in UTF-8. The document has no trailing line
   * feed.
   */
  public byte[] finish() {
    write(xml::writeEndDocument).write(xml::flush);
    return output.toString().getBytes(StandardCharsets.UTF_8);
  }

  private XmlWriter writeAttributes(String... attributes) {
    return write(() -> {
      for (int i = 0; i < attributes.length; i += 2) {
        xml.writeAttribute(attributes[i], ExportText.sanitise(attributes[i + 1]));
      }
    });
  }

  private XmlWriter write(WriteOperation step) {
    try {
      step.write();
      return this;
    } catch (XMLStreamException e) {
      throw new IllegalStateException("the XML document cannot be written to its buffer", e);
    }
  }
}
