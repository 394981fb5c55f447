package hotline.node.service.record;

import hotline.api.RefusedException;
import hotline.api.query.OfflineTransferApi;
import hotline.api.view.StickOutcome;
import hotline.line.body.Body;
import hotline.line.body.MessageBody;
import hotline.line.rule.Refusals;
import hotline.node.base.Micros;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerProblems;
import hotline.node.service.common.ServiceContext;
import hotline.node.stick.OfflineTransferFile;
import hotline.node.stick.OfflineTransferStore;
import hotline.record.statement.Header;
import hotline.record.statement.Lane;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exports and imports statements for offline transfer, such as on a USB stick. Imported statements
 * pass the same checks as those from the network, and take effect only once if they arrive by both
 * routes.
 */
public final class OfflineTransferService implements OfflineTransferApi {
  private static final Logger LOG = LoggerFactory.getLogger(OfflineTransferService.class);

  /**
   * The maximum number of unconfirmed record entries that are searched for this party's statements
   * when an export file is built.
   */
  private static final int SCANNED_UNCONFIRMED_ENTRIES_MAX = 10_000;

  private static final int LISTED_IMPORTED_STATEMENTS_MAX = 1_000;

  private final ServiceContext context;
  private final PeerEndpoints peerEndpoints;

  /**
   * Creates the service. Imported statements are submitted to {@code peerEndpoints}, the endpoints
   * that peer nodes use.
   */
  public OfflineTransferService(ServiceContext context, PeerEndpoints peerEndpoints) {
    this.context = context;
    this.peerEndpoints = peerEndpoints;
  }

  @Override
  public Optional<byte[]> exportTransferFile(int partNumber) {
    List<OfflineTransferFile> files = buildExportFiles();
    return partNumber < 1 || partNumber > files.size()
        ? Optional.empty()
        : Optional.of(files.get(partNumber - 1).bytes());
  }

  @Override
  public Carried pendingTransferSize() {
    List<OfflineTransferFile> files = buildExportFiles();
    return new Carried(
        files.stream().mapToInt(each -> each.statements().size()).sum(), files.size());
  }

  private List<OfflineTransferFile> buildExportFiles() {
    context.requireFullNodes();
    return OfflineTransferFile.packIntoFiles(
        context.genesis().lineId(),
        context.party(),
        context.clock().instant(),
        ownStatementsToExport());
  }

  /** Returns this party's statements that some other party may not have, urgent ones first. */
  private List<Statement> ownStatementsToExport() {
    Set<String> otherParties =
        context.parties().stream()
            .filter(party -> !party.equals(context.party()))
            .collect(Collectors.toSet());
    // Read the outbox before the record, so that a statement that is recorded between the two reads
    // is not missed.
    List<Statement> waiting = context.sender().statementsForOfflineTransfer();
    List<Statement> all = new ArrayList<>();
    for (Statement each : context.urgent().ownStatements()) {
      if (!isStatementConfirmed(each.id())
          && !context.urgent().deliveredToParties(each.id()).containsAll(otherParties)) {
        all.add(each);
      }
    }
    long confirmed = context.confirmations().confirmedEntryCount();
    long end = Math.min(context.record().size(), confirmed + SCANNED_UNCONFIRMED_ENTRIES_MAX);
    for (long index = confirmed; index < end; index++) {
      context
          .record()
          .statement(index)
          .filter(each -> isOwnStatement(each) && each.header().chain().lane() == Lane.ROUTINE)
          .ifPresent(all::add);
    }
    Set<StatementId> recorded = all.stream().map(Statement::id).collect(Collectors.toSet());
    waiting.stream().filter(each -> !recorded.contains(each.id())).forEach(all::add);
    return all;
  }

  private boolean isStatementConfirmed(StatementId id) {
    return context.record().indexOf(id).stream()
        .anyMatch(index -> index < context.confirmations().confirmedEntryCount());
  }

  private boolean isOwnStatement(Statement statement) {
    return statement.header().chain().party().equals(context.party());
  }

