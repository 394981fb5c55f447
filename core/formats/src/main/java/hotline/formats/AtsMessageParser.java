package hotline.formats;

import static java.util.stream.Collectors.toUnmodifiableSet;

import hotline.text.BadInput;
import hotline.text.DisclosureWords;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Parses the messages of ICAO Doc 4444, Appendix 3. An error in one message does not affect the
 * others, and text that is not a message is returned as an error of its own.
 *
 * <p>Fields 18 and 19 can name persons, so only dates, places, times and {@linkplain PlanRemarks
 * numbers} are taken from them. An error gives the number of a faulty field, and never its text,
 * because a missing hyphen can move a remark into any field. Elements of the route are quoted only
 * after the fields on both sides of it have been recognised.
 */
final class AtsMessageParser {
  private static final Pattern ITEM_KEY = Pattern.compile("(?<![^ -])([A-Z][A-Z\\d]{0,9}) ?/");
  private static final String TIME = "((?:[01]\\d|2[0-3])[0-5]\\d|2400)";

  /** A key whose slash is missing, before a value of the right form. */
  private static final Pattern KEY_WITHOUT_SLASH =
      Pattern.compile(
          "(?<![A-Z])(?:(DOF)[ :=.]{0,3}(?=\\d)|(EET|DLE)[ :=]{1,3}(?=\\w{2,15}\\d{4}\\b)|(TAXI)[ :]{1,3}(?=\\d{4}\\b))");

  private static final String ESTIMATE_REGEX =
      "([A-Z]{2,5}\\d{0,6}|\\d[\\dNSEW]{1,14}) ?(\\d\\d[0-5]\\d)\\b";
  private static final Pattern ESTIMATE = Pattern.compile("\\G ?" + ESTIMATE_REGEX);
  private static final int ESTIMATES_MAX = 50;
  private static final int SCANNED_LENGTH_MAX = 20_000;
  private static final String CALL_SIGN_REGEX = "[A-Z\\d]{2,7}";

  /** The items that have a fixed form, or name a place other than the route. */
  private static final Pattern FIXED_ITEM =
      Pattern.compile(
          "(?<![^ -])(?:(?:EET|DLE) ?/(?: ?"
              + ESTIMATE_REGEX
              + "){1,50}"
              + "|(?:DOF|REG|SEL|CODE|PBN|TYP|TAXI|RVR|ORGN|E|P) ?/ ?\\w{1,30}"
              + "|(?:DEP|DEST|ALTN|RALT|TALT) ?/[^/]{0,60}?\\d[NS] ?\\d{3,7}[EW])");

  /** Field 13 of another message, which has lost its beginning. */
  private static final Pattern FURTHER_MESSAGE = Pattern.compile("- ?\\p{L}{4} ?\\d{4}Z? ?-");

  private static final Pattern DATE_KEY = Pattern.compile("DOF/|\\bDOF\\b");
  private static final Pattern WORD = Pattern.compile("[\\p{L}\\d]+");

  /** It is applied to Latin lookalikes, which turn the Russian word for cancelling into OTMEH. */
  private static final Pattern WORD_OF_CHANGE =
      Pattern.compile("\\b(?:CNL|CANCEL|DLA|DELAY|CHG|CHANGE|POSTPONE|DISREGARD)|OTMEH");

  /** Matches a Cyrillic letter before field 18, whose remarks may be in any language. */
  private static final Pattern CYRILLIC_FIELD =
      Pattern.compile("(?:[^-\\p{IsCyrillic}]*+-){0,6}+[^-\\p{IsCyrillic}]*+\\p{IsCyrillic}");

  private final List<String> fields;

  /** The text of field 18 and of any that follow it. A remark may contain hyphens. */
  private final String otherInformation;

  private AtsMessageParser(String body, int fieldCount) {
    fields = List.of(body.split(" ?- ?", fieldCount + 1));
    otherInformation =
        fields.size() > fieldCount
            ? KEY_WITHOUT_SLASH
                .matcher(fields.getLast())
                .replaceAll(key -> " " + key.group().replaceAll("\\W", "") + "/")
            : "";
  }

