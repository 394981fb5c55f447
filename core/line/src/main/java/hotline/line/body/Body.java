package hotline.line.body;

import hotline.record.cbor.CborMap;
import hotline.record.cbor.Decoded;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import java.util.List;
import java.util.Optional;

/**
 * The typed content of a statement. There is one record type for each content format in
 * spec/format.md §5.
 */
public sealed interface Body
    permits ChainBody,
        TermsBody,
        KeyBody,
        StatusBody,
        NoticeBody,
        MessageBody,
        WatchBody,
        BreachBody,
        IncidentBody,
        FileBody,
        WorkingGroupBody,
        MotionBody,
        ThirdPartyBody {
  default Kind kind() {
    return Kind.of(getClass());
  }

  /** Returns the canonical encoding of this body. */
  default CborMap content() {
    return kind().encode(this);
  }

  /**
   * Returns whether the statement is refused unless its header contains the hash of the terms in
   * force. Statements that end something, report a fact or answer another statement never need that
   * hash.
   */
  default boolean requiresCurrentTerms() {
    return false;
  }

  /**
   * Returns whether this statement is accepted while the line is suspended, regardless of the
   * terms.
   */
  default boolean isExemptFromSuspension() {
    return kind().suspensionPolicy() == Kind.Survival.ALWAYS;
  }

  /**
   * Returns the ids of the statements that this statement refers to. They must be recorded before
   * it.
   */
  default List<StatementId> refers() {
    return List.of();
  }

  /**
   * Returns a one-line description of this statement for the report in an evidence bundle. It omits
   * the signer and the time. See {@link Summary}.
   */
  default String summary(Summary formatter) {
    return kind().displayName();
  }

  /**
   * Decodes the content of a statement of the given kind. For malformed content, returns a {@code
   * Decoded.Fault} instead of throwing an exception.
   */
  static Decoded<Body> decode(Kind kind, CborMap content) {
    return kind.decode(content);
  }

  /** Returns the body of a statement, if it is well formed and of the given type. */
  static <T extends Body> Optional<T> of(Statement statement, Class<T> type) {
    return Kind.ofCode(statement.header().kind())
        .map(kind ->
            decode(kind, statement.content()) instanceof Decoded.Value<Body>(Body body)
                ? body
                : null)
        .filter(type::isInstance)
        .map(type::cast);
  }

  /**
   * Returns the body of a statement, or empty if its kind is unknown or its content is malformed.
   */
  static Optional<Body> of(Statement statement) {
    return Kind.ofCode(statement.header().kind())
        .flatMap(kind -> kind.decode(statement.content()).toOptional());
  }
}
