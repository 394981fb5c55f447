package hotline.console.incident;

import hotline.api.view.TermsState;
import hotline.api.view.TermsViews;
import hotline.api.view.casefile.CaseViews;
import hotline.api.view.casefile.CaseViews.Exhibit;
import hotline.api.view.casefile.ExhibitSort;
import hotline.api.view.casefile.ExhibitState;
import hotline.api.view.casefile.MotionSort;
import hotline.api.view.casefile.WorkingGroupViews;
import hotline.console.page.Format;
import hotline.console.page.Option;
import hotline.console.page.PageContext;
import hotline.console.page.Texts;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Supplies the choices for the forms of incidents, cases and breaches. */
public final class CaseOptions {
  /**
   * The most clause names to list for one number, which may have a clause for each zone or party.
   */
  private static final int CLAUSE_NAMES_PER_OPTION_MAX = 4;

  private CaseOptions() {}

  /** Returns an option for each value, labelled with its language text under {@code prefix}. */
  public static List<Option> translatedOptions(PageContext page, String prefix, String... values) {
    return Option.of(List.of(values), value -> page.word(prefix, value));
  }

  public static List<Option> partyOptions(PageContext page) {
    return Option.of(
        page.line().parties(), each -> each.party(), each -> Format.party(each.party()));
  }

  public static List<Option> otherPartyOptions(PageContext page) {
    return partyOptions(page).stream()
        .filter(each -> !each.value().equals(page.line().party()))
        .toList();
  }

  public static List<Option> caseOptions(PageContext page) {
    return Option.of(
        page.view().workingGroup().cases(),
        file -> file.reference(),
        file -> file.reference() + " " + file.title());
  }

  public static List<Option> proposalOptions(WorkingGroupViews.Case file) {
    var proposals = file.differing().stream().filter(each -> each.sort() == MotionSort.PROPOSAL);
    return Option.of(proposals.toList(), each -> each.by().id(), each -> each.words());
  }

  public static List<Option> proposedTermsOptions(PageContext page) {
    return page.view().terms().currentTerms().stream()
        .filter(terms -> terms.state() != TermsState.IN_FORCE)
        .map(terms -> new Option(terms.hash(), page.text("terms.number", terms.number())))
        .toList();
  }

  /** Returns whether an exhibit is a claim that this party can still narrow or withdraw. */
  public static boolean isOwnClaim(Exhibit exhibit) {
    return exhibit.by().own()
        && exhibit.sort() == ExhibitSort.CLAIM
        && exhibit.state() == ExhibitState.STANDS;
  }

  public static List<Option> ownClaimOptions(CaseViews.Incident incident) {
    return ownExhibitOptions(incident.exhibits().stream().filter(CaseOptions::isOwnClaim));
  }

  public static List<Option> ownEvidenceOptions(CaseViews.Incident incident) {
    return ownExhibitOptions(
        incident.exhibits().stream().filter(each -> each.sort() == ExhibitSort.EVIDENCE));
  }

  public static List<Option> unattachedEvidenceOptions(PageContext page) {
    return ownExhibitOptions(page.view().incidents().unattachedExhibits().stream());
  }

  private static List<Option> ownExhibitOptions(Stream<Exhibit> exhibits) {
    List<Exhibit> own = exhibits.filter(each -> each.by().own()).toList();
    return Option.of(own, each -> each.by().id(), each -> Texts.localise(each.what()));
  }

  public static List<Option> ownSeatOptions(PageContext page) {
    return page.fromCurrentTerms(TermsViews.Terms::seats).stream()
        .filter(each -> each.party().equals(page.line().party()))
        .flatMap(each -> Option.of(each.seats(), seat -> seat).stream())
        .toList();
  }

  public static List<Option> zoneOptions(PageContext page) {
    var zones = page.fromCurrentTerms(TermsViews.Terms::places);
    return Option.of(zones, zone -> zone.zone(), zone -> zone.title());
  }

  /**
   * Returns an option for each clause number of the terms, labelled with the names of its clauses.
   */
  public static List<Option> clauseOptions(PageContext page) {
    Map<String, List<String>> names = new LinkedHashMap<>();
    for (Sentence clause : page.fromCurrentTerms(TermsViews.Terms::clauses)) {
      String number = clause.values().get(0).toString().split("\\.", -1)[0];
      String name = page.localise(clause.values().get(1)).toPlainText();
      names.computeIfAbsent(number, _ -> new ArrayList<>()).add(name);
    }
    return Option.of(
        names.entrySet(),
        Map.Entry::getKey,
        each -> each.getKey() + " " + joinFirstNames(each.getValue()));
  }

  private static String joinFirstNames(List<String> names) {
    String more = names.size() > CLAUSE_NAMES_PER_OPTION_MAX ? ", …" : "";
    return names.stream()
        .limit(CLAUSE_NAMES_PER_OPTION_MAX)
        .collect(Collectors.joining(", ", "", more));
  }
}
