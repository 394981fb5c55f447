package hotline.line;

import hotline.record.signature.PublicKey;
import hotline.record.statement.StatementId;

/**
 * The result of a successful signature check that the caller has already made on a statement, so
 * that the check need not be repeated.
 *
 * @param id the statement that was checked
 * @param key the key under which its signature was valid
 */
public record VerifiedSignature(StatementId id, PublicKey key) {}
