package hotline.node.scenario.casefile;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.query.Past;
import hotline.api.request.FileRequest;
import hotline.api.request.IncidentRequest;
import hotline.api.request.RequestEnumParser;
import hotline.api.view.Content;
import hotline.api.view.FlightViews;
import hotline.api.view.casefile.AssessmentWord;
import hotline.api.view.casefile.CaseViews;
import hotline.api.view.casefile.CaseViews.Exhibit;
import hotline.api.view.casefile.CaseViews.Incident;
import hotline.api.view.casefile.CaseViews.Motion;
import hotline.api.view.casefile.DisclosureCheck;
import hotline.api.view.casefile.ExhibitSort;
import hotline.api.view.casefile.ExhibitState;
import hotline.api.view.casefile.FileSort;
import hotline.api.view.casefile.MotionState;
import hotline.api.view.casefile.SealedSort;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.body.ChainBody;
import hotline.line.body.IncidentBody;
import hotline.line.commitment.Commitment;
import hotline.line.commitment.CommitmentSubject;
import hotline.line.commitment.DeclaredVolumes;
import hotline.line.commitment.DisclosureSecret;
import hotline.line.commitment.ExactVolume;
import hotline.line.commitment.Opening;
import hotline.line.evidence.bundle.BundleCheck;
import hotline.line.party.Genesis;
import hotline.node.bundle.Archive;
import hotline.node.keys.LineFolder;
import hotline.node.keys.PartyKeys;
import hotline.node.outbox.ChainSigner;
import hotline.node.outbox.Outbox;
import hotline.node.scenario.TwoNodes;
import hotline.record.merkle.Merkle;
import hotline.record.statement.Mode;
import hotline.record.statement.StatementId;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests incidents in which the two parties disagree. Every statement must stay attributed to its
 * author, and both nodes must show the incident in the same way.
 */
@GateTest
class DisputeTest {
  private static final String INCIDENT_POSITION = "47.0 N 8.0 E";
  private static final byte[] TRACK_CSV = "time,lat,lng\n".getBytes(StandardCharsets.UTF_8);

  @TempDir Path folder;

  /** Returns the time {@code minutes} from now in ISO 8601 format. */
  private static String isoTimeMinutesFromNow(int minutes) {
    return TwoNodes.START.truncatedTo(ChronoUnit.SECONDS).plusSeconds(60L * minutes).toString();
  }

  private static String assertSucceededAndGetId(Reply reply) {
    return Objects.requireNonNull(assertSucceeded(reply).id());
  }

  private static Incident findIncident(LineApi api, String incidentReference) {
    return api.incidents()
        .incident(incidentReference)
        .orElseThrow(() -> new AssertionError("no incident " + incidentReference));
  }

  private static Exhibit findExhibit(LineApi api, String incident, String exhibitId) {
    return findIncident(api, incident).exhibits().stream()
        .filter(each -> each.by().id().equals(exhibitId))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no exhibit " + exhibitId));
  }

  /**
   * Returns a summary of the incident that does not depend on the node or on the time of the query.
   */
  private static String summarise(Incident incident) {
    StringBuilder all = new StringBuilder(incident.reference() + " " + incident.title());
    incident.accounts().forEach(each -> all.append("\n").append(each.party() + each.words()));
    for (Exhibit each : incident.exhibits()) {
      all.append("\n" + each.by().id() + each.sort() + each.what() + each.state() + each.holds());
      all.append(each.why() + " " + each.volume() + each.sealedAt() + each.digest());
      each.views().forEach(view -> all.append(" " + view.party() + view.word() + view.reason()));
    }
    Stream.of(incident.agreed(), incident.differing(), incident.findings())
        .flatMap(List::stream)
        .forEach(each -> all.append("\n").append(summarise(each)));
    incident
        .dues()
        .forEach(each -> all.append("\n" + each.party() + each.due() + each.doneWords()));
    return all.toString();
  }

  private static String summarise(Motion motion) {
    StringBuilder all = new StringBuilder(motion.by().id() + motion.sort() + motion.words());
    all.append(motion.state().name() + motion.needed() + motion.narrows() + motion.next());
    motion.signatures().forEach(each -> all.append(" +" + each.by().party() + each.dissent()));
    motion.vetoes().forEach(each -> all.append(" -" + each.by().party() + each.scope()));
    return all.toString();
  }

