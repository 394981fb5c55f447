package hotline.line.disclosure;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Cells;
import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.Extent;
import hotline.airspace.FlightPath;
import hotline.airspace.HeightBand;
import hotline.airspace.Outline;
import hotline.airspace.PathPoint;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.Commitment;
import hotline.line.commitment.CommitmentSubject;
import hotline.line.commitment.DeclaredVolumes;
import hotline.line.commitment.DisclosureSecret;
import hotline.line.commitment.ExactVolume;
import hotline.line.commitment.VolumeCodec;
import hotline.line.terms.TermsDefaults;
import hotline.record.cbor.CborMap;
import hotline.record.merkle.Merkle;
import hotline.record.signature.SigningKey;
import hotline.record.statement.LineId;
import hotline.testkit.ProjectRoot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import org.junit.jupiter.api.Test;

/**
 * Checks byte for byte that the code reproduces the test vectors for sections 7 and 8 of
 * spec/format.md. {@code -Dhotline.golden=write} regenerates the vectors file; use it only after a
 * deliberate change to a format.
 */
class DisclosureVectorsTest {
  private static final Path VECTORS_FILE =
      ProjectRoot.resolve("spec/vectors/disclosure-vectors.json");
  private static final LineId LINE_ID = LineId.of(repeatedByteArray(32, 0x11));
  private static final NoticeRef REQUESTED_NOTICE =
      new NoticeRef(new EntityId(repeatedByteArray(16, 0x22)), 3);
  private static final NoticeRef REQUESTER_NOTICE =
      new NoticeRef(new EntityId(repeatedByteArray(16, 0x33)), 1);
  private static final byte[] DISCLOSURE_SECRET_BYTES = repeatedByteArray(32, 0x44);
  private static final long START_US = 1_767_225_600_000_000L;

  /**
   * The extents of the sample notice. Their grid cells are hard-coded, because two machines may
   * compute slightly different cells for the same area.
   */
  private static final Extents SAMPLE_EXTENTS =
      new Extents(
          List.of(
              new Extent(
                  Cells.of(0x478e3c0000000000L, 0x478fcc0000000000L),
                  new HeightBand(Datum.STANDARD_PRESSURE, 33_000, 35_000),
                  new TimeInterval(START_US, START_US + 180_000_000))));

  @Test
  void encodingsMatchStoredVectors() throws IOException {
    String generated = generateVectorsJson();
    if ("write".equals(System.getProperty("hotline.golden"))) {
      Files.writeString(VECTORS_FILE, generated);
    }
    assertThat(Files.readString(VECTORS_FILE)).isEqualTo(generated);
  }

  private static String generateVectorsJson() {
    List<ExactVolume> volumes =
        List.of(outlineVolume(), circleVolume(), circleVolume(), circleVolume(), circleVolume());
    CommitmentSubject subject = new CommitmentSubject(LINE_ID, "south", REQUESTED_NOTICE);
    DisclosureSecret secret = new DisclosureSecret(DISCLOSURE_SECRET_BYTES);
    Commitment commitment = Commitment.of(subject, DeclaredVolumes.forDisclosure(volumes), secret);
    StringJoiner items = new StringJoiner(",\n");
    for (int item = 0; item < commitment.leafCount(); item++) {
      items.add(
          item < volumes.size()
              ? """
              {"item": %d, "volume": "%s", "salt": "%s", "leaf_hash": "%s", "opening": "%s"}\
              """
                  .formatted(
                      item,
                      hex(VolumeCodec.encode(volumes.get(item))),
                      secret.deriveSalt(subject, item),
                      subject
                          .leafHash(
                              item,
                              secret.deriveSalt(subject, item),
                              VolumeCodec.encode(volumes.get(item)))
                          .hex(),
                      hex(commitment.createOpening(item).encoded().encode()))
              : """
              {"item": %d, "padding": "%s", "leaf_hash": "%s"}\
              """
                  .formatted(
                      item,
                      hex(secret.derivePadding(subject, item)),
                      Merkle.leaf(secret.derivePadding(subject, item)).hex()));
    }
    return """
    {
      "about": "Disclosure of a line, version 1, as spec/format.md sets down in sections 7 and 8. Bytes are in hexadecimal. Keys are Ed25519, given by their seeds.",
      "commitment": {
        "line": "%s",
        "party": "south",
        "entity": "%s",
        "version": 3,
        "disclosure_secret": "%s",
        "leaves": %d,
        "root": "%s",
        "items": [
    %s
        ]
      },
      "extents": "%s",
    %s
    }
    """
        .formatted(
            LINE_ID,
            REQUESTED_NOTICE.entity().hex(),
            hex(DISCLOSURE_SECRET_BYTES),
            commitment.leafCount(),
            commitment.root().hex(),
            items.toString(),
            hex(SAMPLE_EXTENTS.encoded().encode()),
            documentVectorsJson(subject, volumes, secret, commitment));
  }

