package hotline.line.casefile.incident;

import hotline.line.casefile.ClosingStatus;
import hotline.line.casefile.DueAction;
import hotline.line.casefile.Motion;
import hotline.line.casefile.breach.Breach;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The contents of an incident's file at one point in the record.
 *
 * @param accounts the versions of each party's account, oldest first. Parties that have given no
 *     account are absent
 * @param exhibits the evidence, disclosures and claims, in the order in which they were added
 * @param breaches the breach claims, in the order in which they were attached
 * @param agreedFacts the facts that all parties have signed
 * @param otherFacts the facts that are open, vetoed or retracted
 * @param closings the closing status of the file
 * @param findings the findings, with their signatures and dissents
 */
public record IncidentFile(
    Incident incident,
    SortedMap<String, List<Exhibit>> accounts,
    List<Exhibit> exhibits,
    List<Breach> breaches,
    List<Motion> agreedFacts,
    List<Motion> otherFacts,
    List<Motion> findings,
    List<DueAction> dues,
    ClosingStatus closings) {
  public IncidentFile {
    accounts = Collections.unmodifiableSortedMap(new TreeMap<>(accounts));
    exhibits = List.copyOf(exhibits);
    breaches = List.copyOf(breaches);
    agreedFacts = List.copyOf(agreedFacts);
    otherFacts = List.copyOf(otherFacts);
    findings = List.copyOf(findings);
    dues = List.copyOf(dues);
  }

  /**
   * Returns the latest version of a party's account of the incident, or empty if it has given none.
   */
  public Optional<Exhibit> latestAccountBy(String party) {
    return Optional.ofNullable(accounts.get(party)).map(List::getLast);
  }

  /**
   * Returns the current accounts, evidence, disclosures and claims that at least one party
   * disputes.
   */
  public List<Exhibit> disputedExhibits() {
    return Stream.concat(accounts.values().stream().map(List::getLast), exhibits.stream())
        .filter(exhibit -> exhibit.isInEffect() && exhibit.isDisputed())
        .toList();
  }
}
