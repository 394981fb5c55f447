package hotline.api.request;

/** Requests that enrol or revoke a party's keys. */
public sealed interface KeyRequest extends Request {
  /**
   * Requests the enrolment of a public key that an officer created in a browser. The key is not
   * valid until the party enrols it.
   *
   * @param officer the name by which the party identifies the officer on the line
   * @param key the algorithm and the public key, in hexadecimal
   */
  @Operation(
      path = "/keys/requests",
      summary = "Store an officer's public key until the root key enrols or revokes it",
      right = Right.OWN_KEY)
  record Ask(@Acting String officer, String key) implements KeyRequest {}

  /**
   * Submits a key enrolment or revocation that was signed outside this node with a party's root
   * key. The node sends the statement directly to every other party, and also submits it to the
   * record.
   */
  @SuppressWarnings("ArrayRecordComponent") // Requests are never compared or hashed.
  @Operation(
      path = "/keys",
      summary = "Submit an enrolment or revocation that a root key has signed elsewhere",
      right = Right.MACHINE,
      media = "application/cose",
      bytesMax = 65_536)
  record Tell(byte[] statement) implements KeyRequest {}
}
