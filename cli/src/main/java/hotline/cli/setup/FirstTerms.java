package hotline.cli.setup;

import hotline.line.disclosure.PartyFile;
import hotline.line.party.PartyTerms;
import hotline.line.sheet.Sheet;
import hotline.line.terms.Clauses;
import hotline.line.terms.PartyClauses;
import hotline.line.terms.Terms;
import hotline.line.terms.TermsDefaults;
import hotline.node.keys.LineFolder;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Drafts the first terms of a line, with the default figures. */
public final class FirstTerms {
  private FirstTerms() {}

  /** A sheet of terms 1, with nothing but these categories filled in. */
  public static Sheet sheet(String host, Collection<PartyFile> parties, List<String> categories) {
    return Sheet.first(
        TermsDefaults.first(host, sorted(parties), List.copyOf(categories), List.of(), List.of()));
  }

  /**
   * A sheet of terms 1 with the clauses of {@code before}, from another line, with the keys that
   * these parties have now. Guests have new keys too, and are left out: they are named again.
   */
  public static Sheet like(Terms before, String host, Collection<PartyFile> parties) {
    return Sheet.first(
        before
            .draft()
            .number(1)
            .previous(Optional.empty())
            .set(Clauses.HOST, host)
            .set(Clauses.EPOCH, 1L)
            .set(PartyClauses.PARTIES, sorted(parties))
            .set(PartyClauses.OBSERVERS, List.of())
            .set(PartyClauses.WITNESSES, List.of())
            .set(Clauses.EFFECTIVE_US, Optional.empty())
            .build());
  }

  private static List<PartyTerms> sorted(Collection<PartyFile> parties) {
    TreeMap<String, PartyTerms> sorted = new TreeMap<>();
    parties.forEach(file -> sorted.put(file.party(), LineFolder.terms(file)));
    return List.copyOf(sorted.values());
  }

  /**
   * Terms 1.
   *
   * @param zones each {@code name=Title=position;position;position…}
   * @param points each {@code name=Title=position}
   * @throws IllegalArgumentException with one sentence about the invalid value
   */
  public static Terms draft(
      String host,
      Collection<PartyFile> parties,
      List<String> categories,
      List<String> zones,
      List<String> points) {
    return new SheetEdit(sheet(host, parties, categories))
        .add("zones", zones)
        .add("points", points)
        .terms(Instant.EPOCH);
  }
}
