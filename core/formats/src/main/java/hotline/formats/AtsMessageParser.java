package hotline.formats;

import hotline.text.BadInput;
import hotline.text.DisclosureWords;
import java.time.Duration;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses the messages of ICAO Doc 4444, Appendix 3. Text between the messages, such as address
 * lines, is skipped, and an error in one message does not affect the others.
 *
 * <p>Fields 18 and 19 can name persons, so only the date, the aerodromes and the delays are taken
 * from them. An error gives the number of a faulty field, and never its text, because a missing
 * hyphen can move a remark into any field. Elements of the route are quoted only after the fields
 * on both sides of it have been recognised.
 */
final class AtsMessageParser {
  private static final int MESSAGE_LENGTH_MAX = 20_000;

  /** The start of a message. Some programs omit the brackets of the types that can be imported. */
  private static final Pattern START =
      Pattern.compile(
          "(?m)(?:\\(\\s{0,9}(FPL|DLA|CNL|CHG|DEP|ARR|CPL|EST|CDN|ACP|ALR|RCF|RQP|RQS|SPL|APL|ACH)"
              + "|^ {0,9}(FPL|DLA|CNL|CHG))(?:[A-Z]{1,4}/[A-Z]{1,4}\\d{3}){0,2}\\s{0,99}-"
              + "(?=\\s{0,99}[A-Z\\d/]{1,20}\\s{0,99}-)");

  private static final Pattern END_AT_LINE_END = Pattern.compile("(?m)\\)[ \"]{0,99}$");
  private static final Pattern ITEM_KEY = Pattern.compile("(?<![^ -])([A-Z][A-Z\\d]{0,9}) ?/");
  private static final String TIME = "((?:[01]\\d|2[0-3])[0-5]\\d|2400)";

  private final List<String> fields;

  /** The text of field 18 and of any that follow it. A remark may contain hyphens. */
  private final String otherInformation;

  private AtsMessageParser(String body, int fieldCount) {
    fields = List.of(body.split(" ?- ?", fieldCount + 1));
    otherInformation = fields.size() > fieldCount ? fields.getLast() : "";
  }

  /** Undoes what mail programs and word processors do to a message. Line breaks are preserved. */
  static String normalise(String text) {
    return text.toUpperCase(Locale.ROOT)
        .replaceAll("\\R", "\n")
        .replaceAll("\\p{Cf}", "")
        .replaceAll("[\\p{Pd}−]", "-")
        .replaceAll("[\\h\\p{Cc}&&[^\\n]]", " ")
        .replaceAll("(?m)^[> ]++", "");
  }

  /** Returns the offset of the first message in a normalised text, or -1. */
  static int findFirst(String text) {
    Matcher start = START.matcher(text);
    return start.find() ? start.start() : -1;
  }

  /** Parses a normalised text, or throws {@link BadInput} if it has too many messages or steps. */
  static List<AtsMessage> parse(String text, long stepsMax) {
    List<MatchResult> starts =
        START.matcher(text).results().limit(RouteFile.ITEMS_MAX + 1).toList();
    if (starts.size() > RouteFile.ITEMS_MAX) {
      throw new BadInput("import.too-many-items", RouteFile.ITEMS_MAX);
    }
    List<AtsMessage> messages = new ArrayList<>();
    int line = 1;
    int offset = 0;
    long steps = 0;
    for (int i = 0; i < starts.size(); i++) {
      MatchResult start = starts.get(i);
      for (; offset < start.start(); offset++) {
        line += text.charAt(offset) == '\n' ? 1 : 0;
      }
      int end = i + 1 < starts.size() ? starts.get(i + 1).start() : text.length();
      String rest = text.substring(start.end(), Math.min(end, start.end() + MESSAGE_LENGTH_MAX));
      String type = Objects.requireNonNullElse(start.group(1), start.group(2));
      messages.add(parseMessage(line, type, rest, start.group(1) != null));
      steps += stepCount(messages.getLast());
      if (steps > stepsMax) {
        throw new BadInput("import.too-little-memory", line);
      }
    }
    return List.copyOf(messages);
  }

  static long stepCount(AtsMessage message) {
    return message.plan() == null ? 1 : message.plan().steps().size();
  }

