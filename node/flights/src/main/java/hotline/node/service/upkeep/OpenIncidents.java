package hotline.node.service.upkeep;

import hotline.airspace.TimeInterval;
import hotline.line.base.EntityId;
import hotline.line.body.Body;
import hotline.line.body.Kind;
import hotline.line.body.NoticeBody;
import hotline.line.casefile.incident.Incident;
import hotline.node.service.common.ViewContext;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** The incidents that are open when this object is created, and the flights that they concern. */
final class OpenIncidents {
  /** The time before an incident's period whose traffic shows how it came about. */
  private static final long LEAD_US = TimeUnit.HOURS.toMicros(1);

  private final List<Incident> incidents;
  private final Set<EntityId> namedFlights;

  OpenIncidents(ViewContext context) {
    incidents =
        context.read(state ->
            state.incidents().allIncidents().stream()
                .filter(each ->
                    state
                        .incidents()
                        .incidentFile(each.id())
                        .filter(file -> !file.closings().closed())
                        .isPresent())
                .toList());
    namedFlights =
        incidents.stream()
            .flatMap(each -> each.content().refers().stream())
            .flatMap(id -> context.view().statement(id).stream())
            .filter(each -> each.header().kind() == Kind.NOTICE.code())
            .flatMap(each -> Body.decode(Kind.NOTICE, each.content()).toOptional().stream())
            .map(body -> ((NoticeBody) body).entity())
            .collect(Collectors.toSet());
  }

  /**
   * Returns the time from which these incidents need past traffic, or {@link Long#MAX_VALUE} if
   * there are none. An incident holds nothing that had already expired when it was opened.
   */
  long heldSinceUs(long retentionUs) {
    return incidents.stream()
        .mapToLong(each ->
            Math.max(each.content().time().fromUs() - LEAD_US, each.said().saidUs() - retentionUs))
        .min()
        .orElse(Long.MAX_VALUE);
  }

  /** Returns whether an incident refers to a flight, or its period overlaps the flight's. */
  boolean concern(EntityId flight, TimeInterval span) {
    return namedFlights.contains(flight)
        || incidents.stream()
            .map(each -> each.content().time())
            .anyMatch(time -> time.fromUs() <= span.endUs() && span.startUs() <= time.toUs());
  }
}
