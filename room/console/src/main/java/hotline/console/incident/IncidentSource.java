package hotline.console.incident;

import hotline.api.query.CaseworkApi;
import hotline.api.query.IfRecordOpen;
import hotline.console.page.PageContext;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A traffic alert or an urgent message from which an incident can be opened.
 *
 * @param field the field of the request that names the source: {@code alert} or {@code message}
 * @param value the number of the alert or the id of the message
 * @param incident the reference of the incident that this party has already opened, or null
 */
public record IncidentSource(String field, String value, @Nullable String incident) {
  /**
   * Returns the source that a selection key such as {@code alert:17} names. The result is empty if
   * the key names anything else, or if no incident can be opened on this page.
   */
  public static Optional<IncidentSource> of(PageContext page, String selectionKey) {
    if (page.isReadOnly() || !selectionKey.matches("alert:[0-9]{1,18}|message:[0-9a-f]{64}")) {
      return Optional.empty();
    }
    String[] parts = selectionKey.split(":", 2);
    boolean isAlert = parts[0].equals("alert");
    if (!isAlert && !isUrgentMessage(page, parts[1])) {
      return Optional.empty();
    }
    return IfRecordOpen.queryOrEmpty(() -> {
      CaseworkApi casework = page.api().casework();
      Optional<String> incident =
          isAlert
              ? casework.incidentForAlert(Long.parseLong(parts[1]))
              : casework.incidentForMessage(parts[1]);
      return Optional.of(new IncidentSource(parts[0], parts[1], incident.orElse(null)));
    });
  }

  private static boolean isUrgentMessage(PageContext page, String id) {
    return page.api().messages().message(id).filter(each -> each.kind().raisesAlarm()).isPresent();
  }
}
