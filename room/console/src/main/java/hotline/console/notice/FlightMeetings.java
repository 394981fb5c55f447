package hotline.console.notice;

import hotline.api.query.FlightAttentionApi.OwnMeeting;
import hotline.api.query.IfRecordOpen;
import hotline.console.page.PageContext;
import java.util.List;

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
}
