package hotline.node.tls;

import hotline.text.Sentence;
import java.security.cert.CertificateException;

/**
 * Thrown when a TLS certificate is not accepted as belonging to a party. The exception's message is
 * suitable for display to users.
 */
public final class UntrustedException extends CertificateException {
  private static final long serialVersionUID = 1;

  private final String party;
  private final boolean issuedByPartyAuthority;
  private final transient Sentence sentence;

  /**
   * Creates an exception.
   *
   * @param party the party that the certificate names or that was called; empty if there is none
   * @param issuedByPartyAuthority whether that party's authority issued the certificate, so that
   *     the problem concerns the party itself and not an impostor
   */
  UntrustedException(String party, boolean issuedByPartyAuthority, CharSequence sentence) {
    super(sentence.toString());
    this.sentence = Sentence.from(sentence);
    this.party = party;
    this.issuedByPartyAuthority = issuedByPartyAuthority;
  }

  Sentence sentence() {
    return sentence;
  }

  /** Returns the party concerned, or an empty string if it is unknown. */
  public String party() {
    return party;
  }

  /** Returns whether the party's own authority issued the certificate. */
  public boolean isIssuedByPartyAuthority() {
    return issuedByPartyAuthority;
  }
}
