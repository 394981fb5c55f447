package hotline.line.terms;

import hotline.text.Sentence;

/**
 * One paragraph of the displayed text of the terms.
 *
 * @param number the clause's number, followed by the paragraph's number if the clause has several,
 *     such as {@code 16} or {@code 7.2}
 * @param what the heading, by which paragraphs are matched when two versions of the terms are
 *     compared
 */
public record ClauseText(String number, Sentence what, Sentence text) {
  /** Returns the paragraph as one line, such as {@code 15.1 Reply by: 1 min}. */
  public Sentence toSentence() {
    return Sentence.of("clause.line", number, what, text);
  }

  @Override
  public String toString() {
    return toSentence().toString();
  }
}
