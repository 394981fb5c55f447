package hotline.simulator.greedy;

import com.sun.management.ThreadMXBean;
import hotline.line.Entry;
import hotline.line.LineState;
import hotline.line.Outcome;
import hotline.line.Verdict;
import hotline.line.VerifiedSignature;
import hotline.line.agreement.TermsInForce;
import hotline.line.base.RulesVersion;
import hotline.line.body.Body;
import hotline.line.body.ChainBody;
import hotline.line.body.TermsBody;
import hotline.line.party.Genesis;
import hotline.line.party.PartyTerms;
import hotline.line.terms.Terms;
import hotline.line.terms.TermsDefaults;
import hotline.record.cbor.CborBytes;
import hotline.record.merkle.Frontier;
import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.record.signature.PublicKey;
import hotline.record.signature.SigningKey;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * A simulated line that consists only of its state machine. Statements are put in order and
 * evaluated by the rules, but no record is stored. Their signatures and their references to the
 * record are assumed to be valid.
 */
final class StateMachineLine {
  static final long SECOND_US = 1_000_000;
  static final long MINUTE_US = 60 * SECOND_US;
  static final long HOUR_US = 60 * MINUTE_US;
  static final long DAY_US = 24 * HOUR_US;

  /** The flight category that all simulated notices use. */
  static final String NOTICE_CATEGORY = "transit";

  /** The name of each party's post. */
  static final String POST_NAME = "duty";

  /** The name of each party's node. */
  static final String NODE_NAME = "one";

  /** The simulated time at which the line is founded: 2027-01-15 08:00 UTC. */
  private static final long START_TIME_US = 1_800_000_000_000_000L;

  /**
   * The simulated time between two statements, in microseconds. It corresponds to the host's rate
   * limit of 25 statements a second.
   */
  private static final long STATEMENT_INTERVAL_US = SECOND_US / 25;

  /**
   * The fixed part of the limit on the memory that may be allocated to evaluate one entry. {@link
   * #ALLOCATION_LIMIT_PER_ENTRY_BYTE} is added for each byte of the entry.
   */
  private static final long ALLOCATION_LIMIT_BASE_BYTES = 200_000;

  private static final long ALLOCATION_LIMIT_PER_ENTRY_BYTE = 200;

  private static final ThreadMXBean THREAD_MX_BEAN =
      (ThreadMXBean) ManagementFactory.getThreadMXBean();

  private final LineState state;
  private final StatementListener statementListener;
  private final Map<String, SimulatedSigner> nodeSignersByParty = new LinkedHashMap<>();
  private final Map<String, SimulatedSigner> rootSignersByParty = new LinkedHashMap<>();
  private final Set<StatementId> recordedStatementIds = new HashSet<>();
  private final Map<String, Integer> entriesOverMemoryLimitByOutcomeCode = new TreeMap<>();
  private Frontier outcomeLogFrontier = Frontier.EMPTY;
  private long nowUs = START_TIME_US;

  /** A callback that receives each recorded statement with its signer's key and its outcome. */
  @FunctionalInterface
  interface StatementListener {
    /** A listener that ignores all statements. */
    StatementListener NONE = (_, _, _) -> {};

    void onStatementRecorded(Statement statement, PublicKey signer, Outcome outcome);
  }

  /** Creates a line whose terms all parties have signed. The first party is the host. */
  StateMachineLine(RulesVersion rules, List<String> parties, StatementListener statementListener) {
    this.statementListener = statementListener;
    Genesis genesis =
        new Genesis(
            rules,
            "Greedy",
            parties.stream()
                .map(each -> new Genesis.Founder(each, deriveKey(each + "/root")))
                .toList(),
            new byte[Genesis.NONCE_BYTES]);
    state = LineState.of(genesis.lineId());
    for (String each : parties) {
      rootSignersByParty.put(each, createSigner(each, PartyTerms.ROOT_NODE));
      nodeSignersByParty.put(each, createSigner(each, NODE_NAME));
    }
    Optional<Genesis> genesisToInclude = Optional.of(genesis);
    for (SimulatedSigner each : rootSignersByParty.values()) {
      submitExpectingAcceptance(each, new ChainBody.Begin(List.of(), genesisToInclude));
      genesisToInclude = Optional.empty();
    }
    agreeTerms(
        TermsDefaults.firstTerms(
            parties.getFirst(),
            parties.stream().sorted().map(StateMachineLine::partyTerms).toList(),
            List.of(NOTICE_CATEGORY, "survey"),
            List.of(),
            List.of()));
    nodeSignersByParty
        .values()
        .forEach(each -> submitExpectingAcceptance(each, newChainBeginBody()));
  }

  private SimulatedSigner createSigner(String party, String name) {
    return new SimulatedSigner(state.line(), party, name, deriveKey(party + "/" + name));
  }

