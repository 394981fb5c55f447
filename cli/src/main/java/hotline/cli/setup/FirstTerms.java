package hotline.cli.setup;

import hotline.line.disclosure.PartyFile;
import hotline.line.party.PartyTerms;
import hotline.line.sheet.Sheet;
import hotline.line.terms.Clauses;
import hotline.line.terms.NonRvsmZone;
import hotline.line.terms.PartyClauses;
import hotline.line.terms.Terms;
import hotline.line.terms.TermsDefaults;
import hotline.node.keys.LineFolder;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Drafts the first terms of a line, with default values. */
public final class FirstTerms {
  private FirstTerms() {}

  /**
   * Returns a sheet for the first terms, with the given categories and defaults for everything
   * else.
   */
  public static Sheet defaultSheet(
      String host, Collection<PartyFile> parties, List<String> categories) {
    return Sheet.forFirstTerms(
        TermsDefaults.firstTerms(
            host, sortedPartyTerms(parties), List.copyOf(categories), List.of(), List.of()));
  }

  /**
   * Returns a sheet for the first terms that copies the clauses of {@code previousTerms}, from
   * another line, but uses the parties' current keys. Observers and witnesses are omitted, because
   * their keys are new too and they must be named again. Like all first terms, they require 2,000
   * ft above FL290 until the user states otherwise, because older terms never asked.
   */
  public static Sheet sheetCopiedFrom(
      Terms previousTerms, String host, Collection<PartyFile> parties) {
    return Sheet.forFirstTerms(
        previousTerms
            .toDraft()
            .setSerialNumber(1)
            .setPreviousTermsHash(Optional.empty())
            .set(Clauses.HOST, host)
            .set(Clauses.EPOCH, 1L)
            .set(PartyClauses.PARTIES, sortedPartyTerms(parties))
            .set(PartyClauses.OBSERVERS, List.of())
            .set(PartyClauses.WITNESSES, List.of())
            .set(Clauses.EFFECTIVE_US, Optional.empty())
            .set(Clauses.RULES, Optional.empty())
            .build());
  }

  private static List<PartyTerms> sortedPartyTerms(Collection<PartyFile> parties) {
    TreeMap<String, PartyTerms> sorted = new TreeMap<>();
    parties.forEach(file -> sorted.put(file.party(), LineFolder.toPartyTerms(file)));
    return List.copyOf(sorted.values());
  }

  /**
   * Returns the first terms of a line whose aircraft all have RVSM approval, with the given
   * categories, zones and points.
   *
   * @param zones each in the form {@code name=Title=position;position;position…}
   * @param points each in the form {@code name=Title=position}
   * @throws IllegalArgumentException if a value is invalid; the message is suitable for the user
   */
  public static Terms draftWithRvsm(
      String host,
      Collection<PartyFile> parties,
      List<String> categories,
      List<String> zones,
      List<String> points) {
    return new SheetEditor(defaultSheet(host, parties, categories))
        .set(NonRvsmZone.FIELD, NonRvsmZone.APPROVED)
        .add("zones", zones)
        .add("points", points)
        .buildTerms(Instant.EPOCH);
  }
}