  @Override
  public StickImport importTransferFile(byte[] bytes) {
    return switch (OfflineTransferFile.read(bytes)) {
      case OfflineTransferFile.ParseResult.Fault(String code, Sentence sentence) ->
          throw new RefusedException(code, sentence);
      case OfflineTransferFile.ParseResult.Intact(OfflineTransferFile file)
          when !isOfThisLine(file) ->
          throw new RefusedException(
              Refusals.WRONG_LINE.code(), Sentence.of("stick-item.wrong-line"));
      case OfflineTransferFile.ParseResult.Intact(OfflineTransferFile file) -> importFile(file);
    };
  }

  private boolean isOfThisLine(OfflineTransferFile file) {
    return file.line().equals(context.genesis().lineId())
        && file.statements().stream().allMatch(each -> each.header().line().equals(file.line()));
  }

  private StickImport importFile(OfflineTransferFile file) {
    List<Item> items = new ArrayList<>();
    int lineNumber = OfflineTransferFile.HEADER_LINE_COUNT;
    for (Statement each : file.statements()) {
      items.add(importStatement(each, ++lineNumber));
    }
    var result = new StickImport(file.from(), file.written(), file.part(), file.parts(), items);
    LOG.atInfo()
        .addKeyValue("from", file.from())
        .addKeyValue("taken", result.countItemsWithOutcome(StickOutcome.TAKEN))
        .addKeyValue("kept", result.countItemsWithOutcome(StickOutcome.KEPT))
        .addKeyValue("known", result.countItemsWithOutcome(StickOutcome.KNOWN))
        .addKeyValue("refused", result.countItemsWithOutcome(StickOutcome.REFUSED))
        .log("imported an offline transfer file");
    context.changes().increment();
    return result;
  }

  private Item importStatement(Statement statement, int lineNumber) {
    if (isOwnStatement(statement)) {
      return toItemResult(
          lineNumber, statement, StickOutcome.KNOWN, "own", Sentence.of("stick-item.own"));
    }
    if (context.record().indexOf(statement.id()).isPresent()) {
      return toItemResult(lineNumber, statement, StickOutcome.KNOWN, "known", Sentence.EMPTY);
    }
    boolean urgent = statement.header().chain().lane() == Lane.URGENT;
    return urgent
        ? importUrgentStatement(statement, lineNumber)
        : importRoutineStatement(statement, lineNumber);
  }

  private Item importUrgentStatement(Statement statement, int lineNumber) {
    if (context.urgent().findReceived(statement.id()).isPresent()) {
      return toItemResult(lineNumber, statement, StickOutcome.KNOWN, "known", Sentence.EMPTY);
    }
    PeerEndpoints.PeerReply peerReply =
        peerEndpoints.post(PeerEndpoints.Call.URGENT, statement.bytes());
    if (peerReply.status() == 204) {
      return storeImportedStatement(lineNumber, statement, StickOutcome.TAKEN, Sentence.EMPTY);
    }
    return context.urgent().findReceived(statement.id()).isPresent()
        ? storeImportedStatement(
            lineNumber, statement, StickOutcome.TAKEN, Sentence.of("stick-item.not-kept"))
        : toItemResult(
            lineNumber,
            statement,
            StickOutcome.REFUSED,
            PeerProblems.code(peerReply),
            refusalMessage(peerReply));
  }

