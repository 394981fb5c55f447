package hotline.api.view.traffic;

import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The data in a WARNING that a node has generated for two aircraft.
 *
 * <p>The message carries only English text, which every release can display. {@link #parse} accepts
 * a text only if all of it follows the generated wording, and retains every part that its sender
 * was free to choose. A page that shows this data therefore hides nothing that was signed.
 *
 * @param lost whether separation is already lost, rather than predicted to be
 * @param begins when the loss of separation begins, as in {@code 08:07:31Z}
 * @param marginFt the margin that applies if {@code heights} is {@code MIXED}; otherwise 0
 * @param radio the frequencies, as in {@code guard 121.5 MHz}; empty if there are none
 */
public record TrafficWarning(
    boolean lost,
    String begins,
    @Nullable Closest closest,
    AlertHeights heights,
    int marginFt,
    List<Aircraft> aircraft,
    String radio,
    List<AdviceClaim> advice) {
  /**
   * The question in every WARNING that a node drafts for an alert. The receiving console offers
   * answers that fit it. Released nodes send the same words, so they must not change.
   */
  public static final String QUESTION = "Is one yours? Say what it will do.";

  /** The words with which a WARNING begins to state what the sender's node has advised. */
  public static final String ADVICE_CLAIM = "Advice on our screen for our aircraft";

  private static final String TIME = "(?:[01]\\d|2[0-3]):[0-5]\\d:[0-5]\\dZ";
  private static final String FREQUENCY = "[\\w-]{1,64} \\d{1,5}(?:\\.\\d{1,3})? MHz";
  private static final Pattern TEXT =
      Pattern.compile(
          "(?:(?<lost>Separation is lost between two aircraft since)"
              + "|Two aircraft are predicted to lose separation at) (?<begins>"
              + TIME
              + ")(?:\\. Going straight on they are nearest at (?<at>"
              + TIME
              + "): (?<distance>\\d{1,4}\\.\\d NM) and (?<feet>\\d{1,6}) ft)?"
              + "(?:(?<geometric>\\. Their geometric heights were compared)"
              + "|\\. One reports only a geometric height, so a margin of (?<margin>\\d{1,6}) ft"
              + " applies)?\\. (?:One|(?<firstName>[A-Z0-9]{1,8})) is at (?<first>.{1,200}?)"
              + "\\. (?:The other|(?<secondName>[A-Z0-9]{1,8})) is at (?<second>.{1,200}?)\\. "
              + Pattern.quote(QUESTION)
              + "(?: Radio: (?<radio>%s(?:, %s){0,31})\\.)?".formatted(FREQUENCY, FREQUENCY)
              + "(?<advice> .{1,400})?");
  private static final Pattern MOTION =
      Pattern.compile(
          "(?:(?<bearing>\\d{3}°) (?<distance>\\d{1,5}\\.\\d NM) from"
              + " (?<point>[\\p{L}\\p{N} '’()/-]{1,64})"
              + "|(?<coordinates>\\d\\d°\\d\\d\\.\\d'[NS] \\d{3}°\\d\\d\\.\\d'[EW]))"
              + "(?:, (?<level>FL\\d{3}|-\\d{1,4} ft STD))?(?:, track (?<track>\\d{3}))?"
              + "(?:, (?<speed>\\d{1,4} kt))?(?:, geometric height (?<height>-?\\d{1,6} ft))?");
  private static final Pattern CLAIM =
      Pattern.compile(
          " "
              + ADVICE_CLAIM
              + " \\(the (?<which>first|second) one\\) at (?<since>"
              + TIME
              + "): (?<action>TURN (?:LEFT|RIGHT), TRACK (?=\\d)|(?:CLIMB TO|DESCEND TO|LEVEL OFF AT)"
              + " (?=FL)|MAINTAIN(?=\\.)|no safe manoeuvre(?=\\.))(?<target>(?:FL)?\\d{3})?\\.");

  /** The closest approach if both aircraft go straight on. */
  public record Closest(String at, String distance, int verticalFt) {}

  /**
   * One of the two aircraft.
   *
   * @param callSign null if the sender does not disclose it
   * @param motion its level, track and speed, as far as they are known
   */
  public record Aircraft(@Nullable String callSign, Sentence place, Sentence motion) {}

  /**
   * What the sender claims that its node has advised.
   *
   * @param aircraft the index of the aircraft, 0 or 1
   * @param action null if no safe manoeuvre was found
   */
  public record AdviceClaim(int aircraft, String since, @Nullable Sentence action) {}

  /** Returns the data in a text, or empty if any part of it is not the generated wording. */
  public static Optional<TrafficWarning> parse(String text) {
    Matcher all = TEXT.matcher(text);
    if (!all.matches()) {
      return Optional.empty();
    }
    Aircraft first = parseAircraft(all.group("firstName"), all.group("first"));
    Aircraft second = parseAircraft(all.group("secondName"), all.group("second"));
    Optional<List<AdviceClaim>> advice = parseClaims(optionalGroup(all, "advice"));
    if (first == null || second == null || advice.isEmpty()) {
      return Optional.empty();
    }
    String margin = all.group("margin");
    AlertHeights compared =
        all.group("geometric") == null ? AlertHeights.PRESSURE : AlertHeights.GEOMETRIC;
    return Optional.of(
        new TrafficWarning(
            all.group("lost") != null,
            all.group("begins"),
            all.group("at") == null
                ? null
                : new Closest(
                    all.group("at"), all.group("distance"), Integer.parseInt(all.group("feet"))),
            margin == null ? compared : AlertHeights.MIXED,
            margin == null ? 0 : Integer.parseInt(margin),
            List.of(first, second),
            optionalGroup(all, "radio"),
            advice.get()));
  }

  private static String optionalGroup(Matcher matcher, String name) {
    return Objects.requireNonNullElse(matcher.group(name), "");
  }

  private static @Nullable Aircraft parseAircraft(@Nullable String callSign, String text) {
    Matcher found = MOTION.matcher(text);
    if (!found.matches()) {
      return null;
    }
    Sentence place =
        found.group("point") == null
            ? Sentence.verbatim(found.group("coordinates"))
            : Sentence.of(
                "format.bearing-from",
                found.group("bearing"),
                found.group("distance"),
                found.group("point"));
    String track = found.group("track");
    String height = found.group("height");
    return new Aircraft(
        callSign,
        place,
        Sentence.join(
            ", ",
            List.of(
                optionalGroup(found, "level"),
                height == null ? "" : Sentence.of("traffic.warning.geometric", height),
                track == null ? "" : Sentence.of("aircraft.track", track),
                optionalGroup(found, "speed"))));
  }

  private static Optional<List<AdviceClaim>> parseClaims(String text) {
    List<AdviceClaim> claims = new ArrayList<>();
    Matcher found = CLAIM.matcher(text);
    while (found.regionStart() < text.length()) {
      if (!found.lookingAt()) {
        return Optional.empty();
      }
      String target = optionalGroup(found, "target");
      Sentence action =
          switch (found.group("action")) {
            case "TURN LEFT, TRACK " -> Sentence.of("advice.left-to", target);
            case "TURN RIGHT, TRACK " -> Sentence.of("advice.right-to", target);
            case "CLIMB TO " -> Sentence.of("advice.climb", target);
            case "DESCEND TO " -> Sentence.of("advice.descend", target);
            case "LEVEL OFF AT " -> Sentence.of("advice.level-off", target);
            case "MAINTAIN" -> Sentence.of("advice.maintain");
            default -> null;
          };
      int aircraft = found.group("which").equals("first") ? 0 : 1;
      claims.add(new AdviceClaim(aircraft, found.group("since"), action));
      found.region(found.end(), text.length());
    }
    return Optional.of(claims);
  }
}
