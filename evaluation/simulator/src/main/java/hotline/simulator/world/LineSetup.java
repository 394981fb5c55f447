package hotline.simulator.world;

import hotline.airspace.Cells;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.request.StatusRequest;
import hotline.api.request.TermsRequest;
import hotline.api.view.PartyState;
import hotline.api.view.TermsState;
import hotline.line.base.RulesVersion;
import hotline.line.disclosure.PartyFile;
import hotline.line.party.Genesis;
import hotline.line.party.PartyTerms;
import hotline.line.terms.Membership;
import hotline.line.terms.ReferencePoint;
import hotline.line.terms.Terms;
import hotline.line.terms.TermsDefaults;
import hotline.line.terms.Zone;
import hotline.node.keys.LineFolder;
import hotline.node.keys.PartyKeys;
import hotline.record.note.VerifierKey;
import hotline.record.statement.LineId;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Sets up a simulated line. The parties exchange their party files, create the line, agree on
 * terms, and declare the line open.
 */
public final class LineSetup {
  private static final Duration SETUP_STAGE_TIMEOUT = Duration.ofMinutes(5);

  private final World world;
  private final Map<String, PartyKeys> keysByParty = new HashMap<>();
  private @Nullable LineId lineId;
  private @Nullable Terms firstTerms;
  private RulesVersion rules = RulesVersion.NEWEST;

  /**
   * The number of entries in the record when the last party joined the line, or 0 if all parties
   * are founders. It is {@code Long.MAX_VALUE} while a party has yet to join.
   */
  private long recordSizeWhenLastPartyJoined;

