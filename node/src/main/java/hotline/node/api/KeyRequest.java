package hotline.node.api;

/** Requests on keys. */
public sealed interface KeyRequest extends Request {
  /**
   * Keeps the public key that an officer has made in a browser, for the party to enrol; it counts
   * for nothing until then.
   *
   * @param officer as the party calls the person on the line
   * @param key algorithm and key in hexadecimal digits
   */
  @Operation(
      path = "/keys/requests",
      does = "Keep an officer's public key here until the root key says something of it",
      right = Right.OWN_KEY)
  record Ask(@Acting String officer, String key) implements KeyRequest {}

  /**
   * Hands in an enrolment or revocation that any party's root key has signed elsewhere: it goes to
   * every other party directly, and to the record.
   */
  @SuppressWarnings("ArrayRecordComponent") // carried once, never compared
  @Operation(
      path = "/keys",
      does = "Hand in an enrolment or revocation that a root key has signed elsewhere",
      right = Right.MACHINE,
      media = "application/cose",
      bytesMax = 65_536)
  record Tell(byte[] statement) implements KeyRequest {}
}