  private static PartyTerms partyTerms(String party) {
    return new PartyTerms(
        party,
        deriveKey(party + "/root"),
        List.of(new PartyTerms.NodeKey(NODE_NAME, deriveKey(party + "/" + NODE_NAME))),
        deriveKey(party + "/log"),
        deriveKey(party + "/outcomes"),
        deriveKey(party + "/cosigner"),
        List.of(POST_NAME));
  }

  /** Derives a key from a name, so that the same name gives the same key on every line. */
  static PublicKey deriveKey(String name) {
    byte[] hash = Merkle.plain(name.getBytes(StandardCharsets.UTF_8)).bytes();
    return SigningKey.fromSeed(ByteBuffer.allocate(SigningKey.SEED_BYTES).put(hash).array())
        .publicKey();
  }

  static ChainBody.Begin newChainBeginBody() {
    return new ChainBody.Begin(List.of(), Optional.empty());
  }

  /** Brings the given terms into force by making all parties sign them with their root keys. */
  void agreeTerms(Terms terms) {
    List<SimulatedSigner> rootSigners = List.copyOf(rootSignersByParty.values());
    submitExpectingAcceptance(
        rootSigners.getFirst(), new TermsBody.Propose(new CborBytes(terms.encode())));
    rootSigners
        .subList(1, rootSigners.size())
        .forEach(
            rootSigner -> submitExpectingAcceptance(rootSigner, new TermsBody.Sign(terms.hash())));
  }

  List<String> parties() {
    return List.copyOf(nodeSignersByParty.keySet());
  }

  LineState state() {
    return state;
  }

  Terms terms() {
    return state.terms().orElseThrow();
  }

  SimulatedSigner node(String party) {
    return Objects.requireNonNull(nodeSignersByParty.get(party));
  }

  SimulatedSigner rootSigner(String party) {
    return Objects.requireNonNull(rootSignersByParty.get(party));
  }

  /** Returns the current simulated time. An abusive party may put other times in its statements. */
  long nowUs() {
    return nowUs;
  }

  void advanceTimeUs(long durationUs) {
    nowUs += durationUs;
  }

  /**
   * Returns the number of entries whose evaluation allocated more memory than allowed, grouped by
   * outcome code.
   */
  Map<String, Integer> entriesOverMemoryLimitByOutcomeCode() {
    return entriesOverMemoryLimitByOutcomeCode;
  }

  /**
   * Returns the root hash of the outcome log. Two runs with the same statements have the same hash.
   */
  Hash outcomeLogRoot() {
    return outcomeLogFrontier.root();
  }

  /**
   * Returns the header fields that an honest node would use for a statement with the given body at
   * the current simulated time.
   */
  SimulatedSigner.HeaderFields currentHeaderFields(Body body) {
    return new SimulatedSigner.HeaderFields(
        nowUs,
        SimulatedSigner.defaultLaneFor(body),
        Mode.LIVE,
        state.appliedEntryCount(),
        state.agreement().termsInForce().map(TermsInForce::hash).orElse(null));
  }

  Outcome submit(SimulatedSigner signer, Body body) {
    return submit(signer, body, currentHeaderFields(body));
  }

  Outcome submit(SimulatedSigner signer, Body body, SimulatedSigner.HeaderFields headerFields) {
    return appendStatement(signer, signer.sign(body, headerFields));
  }

  /** Applies a signed statement to the line's state as the next entry, and returns its outcome. */
  Outcome appendStatement(SimulatedSigner signer, Statement statement) {
    long allocatedBeforeBytes = THREAD_MX_BEAN.getCurrentThreadAllocatedBytes();
    Outcome outcome =
        state.apply(
            new Entry(
                state.appliedEntryCount(),
                statement.bytes(),
                true,
                true,
                !recordedStatementIds.add(statement.id()),
                Optional.of(new VerifiedSignature(statement.id(), signer.key()))));
    long allocatedBytes = THREAD_MX_BEAN.getCurrentThreadAllocatedBytes() - allocatedBeforeBytes;
    if (allocatedBytes
        > ALLOCATION_LIMIT_BASE_BYTES
            + ALLOCATION_LIMIT_PER_ENTRY_BYTE * statement.bytes().length) {
      entriesOverMemoryLimitByOutcomeCode.merge(outcome.code(), 1, Integer::sum);
    }
    statementListener.onStatementRecorded(statement, signer.key(), outcome);
    nowUs += STATEMENT_INTERVAL_US;
    outcomeLogFrontier = outcomeLogFrontier.append(Merkle.leaf(outcome.bytes()));
    if (outcome.verdict() != Verdict.VOID) {
      signer.advanceChainPast(statement);
    }
    return outcome;
  }

  /** Submits an honest party's statement during setup, and throws unless it is accepted. */
  private void submitExpectingAcceptance(SimulatedSigner signer, Body body) {
    Outcome outcome = submit(signer, body);
    if (outcome.verdict() != Verdict.ACCEPTED) {
      throw new IllegalStateException(
          "%s: %s: %s".formatted(body.kind(), outcome.code(), outcome.sentence()));
    }
  }
}
