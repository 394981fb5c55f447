package hotline.line.rule;

import hotline.line.base.Correction;
import hotline.line.base.RulesVersion;
import hotline.line.party.PartyTerms;
import hotline.record.statement.Basis;
import hotline.record.statement.Lane;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A statement together with its position in the record.
 *
 * @param index the index of its entry, starting at 0
 * @param rules the rules version in force at that index
 */
public record OrderedStatement(long index, Statement statement, RulesVersion rules) {
  public StatementId id() {
    return statement.id();
  }

  public String party() {
    return statement.header().chain().party();
  }

  /** Returns whether the statement names the party's root key as its signer. */
  public boolean isByRootKey() {
    return statement.header().chain().node().equals(PartyTerms.ROOT_NODE);
  }

  public Lane lane() {
    return statement.header().chain().lane();
  }

  /** Returns the statement's mode, which distinguishes live operations from exercises. */
  public Mode mode() {
    return statement.header().mode();
  }

  /**
   * Returns a refusal if this statement's mode (live, exercise or test) differs from {@code
   * subjectMode}, the mode of the notice, message or other item that it concerns.
   */
  public Optional<Ruling.Refused> checkMode(Mode subjectMode) {
    return mode() == subjectMode
        ? Optional.empty()
        : Optional.of(Refusals.WRONG_MODE.refuse(mode(), subjectMode));
  }

  /**
   * Performs the check of {@link #checkMode} if the rules in force include {@link
   * Correction#MODES_APART}. Under older rules, never returns a refusal.
   */
  public Optional<Ruling.Refused> checkModeIfRulesRequire(Mode subjectMode) {
    return rules.has(Correction.MODES_APART) ? checkMode(subjectMode) : Optional.empty();
  }

  /** Returns when the statement was signed, by the signer's clock, in µs since 1970 UTC. */
  public long signedAtUs() {
    return statement.header().timeUs();
  }

  /**
   * Returns the statement's basis, which is the prefix of the record that the signer had verified,
   * or null if the statement has none.
   */
  public @Nullable Basis basis() {
    return statement.header().basis();
  }
}
