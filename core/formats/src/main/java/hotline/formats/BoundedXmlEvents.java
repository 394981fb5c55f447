package hotline.formats;

import hotline.text.BadInput;
import java.util.HashSet;
import java.util.Set;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * Advances through one XML document. It refuses a DOCTYPE, and limits the number of distinct names,
 * because the JDK's parser holds all of them in memory.
 */
final class BoundedXmlEvents {
  private static final int DISTINCT_NAMES_MAX = 2_000;

  private final Set<String> seenNames = new HashSet<>();

  /** Returns the next event, or throws {@link BadInput}. */
  int next(XMLStreamReader xml) throws XMLStreamException {
    int event = xml.next();
    switch (event) {
      case XMLStreamConstants.DTD -> throw new BadInput("import.doctype");
      case XMLStreamConstants.PROCESSING_INSTRUCTION -> seenNames.add(xml.getPITarget());
      case XMLStreamConstants.START_ELEMENT -> {
        seenNames.add(xml.getLocalName());
        for (int i = 0; i < xml.getAttributeCount(); i++) {
          seenNames.add(xml.getAttributePrefix(i) + ":" + xml.getAttributeLocalName(i));
        }
      }
      default -> {}
    }
    if (seenNames.size() > DISTINCT_NAMES_MAX) {
      throw new BadInput(
          "import.too-many-names", xml.getLocation().getLineNumber(), DISTINCT_NAMES_MAX);
    }
    return event;
  }

  /** Returns the name of the present element without its prefix. */
  static String tagName(XMLStreamReader xml) {
    return xml.getLocalName().substring(xml.getLocalName().indexOf(':') + 1);
  }
}
