package hotline.node.service.keys;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.alarm.WarningKind;
import hotline.api.query.KeyApi;
import hotline.api.query.KeyApi.Purpose;
import hotline.api.request.KeyRequest;
import hotline.api.view.Views;
import hotline.line.LineState;
import hotline.line.body.KeyBody;
import hotline.line.body.WatchBody;
import hotline.line.key.Enrolment;
import hotline.line.key.OfficerKey;
import hotline.line.key.Revocation;
import hotline.line.party.PartyTerms;
import hotline.line.rule.Refusals;
import hotline.node.base.Micros;
import hotline.node.officer.KeyRequests;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerProblems;
import hotline.node.record.keys.DirectKeys;
import hotline.node.service.common.SigningKeyCheck;
import hotline.node.service.common.StatementService;
import hotline.node.service.common.ViewContext;
import hotline.node.urgent.UrgentLane;
import hotline.record.signature.PublicKey;
import hotline.record.statement.Header;
import hotline.record.statement.Lane;
import hotline.record.statement.Malformed;
import hotline.record.statement.Statement;
import hotline.record.statement.Statements;
import hotline.text.Sentence;
import hotline.text.VisibleText;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lists the parties' keys, and distributes statements that enrol or revoke keys. */
public final class KeyService implements KeyApi {
  private static final Logger LOG = LoggerFactory.getLogger(KeyService.class);

  /** How long the pages show a warning after another party has revoked a key. */
  private static final Duration REVOCATION_WARNING_DURATION = Duration.ofHours(24);

  private final ViewContext context;
  private final UrgentLane urgentLane;
  private final SigningKeyCheck signingKeyCheck;
  private final KeyRequests keyRequestStore;
  private final Instant startedAt;

  public KeyService(ViewContext context, UrgentLane urgentLane, SigningKeyCheck signingKeyCheck) {
    this.context = context;
    this.urgentLane = urgentLane;
    this.signingKeyCheck = signingKeyCheck;
    this.keyRequestStore = new KeyRequests(context.config().data());
    this.startedAt = context.clock().instant();
  }

  @Override
  public List<Key> keys() {
    return context.read(state ->
        context.currentAndFormerParties().stream()
            .flatMap(party -> keysOfParty(state, party).stream())
            .toList());
  }

  /** A mutable builder for one row of the key list. */
  private static final class KeyRow {
    private final Purpose purpose;
    private final @Nullable String node;
    private final @Nullable String officer;
    private @Nullable Long enrolmentEntryIndex;
    private @Nullable Long revocationEntryIndex;
    private @Nullable Instant signedAt;
    private @Nullable String revocationReason;
    private boolean isInRecord = true;
    private boolean isKeyValid = true;

    KeyRow(Purpose purpose, @Nullable String node) {
      this(purpose, node, null);
    }

    KeyRow(Purpose purpose, @Nullable String node, @Nullable String officer) {
      this.purpose = purpose;
      this.node = node;
      this.officer = officer;
    }
  }

  private List<Key> keysOfParty(LineState state, String party) {
    Map<PublicKey, KeyRow> rows = new LinkedHashMap<>();
    context.keyring().party(party).ifPresent(terms -> addKeysFromTerms(terms, rows));
    for (Enrolment each : state.keys().nodeEnrolments(party)) {
      KeyRow row = rows.computeIfAbsent(each.key(), _ -> new KeyRow(Purpose.NODE, each.node()));
      row.enrolmentEntryIndex = each.index();
      row.signedAt = Micros.toInstant(each.saidUs());
      row.isKeyValid =
          context.keyring().keyForDirectStatement(party, each.node(), each.key().id()).isPresent();
    }
    for (OfficerKey each : state.keys().officerKeys(party)) {
      KeyRow row = new KeyRow(Purpose.OFFICER, null, each.officer());
      row.enrolmentEntryIndex = each.index();
      row.signedAt = Micros.toInstant(each.saidUs());
      rows.putIfAbsent(each.key(), row);
    }
    List<DirectKeys.ReceivedKeyStatement> directKeyStatements =
        context.keyring().directKeys().keyStatementsOf(party);
    for (DirectKeys.ReceivedKeyStatement each : directKeyStatements) {
      if (each.body() instanceof KeyBody.Enrol enrol && !rows.containsKey(enrol.key())) {
        KeyRow row = new KeyRow(Purpose.NODE, enrol.node());
        row.isInRecord = false;
        row.signedAt = Micros.toInstant(each.signedUs());
        rows.put(enrol.key(), row);
      }
      if (each.body() instanceof KeyBody.EnrolOfficer enrol && !rows.containsKey(enrol.key())) {
        KeyRow row = new KeyRow(Purpose.OFFICER, null, enrol.officer());
        row.isInRecord = false;
        row.signedAt = Micros.toInstant(each.signedUs());
        rows.put(enrol.key(), row);
      }
    }
    for (DirectKeys.ReceivedKeyStatement each : directKeyStatements) {
      if (each.body() instanceof KeyBody.Revoke revoke) {
        markRevoked(rows, revoke, each.signedUs()).isInRecord = false;
      }
    }
    for (Revocation each : state.keys().revocations(party)) {
      KeyRow row = markRevoked(rows, new KeyBody.Revoke(each.key(), each.reason()), each.saidUs());
      row.revocationEntryIndex = each.index();
      row.isInRecord = true;
    }
    return rows.entrySet().stream()
        .map(each -> toKeyView(party, each.getKey(), each.getValue()))
        .toList();
  }

