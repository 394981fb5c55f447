package hotline.safetynet.flight;

import hotline.line.terms.Terms;
import hotline.traffic.watch.DeclaredWay;
import java.util.List;
import java.util.Optional;

/**
 * What the parties have declared, as far as the fast checks need it.
 *
 * @param flights this party's live flights
 * @param disclosedPaths the paths that other parties' flights are following now
 * @param party this party, or empty if the checks run for nobody in particular
 */
public record DeclaredPlans(
    List<OwnNotice> flights,
    List<DeclaredWay> disclosedPaths,
    Optional<Terms> terms,
    String party,
    BindingArrangements arrangements) {
  public static final DeclaredPlans NONE =
      new DeclaredPlans(List.of(), List.of(), Optional.empty(), "");

  /** Creates the plans of a caller that does not know the arrangements. */
  public DeclaredPlans(
      List<OwnNotice> flights,
      List<DeclaredWay> disclosedPaths,
      Optional<Terms> terms,
      String party) {
    this(flights, disclosedPaths, terms, party, BindingArrangements.UNKNOWN);
  }
}