  /**
   * Imports a routine statement. On the host it is submitted for ordering. Any other node only
   * stores it, because only the host can assign an index.
   */
  private Item importRoutineStatement(Statement statement, int lineNumber) {
    Optional<Item> refusalIfSignatureInvalid = refusalIfSignatureInvalid(statement, lineNumber);
    if (refusalIfSignatureInvalid.isPresent()) {
      return refusalIfSignatureInvalid.get();
    }
    if (context.host().isEmpty()) {
      Sentence sentence = Sentence.of("stick-item.valid");
      return context.stick().find(statement.id()).isPresent()
          ? toItemResult(lineNumber, statement, StickOutcome.KNOWN, "known", sentence)
          : storeImportedStatement(lineNumber, statement, StickOutcome.KEPT, sentence);
    }
    PeerEndpoints.PeerReply peerReply =
        peerEndpoints.post(PeerEndpoints.Call.STATEMENTS, statement.bytes());
    return switch (peerReply.status()) {
      case 200 -> storeImportedStatement(lineNumber, statement, StickOutcome.TAKEN, Sentence.EMPTY);
      case 429, 503 ->
          storeImportedStatement(
              lineNumber, statement, StickOutcome.KEPT, refusalMessage(peerReply));
      default ->
          toItemResult(
              lineNumber,
              statement,
              StickOutcome.REFUSED,
              PeerProblems.code(peerReply),
              refusalMessage(peerReply));
    };
  }

  /** Returns a refusal if the statement's signature is invalid or its key is revoked. */
  private Optional<Item> refusalIfSignatureInvalid(Statement statement, int lineNumber) {
    String party = statement.header().chain().party();
    if (context.keyring().isRevoked(party, statement.keyId())) {
      Sentence sentence = Sentence.of("stick-item.key-revoked");
      return Optional.of(
          toItemResult(lineNumber, statement, StickOutcome.REFUSED, "key-revoked", sentence));
    }
    return context.keyring().key(statement).filter(statement::signedBy).isPresent()
        ? Optional.empty()
        : Optional.of(
            toItemResult(
                lineNumber,
                statement,
                StickOutcome.REFUSED,
                "signature",
                Sentence.of("stick-item.bad-signature")));
  }

  private static Sentence refusalMessage(PeerEndpoints.PeerReply peerReply) {
    Sentence reason = Sentence.verbatim(PeerProblems.detail(peerReply));
    return peerReply.status() == 429 || peerReply.status() == 503
        ? reason.followedBy(Sentence.of("stick-item.again"))
        : reason;
  }

  /**
   * Records that a statement arrived by offline transfer, and returns the import result for that
   * statement.
   */
  private Item storeImportedStatement(
      int lineNumber, Statement statement, StickOutcome outcome, Sentence sentence) {
    try {
      context
          .stick()
          .add(new OfflineTransferStore.ImportedStatement(statement, context.clock().instant()));
      return toItemResult(lineNumber, statement, outcome, "ok", sentence);
    } catch (IOException e) {
      LOG.atError().setCause(e).log("cannot save the imported statements");
      return outcome == StickOutcome.TAKEN
          ? toItemResult(
              lineNumber,
              statement,
              StickOutcome.TAKEN,
              "ok",
              sentence.followedBy(Sentence.of("stick-item.not-noted")))
          : toItemResult(
              lineNumber, statement, StickOutcome.REFUSED, "disk", Sentence.of("stick-item.disk"));
    }
  }

  private static Item toItemResult(
      int lineNumber, Statement statement, StickOutcome outcome, String code, Sentence sentence) {
    Header header = statement.header();
    return new Item(
        lineNumber,
        statement.id().toString(),
        RecordService.statementKindName(header),
        header.chain().party(),
        Micros.toInstant(header.timeUs()),
        outcome,
        code,
        sentence);
  }

  @Override
  public List<Arrived> statementsFromOfflineTransfer(int limit) {
    return context.stick().statementsNewestFirst().stream()
        .limit(Math.clamp(limit, 1, LISTED_IMPORTED_STATEMENTS_MAX))
        .map(each -> toImportedView(each.statement(), each.at()))
        .toList();
  }

  private Arrived toImportedView(Statement statement, Instant importedAt) {
    OptionalLong index = context.record().indexOf(statement.id());
    return new Arrived(
        statement.id().toString(),
        RecordService.statementKindName(statement.header()),
        statement.header().chain().party(),
        Micros.toInstant(statement.header().timeUs()),
        importedAt,
        Body.of(statement, MessageBody.Message.class)
            .flatMap(MessageBody.Message::text)
            .orElse(null),
        index.isPresent() ? index.getAsLong() : null);
  }
}
