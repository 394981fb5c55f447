package hotline.text;

import java.io.Reader;
import java.io.StringReader;
import java.util.MissingResourceException;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** Opens untrusted XML files. DTDs and entities are never followed. */
public final class XmlFiles {
  private static final int ELEMENT_DEPTH_MAX = 64;

  /** Consumes a document. */
  public interface Parser {
    void parse(XMLStreamReader xml) throws XMLStreamException;
  }

  private XmlFiles() {}

  /** Acts like {@link #parse(Reader, Parser)} on a document in memory. */
  public static void parse(String document, Parser parser) {
    parse(new StringReader(document), parser);
  }

  /**
   * Runs a parser, and throws {@link BadInput} if the document is malformed. The caller must limit
   * the length of the input.
   */
  public static void parse(Reader reader, Parser parser) {
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
    // Ignore namespaces, because some programs use prefixes that they do not declare.
    factory.setProperty(XMLInputFactory.IS_NAMESPACE_AWARE, false);
    factory.setProperty("jdk.xml.maxElementDepth", ELEMENT_DEPTH_MAX);
    // Disable the JDK's entity size limits, because they also count every escaped character in a
    // description. This is safe because entities cannot expand without a DTD.
    factory.setProperty("jdk.xml.maxGeneralEntitySizeLimit", 0);
    factory.setProperty("jdk.xml.totalEntitySizeLimit", 0);
    try {
      parser.parse(factory.createXMLStreamReader(reader));
    } catch (XMLStreamException e) {
      var at = e.getLocation();
      throw new BadInput(
          "import.malformed",
          at == null ? 1 : at.getLineNumber(),
          at == null ? 1 : at.getColumnNumber(),
          "XML");
    } catch (MissingResourceException e) {
      // The JDK's XML parser throws MissingResourceException for a forbidden character in a
      // DOCTYPE, because it lacks the error message for that case.
      throw new BadInput("import.doctype");
    }
  }
}
