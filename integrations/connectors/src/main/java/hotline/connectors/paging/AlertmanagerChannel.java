package hotline.connectors.paging;

import hotline.connectors.spi.SettingsTable;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Sends alerts to one Prometheus Alertmanager, using version 2 of its API. Alertmanager identifies
 * an alert by its labels, so all messages about one alarm have the same labels. The labels omit the
 * connector's name, so that an Alertmanager cluster can deduplicate the alerts that its members
 * receive.
 */
final class AlertmanagerChannel extends JsonPostChannel {
  /**
   * The interval at which a firing alert is resent, because Alertmanager loses its alerts on
   * restart.
   */
  static final Duration RESEND_INTERVAL = Duration.ofSeconds(30);

  /**
   * How long a resolved alert is resent. If this node's clock is ahead, Alertmanager takes the
   * first resolution for an alert that is still firing, and retains the alert's earlier, longer
   * validity. Only a copy that arrives after its {@code endsAt} resolves the alert.
   */
  static final Duration RESOLVED_RESEND_PERIOD = Duration.ofMinutes(5);

  /**
   * How long an alert remains firing unless it is sent again. With Alertmanager's default of five
   * minutes, an unacknowledged STOP would be reported as resolved five minutes after the node had
   * crashed.
   */
  private static final Duration ALARM_VALIDITY = Duration.ofHours(1);

  private static final Duration TEST_ALERT_VALIDITY = Duration.ofMinutes(2);
  private static final int HEARTBEAT_INTERVALS_UNTIL_EXPIRY = 3;
  private static final String API_PATH = "/api/v2/alerts";

  record Settings(HttpReceiver http, Duration heartbeatValidity) implements Receiver {
    static Settings parse(SettingsTable table, @Nullable Duration heartbeat) {
      HttpReceiver http = HttpReceiver.parse(table, "https://alertmanager.example.org:9093");
      if (http.uri().getRawQuery() != null || http.uri().getRawPath().contains("/api/")) {
        throw SettingsTable.invalid("url", "give the server's URL without " + API_PATH);
      }
      return new Settings(
          http,
          heartbeat == null
              ? Duration.ZERO
              : heartbeat.multipliedBy(HEARTBEAT_INTERVALS_UNTIL_EXPIRY));
    }

    @Override
    public ReceiverEndpoint endpoint() {
      return http.endpoint();
    }

    @Override
    public PagerChannel open(PagerText text) {
      return new AlertmanagerChannel(this, text);
    }
  }

  private final Settings settings;
  private final PagerText text;

  private AlertmanagerChannel(Settings settings, PagerText text) {
    super(settings.http());
    this.settings = settings;
    this.text = text;
  }

  @Override
  public void send(PagerMessage message) throws DeliveryFailure {
    ArrayNode alerts = JsonNodeFactory.instance.arrayNode();
    ObjectNode alert = alerts.addObject();
    putLabels(alert.putObject("labels"), message);
    ObjectNode annotations = alert.putObject("annotations");
    annotations.put("summary", text.title(convertRepeatToInitialPage(message)));
    annotations.put("description", text.body(message));
    AlarmOutcome outcome = message.outcome();
    if (outcome != null && outcome.by() != null) {
      annotations.put("acknowledged_by", outcome.by());
    }
    text.link(message).ifPresent(link -> alert.put("generatorURL", link));
    // If startsAt were omitted, Alertmanager would set it to endsAt, which is in the future.
    Instant now = text.clock().instant();
    Instant start = alertStartTime(message, now);
    alert.put("startsAt", start.toString());
    // Every copy of a resolution has the same end, so that the end eventually lies in the past.
    alert.put("endsAt", (outcome == null ? now : start).plus(alertValidityOf(message)).toString());
    String server = settings.http().url().value().replaceFirst("/+$", "");
    post(URI.create(server + API_PATH), toBytes(alerts), Map.of());
  }

  /**
   * Converts a reminder about an alarm into the message that first announces the alarm, so that the
   * alert's title does not change. Alertmanager treats a reminder as a refresh of the same alert.
   */
  private static PagerMessage convertRepeatToInitialPage(PagerMessage message) {
    return message.type() == PagerMessage.EventType.ALARM_REPEATED
        ? PagerMessage.of(PagerMessage.EventType.ALARM_RAISED, message.created(), message.alarm())
        : message;
  }

  private void putLabels(ObjectNode labels, PagerMessage message) {
    PagedAlarm alarm = message.alarm();
    String name = alarm == null ? message.type().name() : alarm.kind().name();
    labels.put("alertname", "Hotline" + toCamelCase(name));
    labels.put("service", "hotline").put("party", text.party()).put("node", text.node());
    labels.put("mode", text.modeNameOf(message));
    if (alarm != null) {
      labels.put("alarm", alarm.id());
      labels.put("severity", alarm.kind().isCritical() ? "critical" : "warning");
      if (alarm.party() != null) {
        labels.put("from", alarm.party());
      }
    } else if (message.type() == PagerMessage.EventType.TEST) {
      labels.put("alarm", message.id()).put("severity", "critical");
    } else {
      labels.put("severity", "none");
    }
  }

  /** Converts a name such as {@code OFF_PLAN} to {@code OffPlan}. */
  private static String toCamelCase(String constantName) {
    return Stream.of(constantName.split("_"))
        .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
        .collect(Collectors.joining());
  }

  /**
   * Returns an alert's {@code startsAt} time: the creation time of the message, but no later than
   * {@code now}. The limit is needed because Alertmanager refuses an alert that starts after its
   * end. If it is sent several start times for one alert, it retains the earliest.
   */
  private static Instant alertStartTime(PagerMessage message, Instant now) {
    return message.created().isBefore(now) ? message.created() : now;
  }

  private Duration alertValidityOf(PagerMessage message) {
    return switch (message.type()) {
      case ALARM_RAISED, ALARM_REPEATED -> ALARM_VALIDITY;
      case ALARM_ACKNOWLEDGED, ALARM_ENDED -> Duration.ZERO;
      case HEARTBEAT -> settings.heartbeatValidity();
      case TEST -> TEST_ALERT_VALIDITY;
    };
  }
}
