package hotline.line;

import hotline.line.agreement.Agreement;
import hotline.line.agreement.ChainEffect;
import hotline.line.agreement.TermsInForce;
import hotline.line.casefile.MotionsAndTasks;
import hotline.line.casefile.breach.Breaches;
import hotline.line.casefile.incident.Incidents;
import hotline.line.casefile.workinggroup.Cases;
import hotline.line.key.KeyEffect;
import hotline.line.key.KeyRegistry;
import hotline.line.key.OfficerCheck;
import hotline.line.key.OfficerKey;
import hotline.line.key.OfficerUse;
import hotline.line.message.Messages;
import hotline.line.move.SuspendedMoves;
import hotline.line.notice.Notices;
import hotline.line.overtaking.UndoneSuspension;
import hotline.line.rule.Effect;
import hotline.line.rule.OrderedStatement;
import hotline.line.rule.Refusal;
import hotline.line.rule.Ruling;
import hotline.line.status.Statuses;
import hotline.line.terms.Terms;
import hotline.line.thirdparty.ThirdParties;
import hotline.line.watch.Watches;
import hotline.record.merkle.Merkle;
import hotline.record.signature.KeyId;
import hotline.record.signature.PublicKey;
import hotline.record.statement.ChainHeads;
import hotline.record.statement.Lane;
import hotline.record.statement.LineId;
import hotline.record.statement.Malformed;
import hotline.record.statement.Parsed;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.record.statement.Statements;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;

/**
 * Computes a line's state from its record, entry by entry. {@link #apply} is deterministic: every
 * entry has an outcome, and every node computes the same one.
 *
 * <p>This class is not thread-safe. Unless documented otherwise, the returned views reflect later
 * changes to the state. The objects that the views contain are immutable.
 */
public final class LineState {
  /**
   * The number of recent statement ids that are remembered, so that the index of a duplicate can be
   * reported.
   */
  static final int RECENT_IDS_MAX = 16_384;

  private final LineId line;
  private final Rules rules = new Rules();
  private final Chains chains = new Chains();
  private final SequencedMap<StatementId, Long> recentEntryIndexById = new LinkedHashMap<>();
  private long appliedEntryCount;

  private LineState(LineId line) {
    this.line = line;
  }

  /** Creates the state of a line before its first entry. */
  public static LineState of(LineId line) {
    return new LineState(line);
  }

  /**
   * Applies the next entry and returns its outcome.
   *
   * @throws IllegalArgumentException if the entry's index is not the next one
   * @throws UnsupportedRulesException if the entry introduces a rules version that this program
   *     does not support; the state is then unchanged
   */
  public Outcome apply(Entry entry) {
    return apply(entry, Statements.parse(entry.bytes()));
  }

  /**
   * Applies an entry whose statement the caller has already parsed. The result is the same as that
   * of {@link #apply(Entry)}, which spends about a third of its time on parsing.
   */
  public Outcome apply(Entry entry, Parsed parsed) {
    if (entry.index() != appliedEntryCount) {
      throw new IllegalArgumentException(
          "entry " + entry.index() + " is out of order; the next index is " + appliedEntryCount);
    }
    Outcome outcome =
        switch (parsed) {
          case Malformed(String code, String sentence) ->
              Outcome.of(
                  appliedEntryCount,
                  Merkle.plain(entry.bytes()),
                  Verdict.VOID,
                  code,
                  Sentence.verbatim(sentence),
                  List.of());
          case Statement statement -> evaluate(entry, statement);
        };
    outcome.effects().forEach(this::applyEffect);
    appliedEntryCount++;
    return outcome;
  }

  private Outcome evaluate(Entry entry, Statement statement) {
    return switch (Admission.check(this, statement, entry.isRecorded(), entry.verified())) {
      case Admission.Admit() ->
          evaluate(new OrderedStatement(appliedEntryCount, statement, rules.terms.rules()), entry);
      case Admission.Duplicate(OptionalLong index) ->
          createOutcome(
              statement,
              Verdict.VOID,
              Admission.Duplicate.CODE,
              index.isPresent()
                  ? Sentence.of("refused.duplicate-at", index.getAsLong())
                  : Sentence.of("refused.duplicate"),
              List.of());
      case Admission.Refuse(String code, Sentence sentence) ->
          createOutcome(statement, Verdict.VOID, code, sentence, List.of());
    };
  }

