package hotline.line.sheet;

import hotline.line.terms.Terms;
import hotline.text.Sentence;
import java.util.List;

/** The result of building terms from the values that a user entered in a {@link Sheet}. */
public sealed interface SheetResult {
  /**
   * The entered values form valid terms. Whether these terms can succeed the terms in force has not
   * been checked.
   */
  record Valid(Terms terms) implements SheetResult {}

  /** At least one entered value is invalid. The errors are in the order of the clauses. */
  record Invalid(List<FieldError> wrong) implements SheetResult {
    public Invalid {
      wrong = List.copyOf(wrong);
    }
  }

  /**
   * The error in one field.
   *
   * @param name the clause's name, or the name as given if the sheet has no such clause
   * @param number the clause's number, or empty if there is no such clause
   * @param sentence a message that tells the user what to enter instead
   */
  record FieldError(String name, String number, Sentence sentence) {}
}
