package hotline.node.service.incident;

import hotline.line.body.IncidentBody;
import hotline.line.casefile.incident.Exhibit;
import hotline.line.casefile.incident.Incident;
import hotline.line.casefile.incident.IncidentFile;
import hotline.node.message.StatementText;
import hotline.node.service.common.ViewContext;
import hotline.record.statement.StatementId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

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

  /** Returns the exhibit that seals a file, given its id or that of a disclosure of the file. */
  static Optional<Exhibit> find(ViewContext context, String id) {
    return StatementText.parseId(id.strip().toLowerCase(Locale.ROOT))
        .flatMap(parsed -> context.read(state -> state.incidents().exhibit(parsed)))
        .flatMap(exhibit -> resolve(context, exhibit));
  }

  /**
   * Returns the exhibits that seal an incident's files. A party can also hand over a file there
   * that it has sealed outside any incident.
   */
  static List<Exhibit> listFor(ViewContext context, IncidentFile file) {
    Set<StatementId> seen = new HashSet<>();
    return file.exhibits().stream()
        .flatMap(each -> resolve(context, each).stream())
        .filter(each -> seen.add(each.id()))
        .toList();
  }

  private static Optional<Exhibit> resolve(ViewContext context, Exhibit exhibit) {
    return sealOf(exhibit).isPresent()
        ? Optional.of(exhibit)
        : disclosedBy(exhibit.content())
            .flatMap(id -> context.read(state -> state.incidents().exhibit(id)));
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
