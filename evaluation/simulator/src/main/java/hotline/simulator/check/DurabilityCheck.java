package hotline.simulator.check;

import hotline.api.Reply;
import hotline.line.body.Body;
import hotline.line.body.ChainBody;
import hotline.line.body.Kind;
import hotline.line.disclosure.Document;
import hotline.line.disclosure.InclusionPromise;
import hotline.node.peer.PeerEndpoints.Call;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.record.cbor.Decoded;
import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.record.note.Checkpoint;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.record.statement.Statements;
import hotline.record.witness.AddCheckpointRequest;
import hotline.simulator.world.Machine;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Checks that no statement is lost once a node has acknowledged it, to its officer or to another
 * node.
 */
final class DurabilityCheck {
  private final Consumer<String> violationReporter;
  private final HistoryCheck historyCheck;

  /**
   * The statements that a node has confirmed to its officer as durable, each mapped to the party
   * that signed it.
   */
  private final Map<StatementId, String> partyByDurableStatementId =
      new TreeMap<>(DurabilityCheck::compareIds);

  /** The Merkle leaf hash of the statement that the host has promised to record at each index. */
  private final Map<Long, Hash> promisedLeafHashByIndex = new TreeMap<>();

  /** The urgent statements that each party's node has acknowledged as durable. */
  private final Map<String, Set<StatementId>> durableUrgentIdsByParty = new HashMap<>();

  /** The latest checkpoint that each party has cosigned, by party and log origin. */
  private final Map<String, Map<String, Checkpoint>> cosignedCheckpoints = new HashMap<>();

  private final Map<String, Integer> lastCheckedBootCountByParty = new HashMap<>();

  DurabilityCheck(Consumer<String> violationReporter, HistoryCheck historyCheck) {
    this.violationReporter = violationReporter;
    this.historyCheck = historyCheck;
  }

  private static int compareIds(StatementId first, StatementId second) {
    return first.toString().compareTo(second.toString());
  }

  /**
   * Registers a node's reply to its officer. If the reply confirms that a statement is durable,
   * that statement must never be lost.
   */
  void onReply(Machine machine, Reply reply) {
    boolean durable = reply.done() && !reply.notKept();
    if (durable && reply.id() != null) {
      partyByDurableStatementId.put(
          StatementId.of(HexFormat.of().parseHex(reply.id())), machine.party());
    }
  }

  /**
   * Registers a node's response to a call from another node, and remembers any promise,
   * acknowledgement or cosignature that it contains.
   */
  void onPeerReply(Machine responder, Call call, byte[] body, PeerReply reply) {
    switch (call) {
      case STATEMENTS, BATCH, NEXT_BATCH -> {
        if (reply.status() == 200) {
          registerInclusionPromise(reply.body());
        }
      }
      case URGENT -> {
        if (reply.status() == 204
            && Statements.parse(body) instanceof Statement statement
            && isMessage(statement)) {
          durableUrgentIdsByParty
              .computeIfAbsent(responder.party(), _ -> new HashSet<>())
              .add(statement.id());
        }
      }
      case ADD_CHECKPOINT -> checkCosignResponse(responder.party(), body, reply);
      case DIRECT, DETAILS, TELEMETRY, POSITIONS, VOICE, EVIDENCE -> {}
    }
  }

  private static boolean isMessage(Statement statement) {
    return Kind.ofCode(statement.header().kind()).filter(Kind::isMessage).isPresent();
  }

  private void registerInclusionPromise(byte[] body) {
    if (Document.parse(body) instanceof Decoded.Value<Document>(Document document)
        && InclusionPromise.decode(document.payload())
            instanceof Decoded.Value<InclusionPromise>(InclusionPromise promise)) {
      Hash previousCheckpoint = promisedLeafHashByIndex.put(promise.index(), promise.leaf());
      if (previousCheckpoint != null && !previousCheckpoint.equals(promise.leaf())) {
        violationReporter.accept("index " + promise.index() + " was promised to two statements");
      }
      checkPromiseKept(promise.index(), promise.leaf());
    } else {
      violationReporter.accept("an honest host returned HTTP 200 without a valid promise");
    }
  }

  private void checkPromiseKept(long index, Hash leaf) {
    Optional<byte[]> entry = historyCheck.entryAt(index);
    if (entry.isPresent() && !Merkle.leaf(entry.get()).equals(leaf)) {
      violationReporter.accept("the promise for index " + index + " is broken");
    }
  }

