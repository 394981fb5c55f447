package hotline.console.notice;

import hotline.api.query.FlightAttentionApi.OwnMeeting;
import hotline.api.query.IfRecordOpen;
import hotline.console.page.PageContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Selects the meetings of one of this party's flights with its others. */
public final class FlightMeetings {
  private FlightMeetings() {}

  /** A meeting, and the flight that is met. */
  public record Met(String entity, String name, OwnMeeting meeting) {}

  /** Returns the meetings of a flight, the earliest first. A replay has none. */
  public static List<Met> of(PageContext page, String entity) {
    if (page.isReplay() || page.hasUrgentProfile()) {
      return List.of();
    }
    return IfRecordOpen.queryOrEmptyList(() -> page.api().flightAttention().ownMeetings()).stream()
        .filter(each -> each.firstEntity().equals(entity) || each.secondEntity().equals(entity))
        .map(each ->
            each.firstEntity().equals(entity)
                ? new Met(each.secondEntity(), each.secondName(), each)
                : new Met(each.firstEntity(), each.firstName(), each))
        .toList();
  }

  public static List<Met> unintendedOf(PageContext page, String entity) {
    return of(page, entity).stream().filter(each -> !each.meeting.intended()).toList();
  }

  /** Returns {@link #unintendedOf} for every flight that has such a meeting, from one query. */
  static Map<String, List<Met>> unintendedByFlight(PageContext page) {
    Map<String, List<Met>> byFlight = new HashMap<>();
    if (page.isReplay() || page.hasUrgentProfile()) {
      return byFlight;
    }
    for (OwnMeeting each :
        IfRecordOpen.queryOrEmptyList(() -> page.api().flightAttention().ownMeetings())) {
      if (!each.intended()) {
        byFlight
            .computeIfAbsent(each.firstEntity(), _ -> new ArrayList<>())
            .add(new Met(each.secondEntity(), each.secondName(), each));
        byFlight
            .computeIfAbsent(each.secondEntity(), _ -> new ArrayList<>())
            .add(new Met(each.firstEntity(), each.firstName(), each));
      }
    }
    return byFlight;
  }
}