  private Outcome evaluate(OrderedStatement ordered, Entry entry) {
    List<Effect> effects = new ArrayList<>();
    effects.add(new ChainEffect.Advanced(ordered.statement().claim(), ordered.index()));
    OfficerCheck officer = rules.keys.checkOfficerSignatureOfNewEntry(ordered);
    if (officer instanceof OfficerCheck.Signed(OfficerKey by, OfficerUse use)) {
      effects.add(new KeyEffect.OfficerSigned(by, use));
    }
    return switch (decide(ordered, officer, entry)) {
      case Ruling.Granted(List<Effect> changes) -> {
        effects.addAll(changes);
        yield createOutcome(
            ordered.statement(), Verdict.ACCEPTED, Outcome.OK, Sentence.EMPTY, effects);
      }
      case Ruling.Refused(Refusal refusal, Sentence sentence, List<Effect> changes) -> {
        effects.addAll(changes);
        rules.terms.versionAnnouncementOfRefusedStatement(ordered).ifPresent(effects::add);
        yield createOutcome(
            ordered.statement(), Verdict.REFUSED, refusal.code(), sentence, effects);
      }
    };
  }

  /**
   * Decides whether to accept a statement. An invalid officer signature causes a refusal only in
   * the routine lane, because the node's signature is sufficient for an alarm.
   */
  private Ruling decide(OrderedStatement ordered, OfficerCheck officer, Entry entry) {
    return officer instanceof OfficerCheck.Invalid(Ruling.Refused refusal)
            && ordered.lane() == Lane.ROUTINE
        ? refusal
        : rules.decide(ordered, entry.hasValidBasis(), entry.areReferencesRecorded());
  }

  private Outcome createOutcome(
      Statement statement, Verdict verdict, String code, Sentence sentence, List<Effect> effects) {
    return Outcome.of(appliedEntryCount, statement.id().hash(), verdict, code, sentence, effects);
  }

  /**
   * Applies an effect to the line's state. Every change to the chains, terms, notices and other
   * parts of the state goes through this method.
   */
  private void applyEffect(Effect effect) {
    if (effect instanceof ChainEffect.Advanced advanced) {
      chains.addToChain(advanced.claim(), rules.terms.rules());
      recentEntryIndexById.put(advanced.claim().id(), advanced.index());
      if (recentEntryIndexById.size() > RECENT_IDS_MAX) {
        recentEntryIndexById.pollFirstEntry();
      }
    }
    rules.applyEffect(effect);
  }

  public LineId line() {
    return line;
  }

  /** Returns the number of entries applied so far. */
  public long appliedEntryCount() {
    return appliedEntryCount;
  }

  /** Returns the genesis, the terms and the proposals. */
  public Agreement agreement() {
    return rules.terms;
  }

  /** Returns the terms in force, if any. */
  public Optional<Terms> terms() {
    return rules.terms.termsInForce().map(TermsInForce::terms);
  }

  /**
   * Returns the statuses that the parties have declared, and their offers to restore a suspended
   * line.
   */
  public Statuses statuses() {
    return rules.statuses;
  }

  /** Returns the suspensions that overtaken statements have lifted, under rules 1 or 2. */
  public List<UndoneSuspension> undoneSuspensions() {
    return rules.overtaking.undoneSuspensions();
  }

  /** Returns which flights may move during a suspension. The caller must not modify the result. */
  public SuspendedMoves suspendedMoves() {
    return rules.suspendedMoves;
  }

  public Notices notices() {
    return rules.notices;
  }

  public Messages messages() {
    return rules.messages;
  }

  public Watches watches() {
    return rules.watches;
  }

  /** Returns the breaches of the terms that parties have claimed. */
  public Breaches breaches() {
    return rules.breaches;
  }

  public Incidents incidents() {
    return rules.incidents;
  }

  /** Returns the cases of the working group. */
  public Cases cases() {
    return rules.cases;
  }

  /** Returns the motions and tasks of incidents and cases. */
  public MotionsAndTasks motionsAndTasks() {
    return rules.motionAndTaskRules;
  }

  public ThirdParties thirdParties() {
    return rules.thirdParties;
  }

  /** Returns the latest position of each statement chain. The caller must not modify the result. */
  public ChainHeads heads() {
    return chains.chainHeads();
  }

  Chains chains() {
    return chains;
  }

  /** Returns the enrolled and revoked keys. */
  public KeyRegistry keys() {
    return rules.keys;
  }

  /** Returns the key with the given id, if it is currently valid for the party's node or root. */
  public Optional<PublicKey> findValidKey(String party, String node, KeyId keyId) {
    return rules.keys.findValidKey(party, node, keyId);
  }

  /** Returns the index of a statement, if it was recorded recently. */
  public OptionalLong findRecentEntryIndex(StatementId id) {
    Long index = recentEntryIndexById.get(id);
    return index == null ? OptionalLong.empty() : OptionalLong.of(index);
  }

  /** Returns the rule objects that hold the line's state. Intended for tests in this package. */
  Rules rules() {
    return rules;
  }
}