  private static KeyRow markRevoked(
      Map<PublicKey, KeyRow> rows, KeyBody.Revoke revoke, long signedAtUs) {
    KeyRow row = rows.computeIfAbsent(revoke.key(), _ -> new KeyRow(Purpose.OTHER, null));
    row.isKeyValid = false;
    row.signedAt = Micros.toInstant(signedAtUs);
    row.revocationReason = revoke.reason();
    return row;
  }

  private static void addKeysFromTerms(PartyTerms terms, Map<PublicKey, KeyRow> rows) {
    rows.put(terms.rootKey(), new KeyRow(Purpose.ROOT, null));
    terms.nodes().forEach(each -> rows.put(each.key(), new KeyRow(Purpose.NODE, each.node())));
    rows.put(terms.logKey(), new KeyRow(Purpose.LOG, null));
    rows.put(terms.outcomeKey(), new KeyRow(Purpose.OUTCOMES, null));
    rows.put(terms.cosignerKey(), new KeyRow(Purpose.COSIGNER, null));
  }

  private Key toKeyView(String party, PublicKey key, KeyRow row) {
    boolean isOwn = party.equals(context.party());
    return new Key(
        party,
        isOwn,
        row.purpose,
        row.node,
        row.officer,
        key.id().toString(),
        HexFormat.of().formatHex(key.encoded()),
        row.isKeyValid,
        row.enrolmentEntryIndex,
        row.revocationEntryIndex,
        row.isInRecord,
        row.signedAt,
        row.revocationReason,
        isOwn && key.equals(signingKeyCheck.nodePublicKey()));
  }

  public Reply submit(KeyRequest request) {
    return switch (request) {
      case KeyRequest.Ask(String officer, String key) -> requestOfficerKeyEnrolment(officer, key);
      case KeyRequest.Tell(byte[] statement) -> submitKeyStatement(statement);
    };
  }

  private Reply requestOfficerKeyEnrolment(String officer, String hexKey) {
    Optional<PublicKey> key = parseKey(hexKey);
    if (key.isEmpty()
        || VisibleText.isBlank(officer)
        || officer.length() > WatchBody.OFFICER_NAME_LENGTH_MAX) {
      return Reply.refused(RefusalCodes.NOT_A_KEY, Sentence.of("reply.not-a-key"));
    }
    try {
      keyRequestStore.add(officer, key.get(), context.clock().instant());
    } catch (IOException e) {
      return Reply.refused(RefusalCodes.DISK, Sentence.of("reply.key-not-kept", e.getMessage()));
    }
    return Reply.ok(Sentence.of("reply.key-kept", key.get().id()));
  }

  @Override
  public List<RequestedKey> keyRequests() {
    Set<String> knownKeys =
        keys().stream().filter(Key::own).map(Key::key).collect(Collectors.toSet());
    List<RequestedKey> open = new ArrayList<>();
    for (KeyRequests.EnrolmentRequest each : readEnrolmentRequests()) {
      if (!knownKeys.contains(each.key())) {
        parseKey(each.key())
            .ifPresent(key ->
                open.add(
                    new RequestedKey(
                        each.officer(),
                        key.id().toString(),
                        each.key(),
                        Micros.toInstant(each.askedUs()))));
      }
    }
    return open;
  }

