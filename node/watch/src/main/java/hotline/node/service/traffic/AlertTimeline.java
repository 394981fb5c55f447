package hotline.node.service.traffic;

import hotline.api.view.traffic.AlertViews;
import hotline.api.view.traffic.TrafficViews;
import hotline.node.service.common.AircraftText;
import hotline.safetynet.danger.Danger;
import hotline.safetynet.danger.DangerEvent;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Words the history of an alert for its page. */
final class AlertTimeline {
  private AlertTimeline() {}

  static List<AlertViews.Event> of(TrafficViews.Alert view, Danger alert) {
    List<AlertViews.Event> all = new ArrayList<>();
    alert
        .events()
        .forEach(each -> add(all, AircraftText.toInstant(each.atUs()), describe(each, alert)));
    TrafficViews.Life life = view.life();
    add(all, life.accepted(), Sentence.of("alert.event.accepted", life.acceptedBy()));
    add(
        all,
        life.warningAccepted(),
        Sentence.of("alert.event.warning-accepted", life.warningAcceptedBy()));
    add(all, life.nuisance(), Sentence.of("alert.event.nuisance", life.nuisanceBy()));
    all.sort(Comparator.comparing(AlertViews.Event::at));
    return all;
  }

  /** Returns null for what the page shows in another way. */
  private static @Nullable Sentence describe(DangerEvent event, Danger alert) {
    boolean isFirst = event.revision() == 1;
    return switch (event.type()) {
      case RAISED ->
          isFirst
              ? Sentence.of(
                  "alert.event.raised",
                  Sentence.displayNameOf("alert.cause", alert.situation().cause()))
              : Sentence.of("alert.event.returned");
      case INFRINGED -> Sentence.of("alert.event.lost");
      case COLLISION_COURSE -> isFirst ? null : Sentence.of("alert.event.collision-course");
      case CONTACT_LOST -> Sentence.of("alert.event.contact-lost");
      case ADVICE_CHANGED -> Sentence.of("alert.event.advice-changed");
      case ENDED -> Sentence.of("alert.event.past");
      case ACKNOWLEDGED ->
          event.revision() == alert.revision()
              ? null
              : Sentence.of("alert.event.accepted", event.name().isEmpty() ? "?" : event.name());
      case WARNED ->
          event.name().equals(AlertWarnings.AUTOMATIC_SENDER_NAME)
              ? Sentence.of("alert.event.warned-itself")
              : Sentence.of("alert.event.warned", event.name());
      case ADVISED, NUISANCE, NO_NUISANCE -> null;
    };
  }

  private static void add(
      List<AlertViews.Event> events, @Nullable Instant at, @Nullable Sentence words) {
    if (at != null && words != null) {
      events.add(new AlertViews.Event(at, words));
    }
  }
}
