package hotline.cli.founding;

import hotline.airspace.Position;
import hotline.airspace.typed.TypedPosition;
import hotline.api.input.FieldReader;
import hotline.api.query.LineApi;
import hotline.api.view.FlightViews;
import hotline.api.view.MessageAlarm;
import hotline.api.view.MessagingViews;
import hotline.api.view.NoticeStatus;
import hotline.api.view.PartyState;
import hotline.api.view.TermsState;
import hotline.api.view.TermsViews;
import hotline.api.view.Views;
import hotline.line.party.Genesis;
import hotline.line.terms.Terms;
import hotline.node.config.NodeConfig;
import hotline.node.record.follower.ConfirmedCheckpointFile;
import hotline.node.succession.CarryOver;
import hotline.node.succession.LineSwitch;
import hotline.node.succession.OtherParties;
import hotline.node.succession.SignedState;
import hotline.node.wiring.Node;
import hotline.record.note.Checkpoint;
import hotline.record.note.Note;
import hotline.record.note.SignedCheckpoint;
import hotline.record.note.VerifierKey;
import hotline.text.Sentence;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Reads the state of the line that a party is about to leave. It opens the stopped node's folder as
 * a node without ports, feeds or peers, and so sees exactly what the officers last saw, including
 * STOPs that the lost host never recorded.
 */
final class FormerLine {
  /**
   * The kinds of statement that are reported to the officer if the former line never recorded them.
   */
  private static final Set<String> REPORTED_UNRECORDED_KINDS =
      Set.of("NOTICE", "NOTICE-STATE", "NOTICE-END", "STATUS", "OFFER-ACCEPT", "QUERY", "TEXT");

  private FormerLine() {}

  /**
   * The agreement on the former line.
   *
   * @param terms the terms in force, if any
   */
  record Agreed(Optional<Terms> terms, TermsViews.Rules rules) {
    static Agreed read(LineApi api) {
      return new Agreed(termsInForce(api), api.rulesVersion().rules());
    }
  }

  /** A query of a node. */
  interface Reader<T> {
    T read(Node node) throws IOException;
  }

  /** Opens a data folder whose node is stopped, and runs a query on it. */
  static <T> T readOffline(NodeConfig config, Reader<T> reader) throws IOException {
    NodeConfig isolated =
        LineSwitch.isolatedSettings(config, config.hostParty()).toNodeConfig(config.data());
    try (Node node = Node.openOffline(isolated)) {
      Optional<Sentence> failure = node.api().urgentOnly();
      if (failure.isPresent()) {
        throw new IOException(
            "The record cannot be read, so nothing was changed. Repair it first, with another"
                + " party's copy if necessary. The node reports: "
                + failure.get());
      }
      return reader.read(node);
    }
  }

  private static Optional<Terms> termsInForce(LineApi api) {
    return api.terms().currentTerms().stream()
        .filter(each -> each.state() == TermsState.IN_FORCE)
        .findFirst()
        .flatMap(each -> api.terms().termsBytes(each.hash()))
        .flatMap(bytes -> Terms.decode(bytes).toOptional());
  }

  /**
   * Collects the open STOPs, flights and statuses to carry over to the next line. {@code departing}
   * lists the parties that will not be on that line.
   */
  static CarryOver openItems(Node node, Path data, Genesis genesis, List<String> departing)
      throws IOException {
    LineApi api = node.api();
    SignedState signed = node.signedState().orElseThrow();
    Map<String, NoticeStatus> signedStates = signed.flightStates();
    Views.Line line = api.line();
    List<FlightViews.Notice> notices =
        api.notices().notices(false).stream().filter(each -> each.mode() == line.mode()).toList();
    List<Views.Outbox.Waiting> unrecorded =
        line.outbox().statements().stream()
            .filter(each -> REPORTED_UNRECORDED_KINDS.contains(each.kind()))
            .toList();
    Optional<Terms> terms = termsInForce(api);
    return new CarryOver(
        terms.isEmpty()
            ? List.of()
            : List.of(linkText(line, lastConfirmed(data, genesis, terms.get()), departing)),
        api.messages().openMessages().stream()
            .filter(each -> each.kind().isInEffectUntilLifted())
            .filter(each -> each.understood().lifted() == null)
            .map(each -> toStopInEffect(each, line))
            .toList(),
        notices.stream()
            .filter(FlightViews.Notice::own)
            .map(each ->
                toOpenFlight(api, each, signedStates.getOrDefault(each.entity(), each.state())))
            .filter(each -> each.state() != NoticeStatus.ENDED)
            .toList(),
        signed.statusesToDeclare(line.party(), recordedOwnStatuses(api)),
        departedFlights(notices, departing),
        unrecorded.stream()
            .map(each -> each.kind() + " " + each.signed().truncatedTo(ChronoUnit.SECONDS))
            .toList());
  }