  private static Optional<PublicKey> parseKey(String hex) {
    try {
      return PublicKey.decode(HexFormat.of().parseHex(hex));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private List<KeyRequests.EnrolmentRequest> readEnrolmentRequests() {
    try {
      return keyRequestStore.readAll();
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("cannot read the officers' key requests");
      return List.of();
    }
  }

  private Reply submitKeyStatement(byte[] bytes) {
    return switch (Statements.parse(bytes)) {
      case Malformed(String code, String sentence) -> Reply.refused(code, sentence);
      case Statement statement -> distributeKeyStatement(statement);
    };
  }

  private Reply distributeKeyStatement(Statement statement) {
    Header header = statement.header();
    if (!header.line().equals(context.genesis().lineId())) {
      return StatementService.refused(Refusals.WRONG_LINE, header.line());
    }
    Optional<KeyBody> body = KeyBody.of(statement);
    if (header.chain().lane() != Lane.URGENT || body.isEmpty()) {
      return StatementService.refused(Refusals.KEYS_BY_ROOT, header.chain().party());
    }
    if (header.mode() != context.config().mode()) {
      return StatementService.refused(Refusals.WRONG_MODE, header.mode(), context.config().mode());
    }
    if (!header.chain().party().equals(context.party())) {
      return acceptOtherPartyKeyStatement(statement);
    }
    if (context.keyring().key(statement).filter(statement::signedBy).isEmpty()) {
      return StatementService.refused(
          Refusals.BAD_SIGNATURE, context.party() + "/" + PartyTerms.ROOT_NODE);
    }
    return keyStatementSentReply(urgentLane.submitSigned(statement).durable(), statement);
  }

  /**
   * Accepts a statement that enrols or revokes another party's key. This allows a party whose node
   * has been stolen to submit a revocation at any other party's node.
   */
  private Reply acceptOtherPartyKeyStatement(Statement statement) {
    PeerEndpoints.PeerReply answer = urgentLane.receive(statement.bytes());
    return answer.status() == 204
        ? keyStatementSentReply(true, statement)
        : Reply.refused(PeerProblems.code(answer), PeerProblems.detail(answer));
  }

  private static Reply keyStatementSentReply(boolean durable, Statement statement) {
    return Reply.queued(
        statement.id().toString(),
        durable,
        durable ? Sentence.of("reply.key-sent") : Sentence.of("reply.key-sent-not-kept"));
  }

  /**
   * Returns the given warnings, followed by warnings about this node's key, this party's quotas,
   * and keys that other parties have recently revoked.
   */
  public List<Views.Trouble> withKeyWarnings(List<Views.Trouble> existingWarnings) {
    List<Views.Trouble> all = new ArrayList<>(existingWarnings);
    if (context.isParty() && signingKeyCheck.isNodeKeyRevoked()) {
      all.add(
          new Views.Trouble(
              startedAt, WarningKind.OWN_KEY_REVOKED, signingKeyCheck.revokedKeyAdvice()));
    } else if (context.isParty() && !signingKeyCheck.isNodeKeyAcceptedByPeers()) {
      all.add(
          new Views.Trouble(
              startedAt, WarningKind.OWN_KEY_UNKNOWN, signingKeyCheck.enrolmentAdvice()));
    }
    if (context.isParty()) {
      all.addAll(
          context.read(state -> QuotaWarnings.warningsFor(state, context.party(), startedAt)));
    }
    Instant cutoff = context.clock().instant().minus(REVOCATION_WARNING_DURATION);
    for (Key each : keys()) {
      if (!each.own() && !each.counts() && each.said() != null && each.said().isAfter(cutoff)) {
        all.add(
            new Views.Trouble(
                each.said(), WarningKind.KEY_REVOKED.about(each.party()), revocationWarning(each)));
      }
    }
    return all;
  }

  private static Sentence describeKey(Key key) {
    return key.officer() != null
        ? Sentence.of("warning.key-of-officer", key.id(), key.officer())
        : key.node() == null
            ? Sentence.verbatim(key.id())
            : Sentence.of("warning.key-of-node", key.id(), key.node());
  }

  private static Sentence revocationWarning(Key key) {
    Sentence keyDescription =
        key.reason() == null || key.reason().isEmpty()
            ? describeKey(key)
            : Sentence.of("format.remark", describeKey(key), "“" + key.reason() + "”");
    return Sentence.of(
        key.revoked() == null ? "warning.key-revoked" : "warning.key-revoked-at",
        key.party(),
        keyDescription,
        key.revoked());
  }
}
