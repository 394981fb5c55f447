package hotline.node.service.incident;

import hotline.line.body.IncidentBody;
import hotline.line.casefile.incident.Exhibit;
import hotline.line.casefile.incident.Incident;
import hotline.node.service.common.ViewContext;
import hotline.record.statement.StatementId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds the seals of evidence files in the state of the line. */
final class Seals {
  /** The number of each party's exhibits outside any incident that are searched. */
  private static final int UNATTACHED_EXHIBITS_MAX = 100_000;

  private Seals() {}

  static Optional<IncidentBody.Evidence> sealOf(Exhibit exhibit) {
    return exhibit.content() instanceof IncidentBody.Evidence seal
        ? Optional.of(seal)
        : Optional.empty();
  }

  /** Returns the id of the seal that a statement records as handed over. */
  static Optional<StatementId> disclosedBy(IncidentBody.Exhibit content) {
    return content
            instanceof IncidentBody.Disclosure(StatementId _, IncidentBody.What.Sealed(var id))
        ? Optional.of(id)
        : Optional.empty();
  }

  /** Returns the exhibits of all parties that seal a file, in the order of the record. */
  static List<Exhibit> listAll(ViewContext context) {
    List<Exhibit> all = new ArrayList<>();
    for (String party : context.currentAndFormerParties()) {
      all.addAll(
          context.read(
              state -> state.incidents().unattachedExhibits(party, UNATTACHED_EXHIBITS_MAX)));
    }
    for (Incident each : context.read(state -> state.incidents().allIncidents())) {
      context
          .read(state -> state.incidents().incidentFile(each.id()))
          .ifPresent(file -> all.addAll(file.exhibits()));
    }
    return all.stream()
        .filter(each -> sealOf(each).isPresent())
        .sorted(Comparator.comparingLong(each -> each.said().index()))
        .toList();
  }
}
