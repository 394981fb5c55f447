package hotline.node.scenario.casefile;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.request.IncidentRequest;
import hotline.api.request.MessageRequest;
import hotline.api.request.Operations;
import hotline.api.request.Request;
import hotline.api.request.TermsRequest;
import hotline.api.request.TrafficRequest;
import hotline.api.view.MessageKind;
import hotline.api.view.Views;
import hotline.api.view.casefile.GuestRole;
import hotline.api.view.casefile.GuestViews;
import hotline.line.disclosure.PartyFile;
import hotline.line.party.Observer;
import hotline.line.party.WitnessParty;
import hotline.line.terms.PartyClauses;
import hotline.line.terms.Terms;
import hotline.node.keys.LineFolder;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerEndpoints.Call;
import hotline.node.peer.PeerEndpoints.Log;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.scenario.TwoNodes;
import hotline.node.witness.LineWitness;
import hotline.record.note.Note;
import hotline.record.proof.Policy;
import hotline.testkit.GateTest;
import hotline.testkit.LiveFolder;
import hotline.testkit.LongTest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Array;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests observers and witnesses, which take part in a line without being parties. An observer reads
 * the record but cannot make statements. A witness stores only checkpoints and cosigns them.
 */
@GateTest
class ObserverAndWitnessNodesTest {
  private static final String OBSERVER_NAME = "watcher";
  private static final String WITNESS_NAME = "seal";

  @TempDir private Path folder;

  /**
   * Brings into force new terms that name the observer and the witness. These terms introduce new
   * keys, so the parties' root keys must sign them.
   */
  private static void agreeOnTermsWithObserverAndWitness(TwoNodes line) throws IOException {
    PartyFile observer = line.partyFile(OBSERVER_NAME);
    PartyFile witness = line.partyFile(WITNESS_NAME);
    Terms next =
        line.defaultTerms()
            .draftSuccessor()
            .set(
                PartyClauses.OBSERVERS,
                List.of(new Observer(OBSERVER_NAME, "The watchers", observer.root())))
            .set(
                PartyClauses.WITNESSES,
                List.of(new WitnessParty(WITNESS_NAME, "The seal", witness.cosigner())))
            .build();
    assertSucceeded(line.north().submit(new TermsRequest.Propose(next.encode())));
    String hash = next.hash().hex();
    line.waitUntil(
        () -> line.south().terms().termsBytes(hash).isPresent(), "south sees the proposal");
    assertSucceeded(line.south().submit(new TermsRequest.Decide(hash, TermsRequest.Verb.SIGN, "")));
    line.waitUntil(
        () -> line.north().terms().currentTerms().getFirst().hash().equals(hash),
        "the new terms are in force");
  }