  @Test
  void incidentIsClosedByBothPartiesAndReopenedByEither() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      String opened =
          assertSucceededAndGetId(
              line.north().submit(openIncidentRequest("They came close.", List.of())));
      line.waitUntil(
          () -> line.south().incidents().incident(opened).isPresent(), "South sees the incident");
      String reference = findIncident(line.north(), opened).reference();
      assertSucceeded(line.north().submit(new FileRequest.Close(reference, "All is said.", null)));
      line.waitUntil(
          () -> !findIncident(line.south(), opened).closings().by().isEmpty(),
          "South sees North's closing statement");
      assertSucceeded(line.south().submit(new FileRequest.Close(opened, "", null)));
      for (LineApi api : List.of(line.north(), line.south())) {
        line.waitUntil(
            () -> findIncident(api, opened).closings().closed(), "the incident is closed");
        assertThat(api.incidents().allIncidents().getFirst().closed()).isTrue();
      }
      assertThat(line.north().submit(new IncidentRequest.Account(opened, "More.")).code())
          .isEqualTo("file-closed");
      assertThat(line.north().submit(new FileRequest.Reopen(opened, "", null)).done())
          .as("without a reason")
          .isFalse();
      assertSucceeded(line.south().submit(new FileRequest.Reopen(opened, "The tape.", null)));
      line.waitUntil(
          () -> !findIncident(line.north(), opened).closings().closed(),
          "the incident is open again");
      assertSucceeded(line.north().submit(new IncidentRequest.Account(opened, "More.")));
      String unknownId = "00".repeat(32);
      assertThat(line.north().submit(new FileRequest.Fact(opened, "w", List.of(unknownId))).code())
          .isEqualTo("refers-unknown");
    }
  }

  private static IncidentRequest.Open openIncidentRequest(
      String text, List<String> relatedReferences) {
    return new IncidentRequest.Open(
        "Near pass",
        isoTimeMinutesFromNow(-20),
        isoTimeMinutesFromNow(-10),
        INCIDENT_POSITION,
        "10000 ft STD",
        "12000 ft STD",
        text,
        relatedReferences);
  }

  private static IncidentRequest.Disclose discloseVolumeRequest(String incident, String notice) {
    return new IncidentRequest.Disclose(incident, notice, 1L, 0, null);
  }

  private static String recordTrackHash(String incident, LineApi north) {
    String digest = Merkle.plain(TRACK_CSV).hex();
    return assertSucceededAndGetId(
        north.submit(
            new IncidentRequest.Seal(
                SealedSort.TRACK,
                "Own track",
                digest,
                TRACK_CSV.length,
                isoTimeMinutesFromNow(-20),
                isoTimeMinutesFromNow(-10),
                incident)));
  }

  @Test
  void incidentRecordsAgreedFactsAndDisputedExhibit() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      LineApi north = line.north();
      LineApi south = line.south();
      assertSucceeded(north.submit(line.circleNotice(INCIDENT_POSITION, "5 NM", 10_000, 10)));
      FlightViews.Notice notice = north.notices().notices(false).getFirst();
      String opened =
          assertSucceededAndGetId(
              north.submit(openIncidentRequest("They came close.", List.of(notice.reference()))));
      String incidentReference = findIncident(north, opened).reference();
      String volume =
          assertSucceededAndGetId(
              north.submit(discloseVolumeRequest(incidentReference, notice.reference())));
      String sealed = recordTrackHash(incidentReference, north);
      String fact =
          assertSucceededAndGetId(
              north.submit(new FileRequest.Fact(incidentReference, "Both flew.", List.of(volume))));
      line.waitUntil(
          () ->
              south
                  .incidents()
                  .incident(incidentReference)
                  .filter(each -> each.differing().size() == 1)
                  .isPresent(),
          "south sees the incident");
      Instant before = line.clock.instant();
      line.runFor(Duration.ofMillis(1));

      assertSucceeded(
          south.submit(new IncidentRequest.Account(incidentReference, "Nobody came close.")));
      assertSucceeded(
          south.submit(
              new FileRequest.Assess(
                  volume,
                  RequestEnumParser.parse(AssessmentWord.class, "disputes"),
                  "not where it was")));
      assertSucceeded(
          south.submit(
              new FileRequest.Assess(
                  sealed,
                  RequestEnumParser.parse(AssessmentWord.class, "no-firm-information"),
                  null)));
      String ownFinding =
          assertSucceededAndGetId(
              south.submit(
                  new IncidentRequest.Finding(
                      incidentReference, "The buffers were too small.", List.of())));
      assertSucceeded(south.submit(new FileRequest.Agree(fact, null, null)));
      line.waitUntil(
          () -> findIncident(north, incidentReference).findings().size() == 1,
          "north sees the finding");
      assertSucceeded(
          north.submit(new FileRequest.Agree(ownFinding, "They were as agreed.", null)));
      String due =
          assertSucceededAndGetId(
              north.submit(
                  new FileRequest.Due(
                      incidentReference,
                      SOUTH,
                      "Hand over the radar",
                      isoTimeMinutesFromNow(120))));
      line.waitUntil(
          () -> findIncident(south, incidentReference).dues().size() == 1,
          "south sees what is due");
      assertSucceeded(south.submit(new FileRequest.Done(due, "By courier.")));
      line.waitUntil(
          () ->
              summarise(findIncident(north, incidentReference))
                  .equals(summarise(findIncident(south, incidentReference))),
          "both nodes show the same incident");

      Incident seen = findIncident(south, incidentReference);
      assertThat(seen.agreed())
          .singleElement()
          .satisfies(agreed -> {
            assertThat(agreed.words()).isEqualTo("Both flew.");
            assertThat(agreed.needed()).containsExactlyInAnyOrder(NORTH, SOUTH);
          });
      assertThat(seen.findings())
          .singleElement()
          .satisfies(finding -> {
            assertThat(finding.state()).isEqualTo(MotionState.AGREED);
            assertThat(finding.signatures().getLast().dissent()).isEqualTo("They were as agreed.");
          });
      assertThat(seen.accounts())
          .extracting(CaseViews.Account::words)
          .containsExactly("They came close.", "Nobody came close.");
      Exhibit disclosed = findExhibit(south, incidentReference, volume);
      assertThat(disclosed.holds()).isEqualTo(DisclosureCheck.HOLDS);
      assertThat(disclosed.volume()).isEqualTo(notice.volumes().getFirst());
      assertThat(disclosed.views())
          .singleElement()
          .satisfies(view -> {
            assertThat(view.word()).isEqualTo(AssessmentWord.DISPUTES);
            assertThat(view.own()).isTrue();
          });
      assertThat(findExhibit(north, incidentReference, sealed).views().getFirst().word())
          .isEqualTo(AssessmentWord.NO_FIRM_INFORMATION);
      assertThat(summarise(findIncident(south.viewAsOf(before), incidentReference)))
          .doesNotContain("Nobody came close.", "DISPUTES")
          .contains("HOLDS");
      assertThat(findIncident(south.viewAsOf(before), incidentReference).agreed()).isEmpty();
    }
  }

  private static Incident findIncident(Past past, String incidentReference) {
    return past.incidents().incident(incidentReference).orElseThrow();
  }

  @Test
  void fileIsStoredOnlyIfItsHashIsRecorded() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      LineApi north = line.north();
      assertThat(north.submit(new IncidentRequest.KeepSealed(TRACK_CSV)).code())
          .isEqualTo("not-sealed");
      String incidentReference =
          assertSucceededAndGetId(north.submit(openIncidentRequest("They came close.", List.of())));
      String sealed = recordTrackHash(incidentReference, north);
      String disclosure =
          assertSucceededAndGetId(
              north.submit(
                  new IncidentRequest.Disclose(incidentReference, null, null, null, sealed)));
      assertThat(findExhibit(north, incidentReference, disclosure).holds())
          .isEqualTo(DisclosureCheck.UNKNOWN);
      assertThat(
              north
                  .submit(
                      new IncidentRequest.KeepSealed("another".getBytes(StandardCharsets.UTF_8)))
                  .done())
          .isFalse();
      assertThat(assertSucceeded(north.submit(new IncidentRequest.KeepSealed(TRACK_CSV))).id())
          .isEqualTo(sealed);
      Path storedFile =
          line.dataFolder(NORTH).resolve("sealed").resolve(Merkle.plain(TRACK_CSV).hex());
      // The disk dates the file by the real clock.
      Files.setLastModifiedTime(storedFile, FileTime.from(line.clock.instant()));
      assertThat(findExhibit(north, incidentReference, disclosure).holds())
          .isEqualTo(DisclosureCheck.HOLDS);
      assertThat(storedFile).hasBinaryContent(TRACK_CSV);
      assertThat(north.sealedFiles().sealedContent(sealed).map(Content::toByteArray))
          .hasValue(TRACK_CSV);
      assertThat(north.sealedFiles().sealedContent(disclosure).map(Content::toByteArray))
          .hasValue(TRACK_CSV);
      assertThat(north.sealedFiles().sealedContent(incidentReference).map(Content::toByteArray))
          .isEmpty();
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(storedFile)))
          .isEqualTo("rw-------");
      Files.writeString(storedFile, "TIME,LAT,LNG\n");
      assertThatThrownBy(() -> north.sealedFiles().sealedContent(sealed).map(Content::toByteArray))
          .isInstanceOf(IOException.class);
    }
  }

  /**
   * A party can make a claim outside any incident and later replace it with a more specific one.
   * Only that party can attach the claim to an incident.
   */
  @Test
  void standaloneClaimCanBeNarrowedAndAttachedToIncident() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      LineApi north = line.north();
      LineApi south = line.south();
      String wide = assertSucceededAndGetId(north.submit(claimRequest("They will jam us.", null)));
      String narrow =
          assertSucceededAndGetId(north.submit(claimRequest("They will jam channel 5.", wide)));
      String incidentReference =
          assertSucceededAndGetId(north.submit(openIncidentRequest("It came so.", List.of())));
      line.waitUntil(
          () -> south.incidents().incident(incidentReference).isPresent(),
          "south sees the incident");
      assertThat(south.submit(new IncidentRequest.Attach(incidentReference, narrow)).code())
          .isEqualTo("not-yours");
      assertThat(north.incidents().unattachedExhibits())
          .extracting(Exhibit::state)
          .containsExactly(ExhibitState.STANDS, ExhibitState.NARROWED);
      assertThat(north.incidents().filed(narrow))
          .contains(new CaseViews.Filed(FileSort.NONE, null));
      assertSucceeded(north.submit(new IncidentRequest.Attach(incidentReference, narrow)));
      assertThat(north.incidents().filed(narrow))
          .contains(
              new CaseViews.Filed(
                  FileSort.INCIDENT, findIncident(north, incidentReference).reference()));
      assertThat(findExhibit(north, incidentReference, narrow).sort()).isEqualTo(ExhibitSort.CLAIM);
      assertThat(north.submit(new IncidentRequest.Account("I-22222", "x")).code())
          .isEqualTo("file-unknown");
    }
  }

  private static IncidentRequest.Claim claimRequest(String text, @Nullable String replacedClaimId) {
    return new IncidentRequest.Claim(
        null, text, isoTimeMinutesFromNow(60), isoTimeMinutesFromNow(120), null, replacedClaimId);
  }

  @Test
  void disclosureThatBreaksTheCommitmentIsShownAsFalseOnBothNodes() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      LineApi north = line.north();
      assertSucceeded(
          line.south().submit(line.circleNotice(INCIDENT_POSITION, "5 NM", 10_000, 10)));
      line.waitUntil(() -> north.notices().notices(false).size() == 1, "north sees the notice");
      FlightViews.Notice notice = north.notices().notices(false).getFirst();
      String incidentReference =
          assertSucceededAndGetId(north.submit(openIncidentRequest("They came close.", List.of())));
      String declared =
          line.south().record().entries(0, 1_000).stream()
              .filter(each -> each.kind().equals("NOTICE"))
              .findFirst()
              .orElseThrow()
              .id();
      line.stop(SOUTH);
      String forged = signFalseDisclosure(line, incidentReference, declared, notice.entity());
      LineApi south = line.start(SOUTH).api();
      line.waitUntil(
          () -> findIncident(north, incidentReference).exhibits().size() == 2,
          "north sees the disclosure");
      line.waitUntil(
          () ->
              south
                  .incidents()
                  .incident(incidentReference)
                  .filter(each -> each.exhibits().size() == 2)
                  .isPresent(),
          "South sees the disclosure");
      for (LineApi api : List.of(north, south)) {
        Exhibit shown = findExhibit(api, incidentReference, forged);
        assertThat(shown.by().party()).isEqualTo(SOUTH);
        assertThat(shown.holds()).isEqualTo(DisclosureCheck.FALSE);
        assertThat(shown.volume()).isNull();
        assertThat(shown.why()).contains("not the one the notice in the record is committed to");
      }
      String real =
          assertSucceededAndGetId(
              south.submit(discloseVolumeRequest(incidentReference, notice.entity())));
      line.waitUntil(
          () -> findIncident(north, incidentReference).exhibits().size() == 3,
          "North sees the genuine disclosure");
      assertThat(findExhibit(north, incidentReference, real).holds())
          .isEqualTo(DisclosureCheck.HOLDS);
      assertThat(north.submit(discloseVolumeRequest(incidentReference, notice.entity())).code())
          .isEqualTo("not-yours");
      line.waitUntil(
          () ->
              BundleTest.tryExportBundle(north, incidentReference)
                  .filter(each -> containsStatement(each, real))
                  .isPresent(),
          "the bundle contains the genuine disclosure");
      byte[] bundle = BundleTest.tryExportBundle(north, incidentReference).orElseThrow();
      BundleCheck.Result result =
          new BundleCheck(Archive.unpack(bundle), BundleTest.rootKeys(folder)).run();
      assertThat(result.fault()).isNull();
      assertThat(result.accusations()).hasSize(1);
      assertThat(result.accusations().getFirst()).contains("south");
    }
  }

  private static boolean containsStatement(byte[] bundle, String statementId) {
    return new String(bundle, StandardCharsets.UTF_8).contains(statementId.substring(0, 12));
  }

  /**
   * Signs a disclosure of a volume that does not match the notice's commitment, and returns its id.
   * The statement is written directly into South's outbox, because the node would never sign it.
   */
  private static String signFalseDisclosure(
      TwoNodes line, String incidentId, String noticeStatementId, String entityId)
      throws Exception {
    Path data = line.dataFolder(SOUTH);
    Genesis genesis = new LineFolder(data).readGenesis().orElseThrow();
    PartyKeys keys = PartyKeys.openOrGenerate(data.resolve("keys"), line.random);
    ExactVolume elsewhere =
        new ExactVolume(
            new Volume(
                new Circle(TwoNodes.position(46.6, 7.6), 9_260_000),
                new HeightBand(Datum.STANDARD_PRESSURE, 10_000, 12_000),
                new TimeInterval(1_000_000, 2_000_000)),
            null);
    NoticeRef ref = new NoticeRef(new EntityId(HexFormat.of().parseHex(entityId)), 1);
    Opening opening =
        Commitment.of(
                new CommitmentSubject(genesis.lineId(), SOUTH, ref),
                DeclaredVolumes.forDisclosure(List.of(elsewhere)),
                new DisclosureSecret(keys.disclosureSecret()))
            .createOpening(0);
    try (Outbox outbox = Outbox.open(data.resolve("outbox"))) {
      ChainSigner south =
          new ChainSigner(
              genesis.lineId(),
              SOUTH,
              "a",
              Mode.LIVE,
              keys.node(),
              outbox,
              line.clock,
              line.random,
              () -> new ChainBody.Begin(List.of(), Optional.empty()));
      return south
          .submit(
              new IncidentBody.Disclosure(
                  statementId(incidentId),
                  new IncidentBody.What.Volume(statementId(noticeStatementId), opening)),
              ChainSigner.SigningBasis.NONE)
          .id()
          .toString();
    }
  }

  private static StatementId statementId(String hex) {
    return StatementId.of(HexFormat.of().parseHex(hex));
  }
}