  /** Parses a normalised text, or throws {@link BadInput} if it has too many messages or steps. */
  static List<AtsMessage> parse(String text, long stepsMax) {
    List<AtsText.Part> parts = AtsText.split(text);
    List<AtsMessage> messages = new ArrayList<>();
    long steps = 0;
    for (AtsText.Part part : parts) {
      messages.add(parseMessage(part));
      steps += stepCount(messages.getLast());
      if (steps > stepsMax) {
        throw new BadInput("import.too-little-memory", part.line());
      }
    }
    Set<String> callSigns =
        messages.stream()
            .filter(it -> it.error() == null)
            .map(AtsMessage::callSign)
            .collect(toUnmodifiableSet());
    for (int i = 0; i < parts.size(); i++) {
      AtsMessage each = messages.get(i);
      if (each.error() != null) {
        Set<String> neighbours =
            messages.subList(Math.max(0, i - 1), Math.min(parts.size(), i + 2)).stream()
                .map(AtsMessage::callSign)
                .filter(callSigns::contains)
                .collect(toUnmodifiableSet());
        Set<String> concerns = findConcerned(parts.get(i), callSigns, neighbours);
        messages.set(i, refused(parts.get(i), each.callSign(), each.error(), concerns));
      }
    }
    return List.copyOf(messages);
  }

  /**
   * Returns the flights that an unusable part names. If it names none, but may be a change, it
   * concerns the messages beside it.
   */
  private static Set<String> findConcerned(
      AtsText.Part part, Set<String> callSigns, Set<String> neighbours) {
    String text = AtsText.withLatinLookalikes(part.text());
    boolean isMessage = !part.type().equals(AtsText.OTHER_TEXT);
    String names = isMessage ? text.split("[-/]", 2)[0].strip() : text;
    Set<String> named = new HashSet<>();
    String previous = "";
    for (Matcher word = WORD.matcher(names); word.find(); previous = word.group()) {
      // A space may have slipped into a call sign.
      Stream.of(word.group(), previous + word.group())
          .filter(callSigns::contains)
          .forEach(named::add);
    }
    boolean mayBeChange =
        isMessage
            ? List.of("DLA", "CNL", "CHG").contains(part.type()) && !names.matches(CALL_SIGN_REGEX)
            : !part.isComplete()
                || WORD_OF_CHANGE.matcher(text).find()
                || PlanRemarks.mayDescribeFlight(
                    part.text().substring(0, Math.min(text.length(), SCANNED_LENGTH_MAX)));
    if (mayBeChange && (named.isEmpty() || !part.isComplete())) {
      named.addAll(neighbours);
    }
    if (!isMessage && PlanRemarks.mentionsLocalTime(part.text())) {
      named.addAll(callSigns);
    }
    return Set.copyOf(named);
  }

  static long stepCount(AtsMessage message) {
    return message.plan() == null ? 1 : message.plan().steps().size();
  }

  private static AtsMessage parseMessage(AtsText.Part part) {
    String type = part.type();
    String callSign = "";
    try {
      if (!List.of("FPL", "DLA", "CNL").contains(type)) {
        throw new BadInput(
            adviceFor(type),
            type.equals(AtsText.OTHER_TEXT) ? Integer.toString(part.line()) : type);
      }
      String body = part.text().replaceAll("\\s+", " ").strip();
      var parser = new AtsMessageParser(body, type.equals("FPL") ? 7 : 3);
      callSign = parser.field(0, 7, "(" + CALL_SIGN_REGEX + ")(?:/A\\d{4})?").group(1);
      if (!part.isComplete() || FURTHER_MESSAGE.matcher(parser.otherInformation).find()) {
        throw new BadInput("filed.cut-off");
      }
      return type.equals("FPL")
          ? parser.readPlan(part.line(), callSign, DisclosureWords.mentionsBroad(body))
          : parser.readUpdate(part.line(), type, callSign);
    } catch (BadInput e) {
      boolean isCyrillic =
          CYRILLIC_FIELD.matcher(part.text()).lookingAt() && !type.equals(AtsText.OTHER_TEXT);
      Sentence error =
          isCyrillic || CyrillicNotams.FLIGHT_PLAN_PATTERN.matcher(part.text()).find()
              ? Sentence.of("filed.cyrillic")
              : e.sentence();
      return refused(part, callSign, error, Set.of());
    }
  }

  private static AtsMessage refused(
      AtsText.Part part, String callSign, Sentence error, Set<String> concerns) {
    return new AtsMessage(
        part.line(), part.type(), callSign, "", null, "", null, null, false, error, concerns);
  }

