package hotline.line.message;

import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.base.Reference;
import hotline.line.base.UtcText;
import hotline.line.body.Address;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.message.Arrangement.EndReason;
import hotline.line.message.Arrangement.Level;
import hotline.line.message.Arrangement.Region;
import hotline.record.statement.StatementId;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Builds and recognises the messages that propose and end an {@link Arrangement}
 * (spec/arrangements.md). They are ordinary messages with a fixed wording, so an officer can read
 * and answer them as they are.
 *
 * <p>A message is a proposal only if formatting what was parsed reproduces it exactly. Anything
 * else is an ordinary question, so nothing that an officer has added is hidden.
 */
public final class ArrangementText {

  private static final String PROPOSAL_PREFIX = "ARRANGEMENT: ";
  private static final String END_PREFIX = "ARRANGEMENT ENDED: ";

  /** The sentence with which release 0.10.0 ended a proposal. Records contain it. */
  private static final String FORMER_SUFFIX =
      " Hotline 0.9.0 and earlier will still show the conflict as unresolved.";

  private static final long NAUTICAL_MILE_MM = 1_852_000;

  private static final Pattern PROPOSAL_PATTERN =
      Pattern.compile(
          "ARRANGEMENT: we propose how \\S+ and \\S+ pass within (?<radius>\\d{1,4}) NM of \\S+ \\S+,"
              + " (?<floor>GND|FL\\d{3,4}) to (?<ceiling>UNL|FL\\d{3,4}), from (?<start>\\S{20})"
              + " until (?<end>\\S{20})\\. (?:"
              + "(?<upper>\\S+) stays at or above (?<above>[\\w ]{5,14}), and \\S+ at or below"
              + " (?<below>[\\w ]{5,14})\\."
              + "|(?<first>\\S+) has left by (?<left>\\S{20}), and \\S+ does not enter before"
              + " (?<enters>\\S{20})\\."
              + "|In words, which only the officers judge: \"(?<words>.{1,"
              + Arrangement.WORDS_LENGTH_MAX
              + "})\") AFFIRM agrees.*");

  private static final Pattern END_PATTERN =
      Pattern.compile(END_PREFIX + "([^\\[]*)\\. Tell your pilot\\. \\[([0-9a-f]{64})]");

  private ArrangementText() {}

  /** Returns the QUERY that proposes an arrangement to a party. */
  public static MessageBody.Message proposal(
      Arrangement arrangement, String party, long replyByUs) {
    return proposal(arrangement, party, replyByUs, "");
  }

  private static MessageBody.Message proposal(
      Arrangement arrangement, String party, long replyByUs, String suffix) {
    Region region = arrangement.region();
    String text =
        PROPOSAL_PREFIX
            + "we propose how %s and %s pass within %s NM of %s, %s to %s, from %s until %s. %s"
                .formatted(
                    Reference.ofNotice(arrangement.proposer().entity()),
                    Reference.ofNotice(arrangement.addressee().entity()),
                    region.place().radiusMm() / NAUTICAL_MILE_MM,
                    KeepOutText.formatPoint(region.place().centre()),
                    KeepOutText.formatFloor(region.band()),
                    KeepOutText.formatCeiling(region.band()),
                    UtcText.toInstant(region.period().startUs()),
                    UtcText.toInstant(region.period().endUs()),
                    formatMethod(arrangement))
            + " AFFIRM agrees, and NEGATIVE declines."
            + suffix;
    return new MessageBody.Message(
        Kind.QUERY,
        List.of(new Address(party, Optional.empty())),
        Optional.of(replyByUs),
        Optional.of(text),
        Optional.of("en"),
        Optional.of(region.place().centre()),
        Optional.empty(),
        List.of(arrangement.proposer(), arrangement.addressee()));
  }

  private static String formatMethod(Arrangement arrangement) {
    return switch (arrangement.method()) {
      case Arrangement.Vertical(EntityId upper, Level atOrAbove, Level atOrBelow) ->
          "%s stays at or above %s, and %s at or below %s."
              .formatted(
                  Reference.ofNotice(upper),
                  atOrAbove.text(),
                  Reference.ofNotice(arrangement.otherThan(upper)),
                  atOrBelow.text());
      case Arrangement.Sequential(EntityId first, long leftByUs, long notBeforeUs) ->
          "%s has left by %s, and %s does not enter before %s."
              .formatted(
                  Reference.ofNotice(first),
                  UtcText.toInstant(leftByUs),
                  Reference.ofNotice(arrangement.otherThan(first)),
                  UtcText.toInstant(notBeforeUs));
      case Arrangement.InWords(String words) ->
          "In words, which only the officers judge: \"" + words + '"';
    };
  }

  /**
   * Returns the message that ends an arrangement.
   *
   * @param kind a WARNING, which sounds and passes a suspension, or a TEXT
   */
  public static MessageBody.Message end(
      Kind kind, StatementId proposal, EndReason reason, String party, List<NoticeRef> flights) {
    return new MessageBody.Message(
        kind,
        List.of(new Address(party, Optional.empty())),
        Optional.empty(),
        Optional.of(END_PREFIX + wordsOf(reason) + ". Tell your pilot. [" + proposal + "]"),
        Optional.of("en"),
        Optional.empty(),
        Optional.empty(),
        flights);
  }

