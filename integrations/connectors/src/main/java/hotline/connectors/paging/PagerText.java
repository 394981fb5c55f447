package hotline.connectors.paging;

import hotline.api.view.LineMode;
import hotline.text.Language;
import hotline.text.Sentence;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Composes the title, body and link of a pager message, for all kinds of receiver. A title consists
 * only of fixed texts, numbers and a party's name, so it is safe to use in a mail header. Free text
 * appears only in the body, where it is confined to one labelled line.
 *
 * @param party this node's party
 * @param withDetails whether texts, positions and call signs may be sent
 * @param publicUrl the base URL of the node's web console; null if messages have no link
 */
record PagerText(
    String party,
    String node,
    LineMode nodeMode,
    Language language,
    boolean withDetails,
    @Nullable URI publicUrl,
    InstantSource clock) {
  private static final int ALARM_DETAIL_CODE_POINTS_MAX = 300;

  /**
   * The limit on the total size of a page's details, in UTF-8. With the fixed texts, the body then
   * fits into the 4,096 bytes of an ntfy message.
   */
  private static final int DETAILS_BYTES_MAX = 2_000;

  private static final int DETAIL_COUNT_MAX = 10;

  /** Matches line breaks, control characters, and characters that change the text's direction. */
  private static final Pattern UNSAFE_CHARACTERS =
      Pattern.compile("[\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}\\u202A-\\u202E\\u2066-\\u2069]+");

  private static final DateTimeFormatter TIME_FORMAT =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  LineMode modeOf(PagerMessage message) {
    PagedAlarm alarm = message.alarm();
    return alarm == null ? nodeMode : alarm.mode();
  }

  /**
   * Returns the name of the message's operating mode in lower case, such as {@code live} or {@code
   * exercise}.
   */
  String modeNameOf(PagerMessage message) {
    return modeOf(message).name().toLowerCase(Locale.ROOT);
  }

  /**
   * Returns a one-line summary of the message. During an exercise or a test, the summary begins
   * with the name of that mode in brackets.
   */
  String title(PagerMessage message) {
    PagedAlarm alarm = message.alarm();
    Sentence title =
        alarm == null
            ? Sentence.displayNameOf("paging.title", message.type())
            : switch (message.type()) {
              case ALARM_REPEATED -> Sentence.of("paging.repeated", describeAlarm(alarm));
              case ALARM_ACKNOWLEDGED -> Sentence.of("paging.acknowledged", describeAlarm(alarm));
              case ALARM_ENDED -> Sentence.of("paging.ended", describeAlarm(alarm));
              case ALARM_RAISED, HEARTBEAT, TEST -> describeAlarm(alarm);
            };
    return toSingleLine(exerciseOrTestPrefix(message) + language.format(title));
  }

  private String exerciseOrTestPrefix(PagerMessage message) {
    LineMode mode = modeOf(message);
    return mode == LineMode.LIVE
        ? ""
        : "[" + language.format(Sentence.displayNameOf("frame.mode", mode)) + "] ";
  }

  private static Sentence describeAlarm(PagedAlarm alarm) {
    Sentence ofKind =
        switch (alarm.kind()) {
          case STOP, DISTRESS, WARNING ->
              Sentence.of("paging.alarm.message", alarm.kind().name(), alarm.party());
          case QUESTION -> Sentence.of("paging.alarm.question", alarm.party());
          case CALL -> Sentence.of("paging.alarm.call", alarm.party());
          case TRAFFIC -> Sentence.of("paging.alarm.traffic");
          case PROXIMITY -> Sentence.of("paging.alarm.proximity");
          case OFF_PLAN -> Sentence.of("paging.alarm.off-plan", alarm.party());
          case CONFLICT -> Sentence.of("paging.alarm.conflict");
          case SUSPENSION -> Sentence.of("paging.alarm.suspension", alarm.party());
          case FAULT, MAINTENANCE -> Sentence.of("paging.alarm.fault");
          case OTHER -> Sentence.of("paging.alarm.other");
        };
    Sentence plain = Objects.requireNonNullElse(alarm.headline(), ofKind);
    // A WARNING that lifts (cancels) a STOP normally has its own title. A summary of several
    // WARNINGs uses the ordinary title, because it may also include WARNINGs that lift nothing.
    Sentence subject =
        switch (alarm.variant()) {
          case PLAIN -> plain;
          case UNVERIFIED -> Sentence.of("paging.alarm.unverified", plain);
          case LIFTING ->
              alarm.isGroupSummary() ? plain : Sentence.of("paging.alarm.lifting", alarm.party());
          case LOST -> Sentence.of("paging.alarm.lost");
        };
    if (alarm.isReported()) {
      subject = Sentence.of("paging.alarm.reported", subject, alarm.party());
    }
    return alarm.count() > 1 ? Sentence.of("paging.alarm.flood", subject, alarm.count()) : subject;
  }

  /** Returns the body of a message, without the link. */
  String body(PagerMessage message) {
    List<Sentence> lines = new ArrayList<>();
    PagedAlarm alarm = message.alarm();
    AlarmOutcome outcome = message.outcome();
    if (alarm == null) {
      lines.add(Sentence.of("paging.body.no-alarm", party));
    } else {
      String time = TIME_FORMAT.format(alarm.time());
      lines.add(
          Sentence.of(alarm.count() > 1 ? "paging.body.flood" : "paging.body.alarm", party, time));
      lines.add(
          outcome == null
              ? alarm.kind() == PagedKind.MAINTENANCE
                  ? Sentence.of("paging.body.maintenance")
                  : Sentence.of("paging.body.sounding")
              : describeOutcome(outcome, message));
      details(message).forEach(each -> lines.add(Sentence.of("paging.body.detail", each)));
    }
    return exerciseOrTestPrefix(message)
        + String.join("\n", lines.stream().map(language::format).toList());
  }

  private static Sentence describeOutcome(AlarmOutcome outcome, PagerMessage message) {
    Instant at = outcome.at();
    String time = TIME_FORMAT.format(at == null ? message.created() : at);
    String by = outcome.by();
    return switch (outcome.cause()) {
      case ACKNOWLEDGED ->
          by == null
              ? Sentence.of("paging.body.answered", time)
              : Sentence.of(
                  "paging.body.acknowledged", truncateAlarmDetail(toSingleLine(by)), time);
      case LIFTED -> Sentence.of("paging.body.lifted", time);
      case OVER ->
          Objects.requireNonNull(message.alarm()).kind() == PagedKind.MAINTENANCE
              ? Sentence.of("paging.body.repaired")
              : Sentence.of("paging.body.over");
    };
  }

  /**
   * Returns the alarm's texts, positions and call signs if the settings allow them to be sent, and
   * otherwise an empty list.
   */
  List<String> details(PagerMessage message) {
    PagedAlarm alarm = message.alarm();
    if (alarm == null || !withDetails) {
      return List.of();
    }
    List<String> details = new ArrayList<>();
    int bytes = 0;
    for (String each : alarm.details()) {
      String detail = truncateAlarmDetail(toSingleLine(each));
      bytes += detail.getBytes(StandardCharsets.UTF_8).length;
      if (bytes > DETAILS_BYTES_MAX || details.size() == DETAIL_COUNT_MAX) {
        details.add("…");
        break;
      }
      details.add(detail);
    }
    return details;
  }

  /**
   * Returns the URL of the console page that shows the alarm. Opening the URL does not acknowledge
   * the alarm.
   */
  Optional<String> link(PagerMessage message) {
    PagedAlarm alarm = message.alarm();
    return Optional.ofNullable(publicUrl)
        .map(origin -> origin + (alarm == null ? "/connectors" : alarm.path()));
  }

  private static String toSingleLine(String text) {
    return UNSAFE_CHARACTERS.matcher(text).replaceAll(" ").strip();
  }

  private static String truncateAlarmDetail(String text) {
    return text.codePointCount(0, text.length()) <= ALARM_DETAIL_CODE_POINTS_MAX
        ? text
        : text.substring(0, text.offsetByCodePoints(0, ALARM_DETAIL_CODE_POINTS_MAX)) + "…";
  }
}
