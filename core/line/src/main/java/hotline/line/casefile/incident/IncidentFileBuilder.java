package hotline.line.casefile.incident;

import hotline.line.body.IncidentBody;
import hotline.line.body.Kind;
import hotline.line.casefile.Motion;
import hotline.line.casefile.MotionsAndTasks;
import hotline.line.casefile.breach.Breach;
import hotline.line.casefile.breach.Breaches;
import hotline.record.statement.StatementId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Collects the accounts, evidence, claims, motions and tasks of an incident into an {@link
 * IncidentFile}.
 */
final class IncidentFileBuilder {
  private IncidentFileBuilder() {}

  static IncidentFile build(
      Incident incident,
      List<StatementId> exhibitAndBreachIds,
      Map<StatementId, Exhibit> exhibits,
      Breaches breaches,
      MotionsAndTasks motionsAndTasks) {
    SortedMap<String, List<Exhibit>> accounts = new TreeMap<>();
    List<Exhibit> otherExhibits = new ArrayList<>();
    List<Breach> breachClaims = new ArrayList<>();
    for (StatementId id : exhibitAndBreachIds) {
      Exhibit exhibit = exhibits.get(id);
      if (exhibit == null) {
        breaches.breach(id).ifPresent(breachClaims::add);
      } else {
        switch (exhibit.content()) {
          case IncidentBody.Open _, IncidentBody.Account _ ->
              accounts.computeIfAbsent(exhibit.said().party(), _ -> new ArrayList<>()).add(exhibit);
          case IncidentBody.Evidence _, IncidentBody.Disclosure _, IncidentBody.Claim _ ->
              otherExhibits.add(exhibit);
        }
      }
    }
    accounts.replaceAll((_, versions) -> List.copyOf(versions));
    List<Motion> motions = motionsAndTasks.motionsOf(incident.id());
    Predicate<Motion> isFact = motion -> motion.content().kind() == Kind.FACT;
    Predicate<Motion> isAgreed = motion -> motion.state() == Motion.State.AGREED;
    return new IncidentFile(
        incident,
        accounts,
        otherExhibits,
        breachClaims,
        motions.stream().filter(isFact.and(isAgreed)).toList(),
        motions.stream().filter(isFact.and(isAgreed.negate())).toList(),
        motions.stream().filter(isFact.negate()).toList(),
        motionsAndTasks.tasksOf(incident.id()),
        motionsAndTasks.closingStatus(incident.id()));
  }
}
