package hotline.node.watch.alert;

import hotline.api.alarm.PagingTopic;
import hotline.api.query.TodoApi;
import hotline.api.query.TodoApi.Acknowledgement;
import hotline.api.query.TodoItem;
import hotline.api.request.TodoRequest;
import hotline.api.view.traffic.AlertAlarm;
import hotline.api.view.traffic.DangerOccurrence;
import hotline.api.view.traffic.PredictedMiss;
import hotline.node.base.Micros;
import hotline.safetynet.danger.Danger;
import hotline.safetynet.danger.DangerEvent;
import hotline.safetynet.danger.DangerKind;
import hotline.safetynet.danger.DangerRegister;
import hotline.safetynet.danger.Dangers;
import hotline.safetynet.danger.Outlook;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Relates dangers to their items in the to-do list, which holds the acknowledgements of their
 * sounds. Each revision of a danger has a key of its own. This class is thread-safe.
 */
public final class DangerItems {
  private final TodoApi todo;
  private final DangerRegister register;
  private final InstantSource clock;

  DangerItems(TodoApi todo, DangerRegister register, InstantSource clock) {
    this.register = register;
    this.clock = clock;
    this.todo = todo;
  }

  /** Returns how the list knows the latest revision of a danger. */
  public static DangerOccurrence occurrenceOf(Danger danger) {
    return new DangerOccurrence(
        keyOf(danger, danger.revision()),
        danger.cause(),
        danger.lossCause().orElse(null),
        danger.soundsAfterItsEnd() || !danger.departed().isEmpty() ? danger.departed() : null,
        danger.facts().isQuiet() ? true : null,
        missOf(danger));
  }

  private static @Nullable PredictedMiss missOf(Danger danger) {
    Outlook outlook = danger.facts().outlook();
    if (!danger.isOpen() || outlook == null || outlook.threat() == null || outlook.miss() == null) {
      return null;
    }
    return new PredictedMiss(
        PredictedMiss.MissThreat.valueOf(outlook.threat().name()),
        Micros.toInstant(outlook.miss().atUs()),
        outlook.miss().horizontalMm(),
        outlook.miss().verticalFt());
  }

  /** Returns the id of a danger that rests on a report. It changes with the revision. */
  public static String reportedIdOf(Danger danger, int revision) {
    String area = danger.kind() == DangerKind.REPORTED_AREA ? "-area-" : "-";
    return danger.party() + "-" + danger.raisedUs() + area + danger.number() + "." + revision;
  }

  /** Each prefix has its own rows in the list, so that one source cannot crowd out another. */
  private static String keyOf(Danger danger, int revision) {
    return switch (danger.kind()) {
      case ALERT ->
          (danger.facts().isQuiet() && revision == danger.revision()
                  ? "traffic-silent:"
                  : danger.has(DangerEvent.Type.CONTACT_LOST, revision)
                      ? "contact-lost:"
                      : "traffic:")
              + danger.number()
              + (revision == 1 ? "" : "." + revision);
      case AIRCRAFT_LOSS, DEVIATION, EMERGENCY, OTHER_LEVELS, ARRANGEMENT_BREACH ->
          "aircraft-"
              + danger.kind().name().toLowerCase(Locale.ROOT)
              + ":"
              + danger.number()
              + "."
              + revision;
      case AREA -> "proximity:" + danger.number() + "." + revision;
      case REPORTED_ALERT, REPORTED_AREA ->
          "reported-" + danger.party() + ":" + reportedIdOf(danger, revision);
    };
  }

  /** Returns the acknowledgement of a danger's latest revision. */
  public Optional<Acknowledgement> acknowledgementOf(Danger danger) {
    if (danger.facts().isQuiet()) {
      // The list needs no acknowledgement of a silent danger, so only its history has one.
      return danger
          .latest(DangerEvent.Type.ACKNOWLEDGED)
          .filter(each -> each.revision() == danger.revision())
          .map(each -> new Acknowledgement(each.name(), Micros.toInstant(each.atUs())));
    }
    return find(danger, danger.revision());
  }

  /** Returns the acknowledgement in the history of a danger that is no longer open. */
  public static Optional<Acknowledgement> finalAcknowledgementOf(Danger danger) {
    return danger
        .latest(DangerEvent.Type.ACKNOWLEDGED)
        .filter(each -> !danger.isOpen() && each.revision() == danger.revision())
        .map(each ->
            new Acknowledgement(
                each.name().isEmpty() ? null : each.name(), Micros.toInstant(each.atUs())));
  }

  private Optional<Acknowledgement> find(Danger danger, int revision) {
    PagingTopic topic =
        switch (danger.kind()) {
          case AREA -> PagingTopic.PROXIMITY;
          case ALERT, REPORTED_ALERT, REPORTED_AREA -> PagingTopic.TRAFFIC;
          case AIRCRAFT_LOSS, DEVIATION, EMERGENCY, OTHER_LEVELS, ARRANGEMENT_BREACH ->
              PagingTopic.OFF_PLAN;
        };
    return todo.findAcknowledgement(TodoItem.occurrenceIdOf(topic, keyOf(danger, revision)));
  }

  public static AlertAlarm alarmOf(Danger danger, boolean isAcknowledged) {
    if (isAcknowledged) {
      return AlertAlarm.ACCEPTED;
    }
    return danger.hasEnded() ? AlertAlarm.RETURNED : AlertAlarm.UNACCEPTED;
  }

  /** Acknowledges these revisions, unless an officer has done so already. */
  public void acknowledge(List<Danger> dangers, String officer) {
    long nowUs = Micros.fromInstant(clock.instant());
    dangers.stream()
        .filter(each -> each.facts().isQuiet() && acknowledgementOf(each).isEmpty())
        .collect(
            Collectors.groupingBy(
                each -> register.of(each.kind(), each.party()),
                Collectors.toMap(
                    Danger::number,
                    each ->
                        new DangerEvent(
                            DangerEvent.Type.ACKNOWLEDGED, nowUs, each.revision(), officer, ""),
                    (first, _) -> first)))
        .forEach(Dangers::record);
    List<String> keys =
        dangers.stream()
            .filter(each -> !each.facts().isQuiet() && acknowledgementOf(each).isEmpty())
            .map(each -> occurrenceOf(each).key())
            .toList();
    if (!keys.isEmpty()) {
      // The list acknowledges only what it contains, and may not have been read for a while.
      List<String> listed =
          todo.readList(TodoApi.Patience.BRIEF).items().stream()
              .flatMap(each -> each.parts().stream())
              .map(TodoItem::key)
              .toList();
      if (!listed.containsAll(keys)) {
        var _ = todo.readList(TodoApi.Patience.LONG);
      }
      var _ = todo.acknowledge(new TodoRequest.AcknowledgeItems(keys, "", officer));
    }
  }

  /** Copies new acknowledgements into the histories. A revision may have been replaced since. */
  void recordAcknowledgements(Dangers dangers) {
    Map<Long, DangerEvent> events = new HashMap<>();
    for (Danger each : dangers.list()) {
      for (int revision : new int[] {each.revision() - 1, each.revision()}) {
        if (revision > 0 && !each.has(DangerEvent.Type.ACKNOWLEDGED, revision)) {
          find(each, revision)
              .ifPresent(by ->
                  events.put(
                      each.number(),
                      new DangerEvent(
                          DangerEvent.Type.ACKNOWLEDGED,
                          Micros.fromInstant(by.at()),
                          revision,
                          Objects.requireNonNullElse(by.officer(), ""),
                          "")));
        }
      }
    }
    if (!events.isEmpty()) {
      dangers.record(events);
    }
  }
}
