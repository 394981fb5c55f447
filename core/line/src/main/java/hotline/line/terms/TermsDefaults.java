package hotline.line.terms;

import hotline.line.body.Kind;
import hotline.line.party.PartyTerms;
import java.util.List;
import java.util.Map;

/** The default values from which the parties of a new line start negotiating. */
public final class TermsDefaults {
  public static final SeparationTerms SEPARATION = SeparationTerms.CLAUSE.initialValue();
  public static final Planning PLANNING = Planning.CLAUSE.initialValue();
  public static final Granularity GRANULARITY = Granularity.CLAUSE.initialValue();
  public static final Limits LIMITS = Limits.CLAUSE.initialValue();
  public static final Times TIMES = Times.CLAUSE.initialValue();
  public static final List<Kind> KINDS_ALLOWED_WHILE_SUSPENDED =
      Clauses.KINDS_ALLOWED_WHILE_SUSPENDED.initialValue();
  public static final Retention RETENTION = Retention.CLAUSE.initialValue();

  /** The name of each party's default seat in the working group. */
  public static final String DEFAULT_SEAT_NAME = "delegate";

  private TermsDefaults() {}

  /**
   * Returns first terms with exactly the given zones, and with defaults for all clauses that are
   * not given. Users draft them on a sheet, which adds the {@link NonRvsmZone}.
   */
  public static Terms firstTerms(
      String host,
      List<PartyTerms> parties,
      List<String> categories,
      List<Zone> zones,
      List<ReferencePoint> points) {
    return new TermsDraft(Map.of())
        .set(Clauses.HOST, host)
        .set(PartyClauses.PARTIES, parties)
        .set(Clauses.CATEGORIES, categories)
        .set(Zone.CLAUSE, zones)
        .set(ReferencePoint.CLAUSE, points)
        .set(
            Seats.CLAUSE,
            parties.stream()
                .map(each -> new Seats(each.party(), List.of(DEFAULT_SEAT_NAME)))
                .toList())
        .build();
  }
}
