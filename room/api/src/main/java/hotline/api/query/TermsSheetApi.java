package hotline.api.query;

import hotline.api.request.TermsRequest;
import hotline.api.view.AllocatedLevels;
import hotline.api.view.TermsViews;
import hotline.text.Sentence;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Queries for drafting new terms. A draft is edited as a sheet, which is a form with one field for
 * each clause.
 */
public interface TermsSheetApi {
  /**
   * Returns a form for drafting the next terms, filled in with the terms in force. If no terms are
   * in force yet, the form has default values, and lists the parties whose files were exchanged in
   * person.
   */
  @Query(
      value = "/terms/sheet",
      summary = "An editable draft of the next terms, with the current value of every clause")
  Sheet termsSheet();

  @Query(
      value = "/terms/sheet/check",
      summary = "The changes or errors in an edited draft of the terms; nothing is sent")
  Filled checkTermsSheet(TermsRequest.Sheet sheet);

  /** Reads and simplifies the only line of a GeoJSON or KML file, or throws {@code BadInput}. */
  LinePoints readLineFile(byte[] file);

  /** The positions of a line as a sheet lists them, and how they differ from the original. */
  record LinePoints(String positions, Sentence note) {}

  /**
   * A form for drafting terms, with one field for each clause.
   *
   * @param number the sequence number of the terms being drafted
   * @param after the hash of the terms in force; null if there are none
   */
  record Sheet(long number, @Nullable String after, List<Clause> clauses) {}

  /**
   * One clause in the form for drafting terms.
   *
   * @param name the clause's stable name, such as {@code reply-by}
   * @param number the clause's number in the terms, such as {@code 15.1}
   * @param what the clause's title
   * @param form a hint on the format of the values; empty if the format is obvious
   * @param many whether the clause accepts any number of values
   * @param values the clause's current values
   */
  record Clause(
      String name,
      String number,
      Sentence what,
      Sentence form,
      boolean many,
      List<String> values) {}

  /**
   * The result of checking an edited draft of the terms.
   *
   * @param hash the hash of the terms that would be proposed; null if there are errors
   * @param changes the differences from the terms in force; empty if there are errors
   * @param wrong the invalid clauses, each with its error message
   * @param notes what to check about new agreed lines and levels; null if there is nothing
   * @param levels the draft's allocation of levels; null if it has none, or has errors
   * @param fromPattern the values that the requested pattern of levels has given to the clauses;
   *     null if there are none
   */
  record Filled(
      @Nullable String hash,
      List<TermsViews.ClauseChange> changes,
      List<WrongClause> wrong,
      @Nullable List<Sentence> notes,
      @Nullable AllocatedLevels levels,
      @Nullable List<TermsRequest.SheetClause> fromPattern) {
    /** Returns the result for a draft with errors. */
    public static Filled invalid(List<WrongClause> wrong) {
      return new Filled(null, List.of(), wrong, null, null, null);
    }
  }

  /**
   * An invalid clause in a draft of the terms, with its error message.
   *
   * @param number the clause's number; empty if the terms have no clause with this name
   */
  record WrongClause(String name, String number, Sentence sentence) {}
}