  /**
   * Returns the message that identifies the former line and its last confirmed checkpoint; see
   * docs/operations/change-of-host.md.
   */
  private static String linkText(
      Views.Line line, Optional<Checkpoint> confirmed, List<String> departing) {
    return CarryOver.LINK_PREFIX
        + "%s without %s. Last confirmed checkpoint: %s. Our copy: %d entries, root %s."
            .formatted(
                line.lineId(),
                String.join(", ", departing),
                confirmed
                    .map(each -> each.size() + " entries, root " + each.root().hex())
                    .orElse("unknown"),
                line.record().size(),
                line.record().root());
  }

  /** Returns the largest stored checkpoint that enough parties have cosigned. */
  private static Optional<Checkpoint> lastConfirmed(Path data, Genesis genesis, Terms terms)
      throws IOException {
    List<VerifierKey> cosigners =
        terms.parties().stream()
            .filter(each -> !each.party().equals(terms.host()))
            .map(genesis::cosignerKey)
            .toList();
    List<Checkpoint> confirmed = new ArrayList<>();
    for (String name : List.of(ConfirmedCheckpointFile.FILE_NAME, "record/checkpoint")) {
      if (Files.exists(data.resolve(name))) {
        Note.parse(Files.readAllBytes(data.resolve(name)))
            .then(note ->
                SignedCheckpoint.open(note, genesis.recordLogVerifierKey(terms.hostTerms())))
            .asOptional()
            .filter(each ->
                each.cosignatures(cosigners).asOptional().orElse(List.of()).size() + 1
                    >= terms.quorum())
            .ifPresent(each -> confirmed.add(each.checkpoint()));
      }
    }
    return confirmed.stream().max(Comparator.comparingLong(Checkpoint::size));
  }

  private static CarryOver.StopInEffect toStopInEffect(
      MessagingViews.Message stop, Views.Line line) {
    FlightViews.Place place = stop.place();
    FlightViews.Band band = stop.band();
    return new CarryOver.StopInEffect(
        stop.id(),
        stop.kind(),
        stop.from(),
        stop.to(),
        line.parties().stream()
            .map(Views.PartyStatus::party)
            .allMatch(each -> each.equals(stop.from()) || stop.to().contains(each)),
        stop.signed(),
        stop.text(),
        stop.language(),
        place == null
            ? null
            : TypedPosition.write(new Position(place.latNanodegrees(), place.lngNanodegrees())),
        band == null ? null : FieldReader.formatLevel(band.datum(), band.floor()),
        band == null ? null : FieldReader.formatLevel(band.datum(), band.ceiling()),
        stop.alarm() != MessageAlarm.UNACCEPTED);
  }

  private static CarryOver.OpenFlight toOpenFlight(
      LineApi api, FlightViews.Notice notice, NoticeStatus state) {
    String label = Objects.toString(notice.label(), "");
    return new CarryOver.OpenFlight(
        notice.entity(),
        label.isBlank() ? notice.reference() : label,
        state,
        notice.end(),
        CarryOver.OpenFlight.declarationOf(notice),
        api.ownAircraft().aircraftIdentifiers(notice.entity()).orElse(null));
  }

  /** Collects the suspensions and flights of the other parties that will be on the next line. */
  static OtherParties otherParties(Node node, List<String> remaining) {
    LineApi api = node.api();
    Views.Line line = api.line();
    Set<String> suspended = new HashSet<>();
    api.partyStatus().statusDeclarations().stream()
        .filter(each -> each.state() == PartyState.SUSPENDED)
        .forEach(each -> suspended.add(each.party()));
    api.unrecordedStatements().unrecorded().stream()
        .filter(each -> each.announcesSuspension())
        .forEach(each -> suspended.add(each.party()));
    node.signedState()
        .orElseThrow()
        .undoneSuspensions()
        .forEach(each -> suspended.add(each.party()));
    List<FlightViews.Notice> notices = api.notices().notices(false);
    return new OtherParties(
        remaining.stream()
            .filter(party -> !party.equals(line.party()))
            .map(party ->
                new OtherParties.OtherParty(
                    party,
                    suspended.contains(party),
                    notices.stream()
                        .filter(each -> each.party().equals(party) && each.mode() == line.mode())
                        .map(FlightViews.Notice::end)
                        .toList()))
            .toList());
  }

  private static List<CarryOver.OwnStatus> recordedOwnStatuses(LineApi api) {
    return api.partyStatus().statusDeclarations().stream()
        .filter(TermsViews.ChannelWord::own)
        .sorted(
            Comparator.comparing(TermsViews.ChannelWord::effective)
                .thenComparing(TermsViews.ChannelWord::said))
        .map(each ->
            new CarryOver.OwnStatus(
                each.state(), each.effective(), each.condition(), each.words(), each.scope()))
        .toList();
  }

  private static List<CarryOver.DepartedFlights> departedFlights(
      List<FlightViews.Notice> notices, List<String> departing) {
    List<CarryOver.DepartedFlights> all = new ArrayList<>();
    for (String party : departing) {
      List<Instant> ends =
          notices.stream()
              .filter(each -> each.party().equals(party))
              .map(FlightViews.Notice::end)
              .sorted()
              .toList();
      if (!ends.isEmpty()) {
        all.add(new CarryOver.DepartedFlights(party, ends.size(), ends.getLast()));
      }
    }
    return all;
  }
}