  @Test
  @LongTest
  void observerReadsAndVerifiesEverythingButCannotMakeStatements() throws IOException {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      line.joinAsGuest(OBSERVER_NAME);
      line.joinAsGuest(WITNESS_NAME);
      LineApi observer = line.start(OBSERVER_NAME).api();
      line.waitUntil(() -> !observer.terms().currentTerms().isEmpty(), "the observer follows");
      assertThat(observerWarning(observer).sentence())
          .contains("the terms in force do not name it");
      agreeOnTermsWithObserverAndWitness(line);
      Reply notice =
          assertSucceeded(line.north().submit(line.circleNotice("47 N 8 E", "5 NM", 10_000, 30)));
      assertSucceeded(
          line.south().submit(MessageRequest.Send.toAll(MessageKind.TEXT, "To all.", "en")));
      assertSucceeded(
          line.north()
              .submit(
                  new IncidentRequest.Open(
                      "Near pass", "1200Z", "1210Z", null, null, null, "We saw two.", List.of())));
      line.waitUntil(
          () -> observer.line().record().size() == line.north().line().record().size(),
          "the observer has all entries");
      assertThat(observer.notices().notices(false)).hasSize(1);
      assertThat(observer.messages().messages(10)).hasSize(1);
      assertThat(observer.incidents().allIncidents()).hasSize(1);
      assertThat(observer.thirdPartiesAndObservers().observersAndWitnesses())
          .isEqualTo(line.south().thirdPartiesAndObservers().observersAndWitnesses());
      line.waitUntil(
          () -> observer.line().record().confirmedSize() > notice.index(),
          "the parties' cosignatures confirm the notice at the observer");
      line.waitUntil(
          () -> observer.record().inclusionProof(String.valueOf(notice.id())).isPresent(),
          "the observer can prove the notice");
      assertThat(observerWarning(observer).sentence())
          .contains("the observer watcher", "cannot send");
      assertObserverCannotMakeStatements(observer);
      assertThat(line.north().record().entries(0, 1_000))
          .noneMatch(entry -> String.valueOf(entry).contains("party=" + OBSERVER_NAME));
      assertThat(observer.line().outbox().waiting()).isZero();
    } finally {
      assertThat(folder.resolve(OBSERVER_NAME).resolve("record").resolve("checkpoint")).exists();
    }
  }

  private static Views.Trouble observerWarning(LineApi api) {
    return api.line().troubles().stream()
        .filter(each -> each.code().equals("observer"))
        .findFirst()
        .orElseThrow();
  }

  /**
   * Asserts that the observer's node refuses every request that would create a statement. It must
   * always give the same message, and must refuse before it validates the request's fields.
   */
  private static void assertObserverCannotMakeStatements(LineApi observer) {
    List<String> allowed = new ArrayList<>();
    for (Operations.Endpoint endpoint : Operations.all()) {
      if (endpoint.operation().guests()) {
        allowed.add(endpoint.type().getSimpleName());
        continue;
      }
      Reply reply = observer.submit(blankRequest(endpoint.type()));
      assertThat(reply.done()).isFalse();
      assertThat(reply.code()).as(endpoint.path()).isEqualTo("observer-silent");
      assertThat(reply.sentence()).contains(OBSERVER_NAME + " is an observer");
    }
    assertThat(allowed)
        .containsExactlyInAnyOrder(
            "KeepSealed",
            "Test",
            "Create",
            "Revoke",
            "RunFeed",
            "Sequencer",
            "Accept",
            "Nuisance",
            "AcknowledgeItems");
    assertThat(observer.submit(new TrafficRequest.RunFeed("none", true)).code())
        .isNotEqualTo("observer-silent");
  }

  /** Returns a request with null, 0 or false in every component. */
  private static Request blankRequest(Class<? extends Request> type) {
    Class<?>[] types =
        Stream.of(type.getRecordComponents())
            .map(RecordComponent::getType)
            .toArray(Class<?>[]::new);
    Object[] values =
        Stream.of(types).map(each -> Array.get(Array.newInstance(each, 1), 0)).toArray();
    try {
      return type.getConstructor(types).newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(type.getName(), e);
    }
  }

  @Test
  void partyCannotJoinAsObserverAndObserverCannotJoinAsParty() throws IOException {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      line.joinAsGuest(OBSERVER_NAME);
      assertThatThrownBy(() ->
              new LineFolder(line.dataFolder(SOUTH))
                  .joinAsGuest(
                      Files.readAllBytes(line.dataFolder(SOUTH).resolve("genesis.cbor")),
                      line.partyFile(SOUTH)))
          .hasMessageContaining("Join it without --guest");
      assertThatThrownBy(() ->
              new LineFolder(line.dataFolder(OBSERVER_NAME))
                  .joinLine(
                      Files.readAllBytes(line.dataFolder(SOUTH).resolve("genesis.cbor")),
                      line.partyFile(OBSERVER_NAME)))
          .hasMessageContaining("--guest");
    }
  }

  @Test
  void witnessCosignsAndStoresOnlyCheckpoints() throws IOException {
    try (TwoNodes line = new TwoNodes(folder)) {
      line.joinAsGuest(OBSERVER_NAME);
      line.joinAsGuest(WITNESS_NAME);
      LineWitness witness = LineWitness.open(line.config(WITNESS_NAME), line.clock, line.random);
      try (witness) {
        line.witnessEndpointsByName.put(WITNESS_NAME, witness.peerEndpoints());
        line.start().agreeOnTerms();
        agreeOnTermsWithObserverAndWitness(line);
        Reply reply =
            assertSucceeded(line.north().submit(line.circleNotice("47 N 8 E", "5 NM", 10_000, 30)));
        line.waitUntil(
            () -> smallestCosignedLogSize(witness) > reply.index(), "the witness has cosigned");
        line.waitUntil(
            () -> witnessCosignedEntryCount(line.north()) > reply.index(),
            "North shows the cosignature");
        line.waitUntil(
            () -> witnessCosignedEntryCount(line.south()) > reply.index(),
            "South shows the cosignature");
        assertPolicyNamesWitness(line, witness);
        assertStoresOnlyCheckpoints(line.dataFolder(WITNESS_NAME));
        assertWitnessRefusesNonCheckpointCalls(witness.peerEndpoints());
      }
      assertRefusesInconsistentCheckpoint(line);
    }
  }

  private static long smallestCosignedLogSize(LineWitness witness) {
    try {
      return Math.min(witness.lastCosignedSize(Log.RECORD), witness.lastCosignedSize(Log.OUTCOMES));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static long witnessCosignedEntryCount(LineApi api) {
    return api.thirdPartiesAndObservers().observersAndWitnesses().stream()
        .filter(each -> each.role() == GuestRole.WITNESS)
        .map(GuestViews.Guest::cosigned)
        .mapToLong(each -> each == null ? -1 : each)
        .findFirst()
        .orElse(-1);
  }

  /**
   * Asserts that each party's checkpoint policy file lists the witness's key, so that a third party
   * can verify the witness's cosignature. That cosignature must not count towards the quorum.
   */
  private static void assertPolicyNamesWitness(TwoNodes line, LineWitness witness)
      throws IOException {
    for (String party : List.of(NORTH, SOUTH)) {
      Path dataFolder = line.dataFolder(party);
      Policy policy = Policy.parse(Files.readAllBytes(dataFolder.resolve("policy"))).orThrow();
      assertThat(policy.witnesses()).anyMatch(each -> each.key().equals(witness.verifierKey()));
      assertThat(policy.groups().getFirst().members()).containsExactly(SOUTH);
      line.waitUntil(
          () -> verifiedCosignerNames(policy, dataFolder).contains(WITNESS_NAME),
          "the checkpoint carries the witness's cosignature");
    }
  }

  private static List<String> verifiedCosignerNames(Policy policy, Path dataFolder) {
    try {
      Note note = Note.parse(Files.readAllBytes(dataFolder.resolve("record/checkpoint"))).orThrow();
      return policy
          .approve(note)
          .asOptional()
          .map(approved -> List.copyOf(approved.cosignatures().keySet()))
          .orElse(List.of());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Asserts that the witness's data folder holds one checkpoint of the record and one of the
   * outcomes log, but none of their entries.
   */
  private static void assertStoresOnlyCheckpoints(Path dataFolder) throws IOException {
    assertThat(dataFolder.resolve("record")).doesNotExist();
    assertThat(dataFolder.resolve("outcomes")).doesNotExist();
    List<Path> states =
        LiveFolder.files(dataFolder.resolve("witness")).stream()
            .filter(each -> each.endsWith("checkpoint"))
            .toList();
    assertThat(states).hasSize(2);
    for (Path state : states) {
      assertThat(Note.parse(Files.readAllBytes(state)).asOptional()).isPresent();
    }
  }

  private static void assertWitnessRefusesNonCheckpointCalls(PeerEndpoints peers) {
    for (Call call : Call.values()) {
      byte[] body = "nonsense".getBytes(StandardCharsets.UTF_8);
      int expected = call == Call.ADD_CHECKPOINT ? 400 : 404;
      assertThat(peers.post(call, body).status()).as(call.name()).isEqualTo(expected);
    }
    assertThat(peers.serveFile(Log.RECORD, "tile/0/000").status()).isEqualTo(404);
    assertThat(peers.serveFile(Log.RECORD, "checkpoint").status()).isEqualTo(200);
  }

  /**
   * Asserts that a restarted witness remembers the last checkpoint that it cosigned, and rejects a
   * request that does not continue from that checkpoint.
   */
  private void assertRefusesInconsistentCheckpoint(TwoNodes line) throws IOException {
    byte[] checkpoint = Files.readAllBytes(line.dataFolder(NORTH).resolve("record/checkpoint"));
    try (LineWitness reopened =
        LineWitness.open(line.config(WITNESS_NAME), line.clock, line.random)) {
      assertThat(reopened.lastCosignedSize(Log.RECORD)).isPositive();
      byte[] body =
          ("old 0\n\n" + new String(checkpoint, StandardCharsets.UTF_8))
              .getBytes(StandardCharsets.UTF_8);
      PeerReply answer = reopened.peerEndpoints().post(Call.ADD_CHECKPOINT, body);
      assertThat(answer.status()).isEqualTo(409);
      assertThat(Arrays.equals(answer.body(), body)).isFalse();
    }
  }

  @Test
  void witnessRefusesToStartAsAPartyOrWithoutALine() throws IOException {
    try (TwoNodes line = new TwoNodes(folder)) {
      assertThatThrownBy(() -> LineWitness.open(line.config(SOUTH), line.clock, line.random))
          .hasMessageContaining("Start its node with hotline up");
      assertThatThrownBy(() -> LineWitness.open(line.config(WITNESS_NAME), line.clock, line.random))
          .hasMessageContaining("has no line yet");
    }
  }
}
