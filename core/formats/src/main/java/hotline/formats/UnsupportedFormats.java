package hotline.formats;

import hotline.text.BadInput;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * Recognises formats that cannot be imported, so that the error can explain how to convert them.
 */
final class UnsupportedFormats {
  private static final Pattern AIXM_ELEMENT_PATTERN =
      Pattern.compile("<(\\w+:)?(AIXMBasicMessage|AIXM-Snapshot|OFMX-Snapshot)\\b|<aixm:");
  private static final Pattern GPX_ELEMENT_PATTERN = Pattern.compile("<gpx[\\s>]");

  private UnsupportedFormats() {}

  /** Throws {@link BadInput} if the first bytes identify a shapefile or a binary Excel file. */
  static void rejectByMagicNumber(byte[] bytes) {
    switch (HexFormat.of().formatHex(Arrays.copyOf(bytes, 4))) {
      case "0000270a" -> throw new BadInput("import.unsupported.shapefile");
      case "d0cf11e0" -> throw new BadInput("import.unsupported.xls");
      default -> {}
    }
  }

  /** Throws {@link BadInput} if the start of an XML document identifies it as AIXM, OFMX or GPX. */
  static void rejectByXmlElements(String textStart) {
    if (textStart.contains("<kml")) {
      return;
    }
    if (AIXM_ELEMENT_PATTERN.matcher(textStart).find()) {
      throw new BadInput("import.unsupported.aixm");
    }
    if (GPX_ELEMENT_PATTERN.matcher(textStart).find()) {
      throw new BadInput("import.unsupported.gpx");
    }
  }
}
