package hotline.node.api;

import hotline.text.Sentence;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Queries for drafting terms on a sheet. */
public interface SheetApi {
  /**
   * The next terms, clause by clause, as they stand now: those in force; before the first, the
   * default figures and the parties whose files were exchanged in person.
   */
  @Query(
      value = "/terms/sheet",
      shows = "The next terms as a sheet with every clause, as they stand now")
  Sheet termsSheet();

  @Query(
      value = "/terms/sheet/check",
      shows = "The changes or the errors of a filled sheet; sends nothing")
  Filled fillTerms(TermsRequest.Sheet sheet);

  /**
   * A sheet.
   *
   * @param number of the terms that it drafts
   * @param after the hash of the terms in force; null: there are none
   */
  record Sheet(long number, @Nullable String after, List<Clause> clauses) {}

  /**
   * A clause of a sheet.
   *
   * @param name the same in every sheet: {@code reply-by}
   * @param number as everywhere: {@code 15.1}
   * @param what it says
   * @param form how values are written; empty where they show it
   * @param many whether it takes any number of values
   * @param values as they stand
   */
  record Clause(
      String name,
      String number,
      Sentence what,
      Sentence form,
      boolean many,
      List<String> values) {}

  /**
   * The result of checking a filled sheet.
   *
   * @param hash of the terms that would be proposed; null if something cannot stand
   * @param changes against those in force; empty if something cannot stand
   * @param wrong the errors, clause by clause
   */
  record Filled(
      @Nullable String hash, List<TermsViews.ClauseChange> changes, List<WrongClause> wrong) {}

  /**
   * A clause that cannot stand.
   *
   * @param number empty if the sheet has no clause of this name
   */
  record WrongClause(String name, String number, Sentence sentence) {}
}