  private static String wordsOf(EndReason reason) {
    return switch (reason) {
      case OFFICER -> "we no longer keep to it";
      case LAPSED -> "it was agreed too late";
      case AMENDED -> "a flight was amended other than in time";
      case OFF_PLAN -> "a flight has left its plan";
      case LEFT_PLACE -> "the conflict has left its place";
      case LEFT_BAND -> "the conflict has left its band";
      case LEFT_PERIOD -> "the conflict has left its period";
      case DOES_NOT_FIT -> "it does not fit the declared flights";
    };
  }

  /** Returns the meaning of a message that proposes or ends an arrangement. */
  static Optional<MessageMeaning> parse(MessageBody.Message message) {
    String text = message.text().orElse("");
    if (message.kind() == Kind.QUERY) {
      return text.startsWith(PROPOSAL_PREFIX) ? parseProposal(message, text) : Optional.empty();
    }
    return (message.kind() == Kind.WARNING || message.kind() == Kind.TEXT)
            && text.startsWith(END_PREFIX)
        ? parseEnd(text)
        : Optional.empty();
  }

  /** Returns whether a text is the wording that ends an arrangement. */
  public static boolean isEnd(String text) {
    return parseEnd(text).isPresent();
  }

  private static Optional<MessageMeaning> parseEnd(String text) {
    Matcher parts = END_PATTERN.matcher(text);
    if (!parts.matches()) {
      return Optional.empty();
    }
    StatementId proposal = StatementId.of(HexFormat.of().parseHex(parts.group(2)));
    return Arrays.stream(EndReason.values())
        .filter(reason -> wordsOf(reason).equals(parts.group(1)))
        .findFirst()
        .map(reason -> new MessageMeaning.ArrangementEnd(proposal, reason));
  }

  private static Optional<MessageMeaning> parseProposal(MessageBody.Message message, String text) {
    Matcher parts = PROPOSAL_PATTERN.matcher(text);
    if (!parts.matches()
        || message.to().size() != 1
        || message.notices().size() != 2
        || message.replyByUs().isEmpty()
        || message.position().isEmpty()) {
      return Optional.empty();
    }
    NoticeRef proposer = message.notices().getFirst();
    NoticeRef addressee = message.notices().getLast();
    String party = message.to().getFirst().party();
    try {
      var arrangement =
          new Arrangement(
              proposer,
              addressee,
              parseRegion(parts, message.position().get()),
              parseMethod(parts, proposer.entity(), addressee.entity()));
      // With two equal references, the text would not say which flight does what.
      boolean isAmbiguous =
          Reference.ofNotice(proposer.entity()).equals(Reference.ofNotice(addressee.entity()));
      String suffix = text.endsWith(FORMER_SUFFIX) ? FORMER_SUFFIX : "";
      return !isAmbiguous
              && proposal(arrangement, party, message.replyByUs().get(), suffix).equals(message)
          ? Optional.of(new MessageMeaning.ArrangementProposal(arrangement, party))
          : Optional.empty();
    } catch (IllegalArgumentException | DateTimeException _) {
      return Optional.empty();
    }
  }

  private static Region parseRegion(Matcher parts, Position centre) {
    Datum datum = Datum.STANDARD_PRESSURE;
    String floor = parts.group("floor");
    String ceiling = parts.group("ceiling");
    return new Region(
        new Circle(centre, Long.parseLong(parts.group("radius")) * NAUTICAL_MILE_MM),
        new HeightBand(
            datum,
            floor.equals("GND") ? datum.least() : parseLevel(floor).feet(),
            ceiling.equals("UNL") ? datum.most() : parseLevel(ceiling).feet()),
        new TimeInterval(parseTimeUs(parts.group("start")), parseTimeUs(parts.group("end"))));
  }

  private static Arrangement.Method parseMethod(
      Matcher parts, EntityId proposer, EntityId addressee) {
    String ofProposer = Reference.ofNotice(proposer);
    if (parts.group("upper") != null) {
      return new Arrangement.Vertical(
          ofProposer.equals(parts.group("upper")) ? proposer : addressee,
          parseLevel(parts.group("above")),
          parseLevel(parts.group("below")));
    }
    if (parts.group("first") != null) {
      return new Arrangement.Sequential(
          ofProposer.equals(parts.group("first")) ? proposer : addressee,
          parseTimeUs(parts.group("left")),
          parseTimeUs(parts.group("enters")));
    }
    return new Arrangement.InWords(parts.group("words"));
  }

  private static Level parseLevel(String text) {
    return findLevel(text).orElseThrow(() -> new IllegalArgumentException("invalid level"));
  }

  /** Parses the result of {@link Level#text}. */
  public static Optional<Level> findLevel(String text) {
    if (text.matches("FL\\d{3,4}")) {
      return Optional.of(new Level(100 * Long.parseLong(text.substring(2)), false));
    }
    return text.matches("\\d{1,6} ft AMSL")
        ? Optional.of(new Level(Long.parseLong(text.substring(0, text.indexOf(' '))), true))
        : Optional.empty();
  }

  private static long parseTimeUs(String text) {
    return Instant.parse(text).getEpochSecond() * 1_000_000;
  }
}
