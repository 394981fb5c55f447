package hotline.node.tls;

import hotline.text.Sentence;
import java.security.cert.CertificateException;

/** A certificate that is not taken for a party's; its message is one sentence for people. */
public final class UntrustedException extends CertificateException {
  private static final long serialVersionUID = 1;

  private final String party;
  private final boolean vouched;
  private final transient Sentence sentence;

  /**
   * Why.
   *
   * @param party whom it names, or who was called; empty if it names nobody
   * @param vouched whether that party's authority did issue it, so that the word is about the party
   *     and not about a stranger who uses its name
   */
  UntrustedException(String party, boolean vouched, CharSequence sentence) {
    super(sentence.toString());
    this.sentence = Sentence.from(sentence);
    this.party = party;
    this.vouched = vouched;
  }

  Sentence sentence() {
    return sentence;
  }

  /** The party concerned, if known. */
  public String party() {
    return party;
  }

  /** Whether the party's own authority issued the certificate. */
  public boolean isVouched() {
    return vouched;
  }
}