  private static String documentVectorsJson(
      CommitmentSubject subject,
      List<ExactVolume> volumes,
      DisclosureSecret secret,
      Commitment commitment) {
    RecordedNotice requestedNotice =
        new RecordedNotice(
            REQUESTED_NOTICE,
            "south",
            SAMPLE_EXTENTS,
            commitment.root(),
            commitment.leafCount(),
            true);
    DetailRequest detailRequest =
        new DetailRequest(
            new DetailRequest.OnBehalfOf.Enquiry(SAMPLE_EXTENTS),
            List.of(REQUESTED_NOTICE, REQUESTER_NOTICE));
    Document request =
        signDocument(2, "north", "south", DocumentType.DETAIL_REQUEST, detailRequest.toPayload());
    DetailAnswer detailAnswer =
        new DisclosurePolicy(
                LINE_ID,
                "south",
                secret,
                new DisclosurePolicy.DisclosureLimits(
                    TermsDefaults.GRANULARITY, TermsDefaults.LIMITS, 3_000))
            .answer(
                "north",
                request.digest(),
                detailRequest,
                new SingleNoticeSource(requestedNotice, volumes));
    Document answer =
        signDocument(3, "south", "north", DocumentType.DETAIL_ANSWER, detailAnswer.toPayload());
    InclusionPromise promise =
        new InclusionPromise(1, 41, Merkle.leaf(new byte[] {1, 2, 3}), START_US);
    PartyFile party =
        new PartyFile(
            "north",
            signingKey(1).publicKey(),
            List.of(new PartyFile.Node("north-1", signingKey(2).publicKey())),
            signingKey(4).publicKey(),
            signingKey(5).publicKey(),
            signingKey(6).publicKey(),
            List.of("duty"),
            List.of("https://192.0.2.1:8080"),
            Optional.of(TlsAuthority.of(repeatedByteArray(40, 0x30))));
    assertThat(subject.notice()).isEqualTo(REQUESTED_NOTICE);
    return """
    "documents": [
      {"type": "detail request", "signer_seed": "%s", "bytes": "%s"},
      {"type": "detail answer", "signer_seed": "%s", "bytes": "%s"},
      {"type": "promise", "signer_seed": "%s", "bytes": "%s"},
      {"type": "party file", "signer_seed": "%s", "bytes": "%s"}
    ]\
    """
        .formatted(
            hex(signingKey(2).seed()),
            hex(request.bytes()),
            hex(signingKey(3).seed()),
            hex(answer.bytes()),
            hex(signingKey(4).seed()),
            hex(
                signDocument(4, "north", "south", DocumentType.PROMISE, promise.toPayload())
                    .bytes()),
            hex(signingKey(1).seed()),
            hex(
                party
                    .sign(signingKey(1), Nonce.of(repeatedByteArray(16, 0x55)), START_US)
                    .bytes()));
  }

  /**
   * A source of notices that contains a single notice of the answering party, together with its
   * exact volumes.
   */
  private record SingleNoticeSource(RecordedNotice notice, List<ExactVolume> volumes)
      implements DisclosurePolicy.NoticeSource {
    @Override
    public Optional<RecordedNotice> findRecordedNotice(NoticeRef ref) {
      return Optional.of(notice).filter(known -> known.notice().equals(ref));
    }

    @Override
    public Optional<DeclaredVolumes> ownVolumes(NoticeRef ref) {
      return findRecordedNotice(ref).map(_ -> volumes).map(DeclaredVolumes::forDisclosure);
    }
  }

  private static Document signDocument(
      int keyNumber,
      String senderParty,
      String recipientParty,
      DocumentType type,
      CborMap payload) {
    return Document.sign(
        signingKey(keyNumber),
        new Document.Header(
            LINE_ID,
            senderParty,
            senderParty + "-1",
            recipientParty,
            type,
            Nonce.of(repeatedByteArray(16, 0x55)),
            START_US),
        payload);
  }

  private static ExactVolume outlineVolume() {
    TimeInterval times = new TimeInterval(START_US, START_US + 180_000_000);
    FlightPath path =
        new FlightPath(
            List.of(
                new PathPoint(
                    START_US + 30_000_000, new Position(46_900_000_000L, 7_400_000_000L), 34_000),
                new PathPoint(
                    START_US + 150_000_000, new Position(47_000_000_000L, 7_700_000_000L), 34_200)),
            Datum.STANDARD_PRESSURE);
    return new ExactVolume(
        new Volume(
            new Outline(
                List.of(
                    new Position(46_800_000_000L, 7_300_000_000L),
                    new Position(46_900_000_000L, 7_800_000_000L),
                    new Position(47_100_000_000L, 7_800_000_000L),
                    new Position(47_000_000_000L, 7_300_000_000L))),
            new HeightBand(Datum.STANDARD_PRESSURE, 33_500, 34_700),
            times),
        path);
  }

  private static ExactVolume circleVolume() {
    return new ExactVolume(
        new Volume(
            new Circle(new Position(-33_900_000_000L, -70_700_000_000L), 30_000_000),
            new HeightBand(Datum.W84, -100_000, 3_048_000),
            new TimeInterval(START_US, START_US + 3_600_000_000L)),
        null);
  }

  private static SigningKey signingKey(int keyNumber) {
    return SigningKey.fromSeed(repeatedByteArray(32, keyNumber));
  }

  private static byte[] repeatedByteArray(int length, int value) {
    byte[] bytes = new byte[length];
    Arrays.fill(bytes, (byte) value);
    return bytes;
  }

  private static String hex(byte[] bytes) {
    return HexFormat.of().formatHex(bytes);
  }
}