  private static String adviceFor(String type) {
    return switch (type) {
      case AtsText.OTHER_TEXT -> "filed.other.text";
      case "CHG" -> "filed.other.change";
      case "DEP" -> "filed.other.departure";
      case "ARR" -> "filed.other.arrival";
      default -> "filed.other.message";
    };
  }

  private AtsMessage readPlan(int line, String callSign, boolean mentionsBroad) {
    var _ = field(1, 8, "[IVYZ] ?[SNGMX]?");
    String count = field(2, 9, "(\\d{1,2})? ?[A-Z][A-Z\\d]{1,3} ?/ ?[LMHJ]").group(1);
    Matcher departure = field(4, 13, "([A-Z]{4}) ?" + TIME);
    if (departure.group(1).equals("AFIL")) {
      throw new BadInput("filed.airborne");
    }
    String route = field(5, 15, "[NKM]\\d.*").group();
    Matcher destination = field(6, 16, "([A-Z]{4}) ?(\\d\\d[0-5]\\d)((?: [A-Z]{4}){0,4})");
    List<FiledPlan.Step> steps =
        FiledRouteParser.parse(
            new FiledRouteParser.Aerodrome(departure.group(1), item("DEP")),
            route,
            new FiledRouteParser.Aerodrome(destination.group(1), item("DEST")),
            item("DLE"));
    var times =
        new PlanRemarks.FiledTimes(
            readDay(),
            FiledRouteParser.durationOf(departure.group(2)),
            FiledRouteParser.durationOf(destination.group(2)),
            steps.stream().map(FiledPlan.Step::stay).reduce(Duration.ZERO, Duration::plus));
    String taxi = item("TAXI").split(" ", 2)[0];
    var plan =
        new FiledPlan(
            count == null ? 1 : Math.max(1, Integer.parseInt(count)),
            steps,
            times.total(),
            !destination.group(3).isEmpty(),
            readEstimates(),
            taxi.matches("\\d\\d[0-5]\\d") ? FiledRouteParser.durationOf(taxi) : null,
            PlanRemarks.read(
                FIXED_ITEM.matcher(otherInformation).replaceAll(" "),
                times,
                List.of(departure.group(1), destination.group(1))));
    return new AtsMessage(
        line,
        "FPL",
        callSign,
        departure.group(1),
        times.offBlocks(),
        destination.group(1),
        times.day(),
        plan,
        mentionsBroad,
        null,
        Set.of());
  }

  /** Reads every {@code EET/} up to the first word that is not an estimate. */
  private List<FiledPlan.Estimate> readEstimates() {
    return items("EET").stream()
        .flatMap(text -> ESTIMATE.matcher(text).results())
        .limit(ESTIMATES_MAX)
        .map(each ->
            new FiledPlan.Estimate(
                each.group(1),
                FiledRouteParser.positionsIn(each.group(1)).findFirst().orElse(null),
                FiledRouteParser.durationOf(each.group(2))))
        .toList();
  }

  private AtsMessage readUpdate(int line, String type, String callSign) {
    Matcher departure = field(1, 13, "([A-Z]{4}) ?" + TIME + (type.equals("CNL") ? "?" : ""));
    String destination = field(2, 16, "([A-Z]{4})(?:\\d{4})?").group(1);
    Duration time =
        departure.group(2) == null ? null : FiledRouteParser.durationOf(departure.group(2));
    return new AtsMessage(
        line,
        type,
        callSign,
        departure.group(1),
        time,
        destination,
        readDay(),
        null,
        false,
        null,
        Set.of());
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
    List<String> values = items(key);
    if (values.stream().distinct().count() > 1) {
      throw new BadInput("filed.item", key);
    }
    return values.isEmpty() ? "" : values.getFirst();
  }

  private List<String> items(String key) {
    List<MatchResult> keys = ITEM_KEY.matcher(otherInformation).results().toList();
    List<String> values = new ArrayList<>();
    for (int i = 0; i < keys.size(); i++) {
      if (keys.get(i).group(1).equals(key)) {
        int end = i + 1 < keys.size() ? keys.get(i + 1).start() : otherInformation.length();
        values.add(
            otherInformation.substring(keys.get(i).end(), end).replaceAll("[- ]+", " ").strip());
      }
    }
    return values;
  }

  private @Nullable LocalDate readDay() {
    String text = item("DOF").split(" ", 2)[0];
    if (text.isEmpty() && !DATE_KEY.matcher(otherInformation).find()) {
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