  private void checkCosignResponse(String party, byte[] body, PeerReply reply) {
    Optional<Checkpoint> submittedCheckpoint =
        AddCheckpointRequest.parse(body).asOptional().map(request -> Checkpoint.of(request.note()));
    if (submittedCheckpoint.isEmpty()) {
      return;
    }
    Map<String, Checkpoint> checkpointsByOrigin =
        cosignedCheckpoints.computeIfAbsent(party, _ -> new HashMap<>());
    Checkpoint previousCheckpoint = checkpointsByOrigin.get(submittedCheckpoint.get().origin());
    if (reply.status() == 200) {
      if (previousCheckpoint != null
          && (submittedCheckpoint.get().size() < previousCheckpoint.size()
              || (submittedCheckpoint.get().size() == previousCheckpoint.size()
                  && !submittedCheckpoint.get().root().equals(previousCheckpoint.root())))) {
        violationReporter.accept(party + " cosigned a smaller or different checkpoint than before");
      }
      checkpointsByOrigin.put(submittedCheckpoint.get().origin(), submittedCheckpoint.get());
    }
    if (reply.status() == 409 && previousCheckpoint != null) {
      String size = new String(reply.body(), StandardCharsets.US_ASCII).strip();
      if (size.matches("[0-9]{1,18}") && Long.parseLong(size) < previousCheckpoint.size()) {
        violationReporter.accept(party + " has forgotten what it cosigned");
      }
    }
  }

  /**
   * Returns whether both the record and the outcome log have been cosigned up to at least {@code
   * size} entries by at least {@code minPartyCount} parties.
   */
  boolean areBothLogsCosignedUpTo(long size, int minPartyCount) {
    Map<String, Integer> cosignerCountByOrigin = new HashMap<>();
    cosignedCheckpoints
        .values()
        .forEach(checkpointsByOrigin ->
            checkpointsByOrigin.forEach((origin, last) ->
                cosignerCountByOrigin.merge(origin, last.size() >= size ? 1 : 0, Integer::sum)));
    return cosignerCountByOrigin.size() == 2
        && cosignerCountByOrigin.values().stream().allMatch(each -> each >= minPartyCount);
  }

  /** Checks after each restart that the node still has the urgent messages that it acknowledged. */
  void checkUrgentMessagesAfterRestart(Machine machine) {
    Integer lastCheckedBoot = lastCheckedBootCountByParty.put(machine.party(), machine.bootCount());
    if (lastCheckedBoot != null && lastCheckedBoot == machine.bootCount()) {
      return;
    }
    for (StatementId id : durableUrgentIdsByParty.getOrDefault(machine.party(), Set.of())) {
      if (machine.api().messages().message(id.toString()).isEmpty()) {
        violationReporter.accept(
            machine.party() + " has lost an urgent message that it had on disk");
      }
    }
  }

  /**
   * Checks, once the line has recovered, that the host kept every promise, and that every statement
   * acknowledged as durable was recorded or withdrawn.
   */
  void runFinalChecks() {
    promisedLeafHashByIndex.forEach(this::checkPromiseKept);
    promisedLeafHashByIndex.keySet().stream()
        .filter(index -> historyCheck.entryAt(index).isEmpty())
        .forEach(index ->
            violationReporter.accept(
                "index " + index + " was promised, but the record has no entry there"));
    Set<StatementId> withdrawn = withdrawnStatementIds();
    List<String> lostStatements = new ArrayList<>();
    partyByDurableStatementId.forEach((id, party) -> {
      if (historyCheck.indexOf(id).isEmpty() && !withdrawn.contains(id)) {
        lostStatements.add(party + "'s " + id);
      }
    });
    if (!lostStatements.isEmpty()) {
      violationReporter.accept("acknowledged as durable but never recorded: " + lostStatements);
    }
  }

  private Set<StatementId> withdrawnStatementIds() {
    Set<StatementId> withdrawnIds = new HashSet<>();
    for (int index = 0; index < historyCheck.longestRecordSize(); index++) {
      if (Statements.parse(historyCheck.entryAt(index).orElseThrow()) instanceof Statement statement
          && statement.header().kind() == Kind.WITHDRAW.code()
          && Body.decode(Kind.WITHDRAW, statement.content())
              instanceof Decoded.Value<Body>(ChainBody.Withdraw(StatementId withdrawnId))) {
        withdrawnIds.add(withdrawnId);
      }
    }
    return withdrawnIds;
  }
}
