package hotline.line.terms;

import hotline.airspace.Position;
import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.Typed;
import hotline.airspace.typed.TypedNumber;
import hotline.airspace.typed.TypedPosition;
import hotline.line.base.Codecs;
import hotline.line.base.RulesVersion;
import hotline.line.body.Kind;
import hotline.record.cbor.Names;
import hotline.record.signature.PublicKey;
import hotline.text.BadInput;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Formats and parses the individual values in the editable text form of the terms. The parsers
 * accept the formatters' output as well as common variants.
 */
public final class SheetText {
  public static final String FREQUENCY_SYNTAX = "NAME = 121.5 MHz";
  private static final Pattern FREQUENCY_PATTERN = Pattern.compile("(.+?) ?(?:(MHZ|МГЦ)|KHZ|КГЦ)");

  private SheetText() {}

  public static String formatFeet(long heightFt) {
    return heightFt + " ft";
  }

  public static String formatFrequency(Frequency frequency) {
    return frequency.name() + " = " + frequency.formatMegahertz();
  }

  public static Frequency parseFrequency(String text) {
    String[] parts = splitIntoExactPartCount(text, 2, FREQUENCY_SYNTAX);
    Matcher typed = FREQUENCY_PATTERN.matcher(Typed.plain(parts[1]));
    if (!typed.matches()) {
      throw formatError(FREQUENCY_SYNTAX);
    }
    int decimals = typed.group(2) == null ? 0 : 3;
    BigDecimal kilohertz =
        TypedNumber.readAtLeast(typed.group(1), BigDecimal.valueOf(Frequency.MIN_KHZ, decimals))
            .movePointRight(decimals);
    if (kilohertz.stripTrailingZeros().scale() > 0) {
      throw formatError(FREQUENCY_SYNTAX);
    }
    return new Frequency(parseName(parts[0]), kilohertz.longValueExact());
  }

  public static RulesVersion parseRulesVersion(String text) {
    return RulesVersion.of(parseInteger(text))
        .orElseThrow(() -> new BadInput("clause.error.rules", RulesVersion.NEWEST));
  }

  public static int parseInteger(String text) {
    return Math.toIntExact(TypedNumber.whole(text));
  }

  public static long parseTimeUs(String text, long nowUs) {
    return InputReader.at(nowUs).startUs(text);
  }

  static List<Position> parsePositions(String text) {
    return Arrays.stream(text.split(";", -1)).map(TypedPosition::position).toList();
  }

  public static String parseName(String text) {
    if (!Names.isName(text)) {
      throw new BadInput("clause.error.name", text);
    }
    return text;
  }

  public static String parseTitle(String text) {
    if (text.indexOf(0xfffd) >= 0) {
      throw new BadInput("input.damaged", text);
    }
    if (text.length() > Codecs.TITLE_LENGTH_MAX) {
      throw new BadInput("clause.error.title-long", Codecs.TITLE_LENGTH_MAX);
    }
    return text;
  }

  public static String parseLanguage(String text) {
    if (!text.matches("[a-z]{2,3}")) {
      throw new BadInput("clause.error.language");
    }
    return text;
  }

  public static Kind parseKind(String kindName) {
    return Arrays.stream(Kind.values())
        .filter(kind -> kind.displayName().equalsIgnoreCase(kindName))
        .findFirst()
        .orElseThrow(() -> new BadInput("clause.error.kind"));
  }

  public static PublicKey parseKey(String base64) {
    try {
      return PublicKey.decode(Base64.getDecoder().decode(base64))
          .orElseThrow(() -> new IllegalArgumentException("This is not a valid public key."));
    } catch (IllegalArgumentException e) {
      throw new BadInput("clause.error.key", base64);
    }
  }

  public static String formatKey(PublicKey publicKey) {
    return Base64.getEncoder().encodeToString(publicKey.encoded());
  }

  /**
   * Splits a value such as {@code NAME = TITLE} at its equals signs, and strips white space from
   * each part. Throws if there are fewer than {@code minParts} parts.
   */
  public static String[] splitAtEqualsSigns(String text, int minParts, String expectedSyntax) {
    String[] parts = text.split("=", -1);
    for (int i = 0; i < parts.length; i++) {
      parts[i] = parts[i].strip();
    }
    if (parts.length < minParts) {
      throw formatError(expectedSyntax);
    }
    return parts;
  }

  /** Splits like {@link #splitAtEqualsSigns}, but requires exactly {@code count} parts. */
  public static String[] splitIntoExactPartCount(String text, int count, String expectedSyntax) {
    String[] parts = splitAtEqualsSigns(text, count, expectedSyntax);
    if (parts.length != count) {
      throw formatError(expectedSyntax);
    }
    return parts;
  }

  private static IllegalArgumentException formatError(String expectedSyntax) {
    return new BadInput("clause.error.form", expectedSyntax);
  }
}