  /** Thrown if the simulated line cannot be set up, even though no faults are being injected. */
  public static final class SetupFailedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    SetupFailedException(String message) {
      super(message);
    }
  }

  /**
   * Prepares to set up a line in the given simulation, whose machines must not have been started
   * yet.
   */
  public LineSetup(World world) {
    this.world = world;
  }

  /**
   * Returns a party's private keys, so that the simulator can sign statements in that party's name.
   */
  public PartyKeys keysOf(String party) {
    return Objects.requireNonNull(keysByParty.get(party));
  }

  /** Returns the id of the line, which must already have been created. */
  public LineId lineId() {
    return Objects.requireNonNull(lineId);
  }

  /** Returns the public keys with which a party, as host, signs the record and the outcome log. */
  public List<VerifierKey> logVerifierKeysOf(String party) throws IOException {
    Machine machine = world.machine(party);
    Genesis genesis = new LineFolder(machine.dataFolder()).readGenesis().orElseThrow();
    PartyTerms terms = LineFolder.toPartyTerms(ownPartyFile(machine));
    return List.of(genesis.recordLogVerifierKey(terms), genesis.outcomeLogVerifierKey(terms));
  }

  /**
   * Creates the line and puts the default terms in force, without injecting any faults.
   *
   * @throws SetupFailedException if the setup does not succeed
   */
  public void createLine() {
    createLine(UnaryOperator.identity());
  }

  /** Works like {@link #createLine()}, for a line that begins with the given rules. */
  public void createLineWithRules(RulesVersion version) {
    rules = version;
    createLine();
  }

  /**
   * Creates the line and puts terms in force, after applying {@code termsModifier} to the default
   * terms.
   */
  public void createLine(UnaryOperator<Terms> termsModifier) {
    createLine(termsModifier, world.machinesByParty());
  }

  private void createLine(UnaryOperator<Terms> termsModifier, List<Machine> founders) {
    try {
      exchangePartyFilesAndGenesis(founders);
    } catch (IOException e) {
      throw new IllegalStateException("cannot exchange the parties' files", e);
    }
    for (Machine each : world.machinesByParty()) {
      each.disk().syncAll();
      each.boot()
          .ifPresent(reason -> {
            throw new SetupFailedException(reason);
          });
    }
    LineApi host = apiOf(world.hostParty());
    awaitStage("founded", () -> host.line().record().size() >= 1);
    Terms terms = termsModifier.apply(buildFirstTerms(founders));
    firstTerms = terms;
    requireSuccess(host.submit(new TermsRequest.Propose(terms.encode())));
    awaitStage(
        "proposed",
        () ->
            world.machinesByParty().stream()
                .noneMatch(each -> each.api().terms().currentTerms().isEmpty()));
    signTerms(terms, founders);
    awaitStage(
        "under terms in force",
        () -> world.machinesByParty().stream().allMatch(LineSetup::hasTermsInForce));
    for (Machine each : founders) {
      requireSuccess(
          each.api().submit(new StatusRequest.State(PartyState.IN_FORCE, null, null, "ready")));
    }
    awaitStage("idle", () -> world.machinesByParty().stream().allMatch(LineSetup::isOutboxEmpty));
  }

  /**
   * Creates the line without the given party. That party's node copies the record as a guest until
   * {@link #admitParty} is called.
   */
  public void createLineWithout(String joiningParty) {
    recordSizeWhenLastPartyJoined = Long.MAX_VALUE;
    createLine(
        UnaryOperator.identity(),
        world.machinesByParty().stream()
            .filter(each -> !each.party().equals(joiningParty))
            .toList());
  }

  /**
   * Admits the party that was left out when the line was created, by having all parties sign new
   * terms that include it.
   */
  public void admitParty(String joiningParty) {
    Terms terms =
        Membership.withParty(
            Objects.requireNonNull(firstTerms).draftSuccessor().build(),
            LineFolder.toPartyTerms(ownPartyFile(world.machine(joiningParty))));
    requireSuccess(apiOf(world.hostParty()).submit(new TermsRequest.Propose(terms.encode())));
    awaitStage(
        "proposed",
        () ->
            world.machinesByParty().stream()
                .allMatch(each -> each.api().terms().currentTerms().size() > 1));
    signTerms(terms, world.machinesByParty());
    int partyCount = world.parties().size();
    awaitStage(
        "joined",
        () ->
            world.machinesByParty().stream()
                .allMatch(each -> each.api().line().parties().size() == partyCount));
    recordSizeWhenLastPartyJoined = apiOf(world.hostParty()).line().record().size();
    requireSuccess(
        apiOf(joiningParty)
            .submit(new StatusRequest.State(PartyState.IN_FORCE, null, null, "ready")));
    awaitStage("idle", () -> world.machinesByParty().stream().allMatch(LineSetup::isOutboxEmpty));
  }

  /** Returns how many parties the line had when its record had the given number of entries. */
  public int partyCountAtRecordSize(long recordSize) {
    return world.parties().size() - (recordSize <= recordSizeWhenLastPartyJoined ? 1 : 0);
  }

  private void signTerms(Terms terms, List<Machine> signers) {
    for (Machine each : signers) {
      if (!each.party().equals(world.hostParty())) {
        requireSuccess(
            each.api()
                .submit(new TermsRequest.Decide(terms.hash().hex(), TermsRequest.Verb.SIGN, "")));
      }
    }
  }

  private void exchangePartyFilesAndGenesis(List<Machine> founders) throws IOException {
    for (Machine each : world.machinesByParty()) {
      Files.createDirectories(each.dataFolder());
      keysByParty.put(
          each.party(), PartyKeys.openOrGenerate(each.dataFolder().resolve("keys"), each.random()));
    }
    for (Machine each : world.machinesByParty()) {
      addPartyFiles(each, founders);
    }
    Machine host = world.machine(world.hostParty());
    Genesis founded =
        new LineFolder(host.dataFolder())
            .createLine("Simulated", rules, ownPartyFile(host), host.random());
    lineId = founded.lineId();
    byte[] genesis = founded.encoded().encode();
    List<Machine> laterMembers =
        world.machinesByParty().stream().filter(each -> !founders.contains(each)).toList();
    for (Machine each : founders) {
      var _ = new LineFolder(each.dataFolder()).joinLine(genesis, ownPartyFile(each));
      addPartyFiles(each, laterMembers);
    }
    for (Machine each : laterMembers) {
      var _ = new LineFolder(each.dataFolder()).joinAsGuest(genesis, ownPartyFile(each));
    }
  }

  private void addPartyFiles(Machine machine, List<Machine> others) throws IOException {
    for (Machine other : others) {
      if (machine != other) {
        byte[] file =
            LineFolder.exportPartyFile(
                other.config(), keysOf(other.party()), List.of(), other.clock(), other.random());
        PartyFile _ = new LineFolder(machine.dataFolder()).importPartyFile(file);
      }
    }
  }

  private PartyFile ownPartyFile(Machine machine) {
    return LineFolder.buildOwnPartyFile(machine.config(), keysOf(machine.party()), List.of());
  }

  private LineApi apiOf(String party) {
    return world.machine(party).api();
  }

  private Terms buildFirstTerms(List<Machine> founders) {
    List<PartyTerms> partyTerms = new ArrayList<>();
    founders.stream()
        .map(Machine::party)
        .sorted()
        .forEach(
            each -> partyTerms.add(LineFolder.toPartyTerms(ownPartyFile(world.machine(each)))));
    List<Position> corners =
        List.of(
            positionOf(46.5, 7.5),
            positionOf(46.5, 8.5),
            positionOf(47.5, 8.5),
            positionOf(47.5, 7.5));
    Zone zone = new Zone("west", "West", Cells.covering(new Outline(corners), 10, 64), corners);
    return TermsDefaults.firstTerms(
        world.hostParty(),
        partyTerms,
        List.of("transit", "training"),
        List.of(zone),
        List.of(new ReferencePoint("zrh", "Zurich", positionOf(47.458, 8.548))));
  }

  private static Position positionOf(double lat, double lng) {
    return new Position(Math.round(lat * 1e9), Math.round(lng * 1e9));
  }

  private static boolean hasTermsInForce(Machine machine) {
    return machine.api().terms().currentTerms().stream()
        .anyMatch(each -> each.state() == TermsState.IN_FORCE);
  }

  private static boolean isOutboxEmpty(Machine machine) {
    return machine.api().line().outbox().waiting() == 0;
  }

  private static void requireSuccess(Reply reply) {
    if (!reply.done()) {
      throw new SetupFailedException(reply.toString());
    }
  }

  private void awaitStage(String stageName, BooleanSupplier condition) {
    if (!world.runUntil(SETUP_STAGE_TIMEOUT, condition, _ -> {})) {
      throw new SetupFailedException(
          "the line is not founded, because its setup timed out before reaching this stage: "
              + stageName);
    }
  }
}
