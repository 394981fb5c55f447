package hotline.node.service.common;

import hotline.airspace.Position;
import hotline.airspace.typed.InputReader;
import hotline.line.LineState;
import hotline.line.Outcome;
import hotline.line.key.OfficerCheck;
import hotline.line.party.Genesis;
import hotline.line.terms.Terms;
import hotline.node.api.SignedBy;
import hotline.node.base.ChangeCounter;
import hotline.node.base.Micros;
import hotline.node.base.Threads;
import hotline.node.base.Warnings;
import hotline.node.config.NodeConfig;
import hotline.node.ledger.MessageLedger;
import hotline.node.outbox.Outbox;
import hotline.node.outbox.Sender;
import hotline.node.peer.PeerEndpoints;
import hotline.node.record.Confirmations;
import hotline.node.record.Follower;
import hotline.node.record.Host;
import hotline.node.record.Keyring;
import hotline.node.record.LocalRecord;
import hotline.node.record.PastStates;
import hotline.node.stick.StickBook;
import hotline.node.urgent.UrgentLane;
import hotline.record.note.Note;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The parts that all services share.
 *
 * @param host the host's side of the record, if this node hosts
 * @param follower the follower's side, if another party hosts
 * @param stick the statements that came by stick
 * @param view the state that views show; statements always use the present one
 */
public record ServiceContext(
    NodeConfig config,
    Genesis genesis,
    InstantSource clock,
    Threads threads,
    LocalRecord record,
    Keyring keyring,
    StatementService statements,
    UrgentLane urgent,
    MessageLedger ledger,
    Outbox outbox,
    Sender sender,
    Confirmations confirmations,
    Warnings warnings,
    ChangeCounter changes,
    Optional<Host> host,
    Optional<Follower> follower,
    StickBook stick,
    RecordView view) {
  /** The same, looking from an instant that is past. */
  public ServiceContext at(Instant at, PastStates history) throws IOException {
    return new ServiceContext(
        config,
        genesis,
        clock,
        threads,
        record,
        keyring,
        statements,
        urgent,
        ledger,
        outbox,
        sender,
        confirmations,
        warnings,
        changes,
        host,
        follower,
        stick,
        view.at(at, history));
  }

  /** This node's party. */
  public String party() {
    return config.party();
  }

  /** Whether it is a party of the line; a guest sees and does not speak. */
  public boolean speaks() {
    return parties().contains(config.party());
  }

  /** The parties by the terms in force, in order. */
  public List<String> parties() {
    List<String> known = view.parties();
    return known.isEmpty() ? keyring.parties() : known;
  }

  /** All present and former parties, in order. */
  public List<String> everyParty() {
    List<String> known = view.read(state -> state.agreement().everyParty());
    return known.isEmpty() ? keyring.parties() : known;
  }

  /** The terms in force. */
  public Optional<Terms> terms() {
    return view.terms();
  }

  /** Reads typed values by this node's clock and the terms in force. */
  public InputReader input() {
    Optional<Terms> terms = terms();
    List<Map.Entry<String, Position>> points = new ArrayList<>();
    for (var point : terms.map(Terms::points).orElse(List.of())) {
      points.add(Map.entry(point.name(), point.position()));
      points.add(Map.entry(point.title(), point.position()));
    }
    long marginFeet = terms.map(known -> known.separation().datumMarginFt()).orElse(0L);
    return new InputReader(Micros.of(clock.instant()), points, marginFeet);
  }

  /** The newest checkpoint of a log that is known with all the cosignatures of a receipt. */
  public Optional<Note> confirmedNote(PeerEndpoints.Log log) {
    return host.flatMap(each -> each.confirmedNote(log))
        .or(() -> follower.flatMap(each -> each.confirmedNote(log)));
  }

  public <T> T read(Function<LineState, T> look) {
    return view.read(look);
  }

  /**
   * The officer who signed a statement, by the keys valid at its place.
   *
   * @param index its place; greater than any, if it has none yet
   */
  public SignedBy signedBy(Statement statement, long index) {
    if (statement.officer().isEmpty()) {
      return SignedBy.NODE;
    }
    return switch (record.read(
        state ->
            state
                .keys()
                .officer(
                    new hotline.line.rule.OrderedStatement(
                        index, statement, state.agreement().rules())))) {
      case OfficerCheck.None _ -> SignedBy.NODE;
      case OfficerCheck.Signed signed -> new SignedBy(signed.by().officer(), Outcome.OK);
      case OfficerCheck.Bad bad -> new SignedBy(null, bad.why().refusal().code());
    };
  }

  /** The id in these hex digits, if it is one. */
  public static Optional<StatementId> id(String hex) {
    try {
      return hex.length() == 2 * StatementId.BYTES
          ? Optional.of(StatementId.of(HexFormat.of().parseHex(hex)))
          : Optional.empty();
    } catch (IllegalArgumentException notHex) {
      return Optional.empty();
    }
  }
}