  private static AtsMessage parseMessage(int line, String type, String rest, boolean hasBracket) {
    String callSign = "";
    try {
      Matcher lineEnd = END_AT_LINE_END.matcher(rest);
      int end = rest.lastIndexOf(')');
      while (lineEnd.find()) {
        // A remark may have brackets of its own.
        if (rest.lastIndexOf('(', lineEnd.start()) <= rest.lastIndexOf(')', lineEnd.start() - 1)) {
          end = lineEnd.start();
          break;
        }
      }
      String body = (end < 0 ? rest : rest.substring(0, end)).replaceAll("\\s+", " ").strip();
      var parser = new AtsMessageParser(body, type.equals("FPL") ? 7 : 3);
      if (!List.of("FPL", "DLA", "CNL").contains(type)) {
        throw new BadInput(adviceFor(type), type);
      }
      callSign = parser.field(0, 7, "([A-Z\\d]{2,7})(?:/A\\d{4})?").group(1);
      if (end < 0 && hasBracket) {
        throw new BadInput("filed.cut-off");
      }
      return type.equals("FPL")
          ? parser.readPlan(line, callSign, DisclosureWords.mentionsBroad(body))
          : parser.readUpdate(line, type, callSign);
    } catch (BadInput e) {
      return new AtsMessage(line, type, callSign, "", null, "", null, null, false, e.sentence());
    }
  }

  private static String adviceFor(String type) {
    return switch (type) {
      case "CHG" -> "filed.other.change";
      case "DEP" -> "filed.other.departure";
      case "ARR" -> "filed.other.arrival";
      default -> "filed.other.message";
    };
  }

  private AtsMessage readPlan(int line, String callSign, boolean mentionsBroad) {
    var _ = field(1, 8, "[IVYZ] ?[SNGMX]?");
    String count = field(2, 9, "(\\d{1,2})? ?[A-Z][A-Z\\d]{1,3} ?/ ?[LMHJ]").group(1);
    Matcher departure = field(4, 13, "(?!AFIL)([A-Z]{4}) ?" + TIME);
    String route = field(5, 15, "[NKM]\\d.*").group();
    Matcher destination = field(6, 16, "([A-Z]{4}) ?(\\d\\d[0-5]\\d)((?: [A-Z]{4}){0,4})");
    var plan =
        new FiledPlan(
            count == null ? 1 : Math.max(1, Integer.parseInt(count)),
            FiledRouteParser.parse(
                new FiledRouteParser.Aerodrome(departure.group(1), item("DEP")),
                route,
                new FiledRouteParser.Aerodrome(destination.group(1), item("DEST")),
                item("DLE")),
            FiledRouteParser.durationOf(destination.group(2)),
            !destination.group(3).isEmpty());
    return new AtsMessage(
        line,
        "FPL",
        callSign,
        departure.group(1),
        FiledRouteParser.durationOf(departure.group(2)),
        destination.group(1),
        readDay(),
        plan,
        mentionsBroad,
        null);
  }

  private AtsMessage readUpdate(int line, String type, String callSign) {
    Matcher departure = field(1, 13, "([A-Z]{4}) ?" + TIME + (type.equals("CNL") ? "?" : ""));
    String destination = field(2, 16, "([A-Z]{4})(?:\\d{4})?").group(1);
    Duration time =
        departure.group(2) == null ? null : FiledRouteParser.durationOf(departure.group(2));
    return new AtsMessage(
        line, type, callSign, departure.group(1), time, destination, readDay(), null, false, null);
  }

  private Matcher field(int index, int number, String regex) {
    Matcher field = Pattern.compile(regex).matcher(index < fields.size() ? fields.get(index) : "");
    if (!field.matches()) {
      throw new BadInput("filed.field", number);
    }
    return field;
  }

  /** Returns the text of an item of field 18, or the empty string if there is none. */
  private String item(String key) {
    List<MatchResult> keys = ITEM_KEY.matcher(otherInformation).results().toList();
    List<String> values = new ArrayList<>();
    for (int i = 0; i < keys.size(); i++) {
      if (keys.get(i).group(1).equals(key)) {
        int end = i + 1 < keys.size() ? keys.get(i + 1).start() : otherInformation.length();
        values.add(
            otherInformation.substring(keys.get(i).end(), end).replaceAll("[- ]+", " ").strip());
      }
    }
    if (values.stream().distinct().count() > 1) {
      throw new BadInput("filed.item", key);
    }
    return values.isEmpty() ? "" : values.getFirst();
  }

  private @Nullable LocalDate readDay() {
    String text = item("DOF").split(" ", 2)[0];
    if (text.isEmpty() && !otherInformation.contains("DOF/")) {
      return null;
    }
    try {
      return LocalDate.parse(
          text.length() == 6 ? "20" + text : "", DateTimeFormatter.BASIC_ISO_DATE);
    } catch (DateTimeParseException _) {
      throw new BadInput("filed.item", "DOF");
    }
  }
}
