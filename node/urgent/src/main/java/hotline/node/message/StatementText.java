package hotline.node.message;

import hotline.api.view.SignedBy;
import hotline.line.Outcome;
import hotline.line.key.OfficerCheck;
import hotline.record.statement.StatementId;
import java.util.HexFormat;
import java.util.Optional;

/** Converts the ID and the signer of a statement between the record's form and the API's. */
public final class StatementText {
  private StatementText() {}

  /** Parses a statement ID from hexadecimal digits, or returns empty if they are malformed. */
  public static Optional<StatementId> parseId(String hex) {
    try {
      return hex.length() == 2 * StatementId.BYTES
          ? Optional.of(StatementId.of(HexFormat.of().parseHex(hex)))
          : Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** Returns who signed a statement, given the check of its officer's signature. */
  public static SignedBy signedBy(OfficerCheck check) {
    return switch (check) {
      case OfficerCheck.None _ -> SignedBy.NODE;
      case OfficerCheck.Signed signed -> new SignedBy(signed.officerKey().officer(), Outcome.OK);
      case OfficerCheck.Invalid bad -> new SignedBy(null, bad.refusal().refusal().code());
    };
  }
}
