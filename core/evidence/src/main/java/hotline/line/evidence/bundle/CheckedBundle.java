package hotline.line.evidence.bundle;

import hotline.line.base.NoticeRef;
import hotline.line.body.Body;
import hotline.line.body.IncidentBody;
import hotline.line.body.IncidentBody.What;
import hotline.line.body.Kind;
import hotline.line.body.NoticeBody;
import hotline.line.commitment.CommitmentSubject;
import hotline.line.commitment.ExactVolume;
import hotline.line.commitment.Opening;
import hotline.line.evidence.bundle.BundleCheck.InvalidBundleException;
import hotline.line.party.Genesis;
import hotline.record.cbor.Decoded;
import hotline.record.statement.StatementId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The contents of a verified bundle: its record entries, disclosed volumes and evidence files.
 *
 * @param accusations descriptions of disclosed volumes that do not match their notices; each is
 *     evidence against its signer
 */
record CheckedBundle(
    BundleIndex index,
    Genesis genesis,
    PartyHistory parties,
    List<BundleEntry> entries,
    Map<StatementId, BundleEntry> byId,
    List<DisclosedVolume> openings,
    List<String> accusations,
    List<EvidenceFile> sealed) {
  CheckedBundle {
    entries = List.copyOf(entries);
    byId = Map.copyOf(byId);
    openings = List.copyOf(openings);
    accusations = List.copyOf(accusations);
    sealed = List.copyOf(sealed);
  }

  /**
   * Returns the entry that contains the given statement.
   *
   * @throws IllegalArgumentException if the statement is not in the bundle
   */
  BundleEntry entry(StatementId id) {
    BundleEntry entry = byId.get(id);
    if (entry == null) {
      throw new IllegalArgumentException(id + " is not in the bundle");
    }
    return entry;
  }

  /**
   * An exact volume that a DISCLOSURE statement revealed, together with the notice to which it
   * belongs.
   */
  record DisclosedVolume(
      BundleEntry disclosure,
      BundleEntry notice,
      NoticeRef ref,
      int volumeIndex,
      ExactVolume volume) {}

  /**
   * An evidence file in the bundle, together with the EVIDENCE statement that recorded its hash.
   */
  record EvidenceFile(
      BundleEntry sealingEntry, IncidentBody.Evidence evidence, BundlePart content) {}

  static CheckedBundle of(
      BundleIndex index, Genesis genesis, List<BundleEntry> entries, Map<String, BundlePart> files)
      throws InvalidBundleException {
    List<String> accusations = new ArrayList<>();
    Map<StatementId, BundleEntry> byId = new HashMap<>();
    entries.forEach(each -> byId.put(each.id(), each));
    List<DisclosedVolume> openings = new ArrayList<>();
    for (BundleEntry entry : entries) {
      if (entry.isAccepted()
          && entry.body().orElse(null)
              instanceof
              IncidentBody.Disclosure(
                  StatementId _,
                  What.Volume(StatementId noticeId, Opening opening))) {
        BundleEntry notice = byId.get(noticeId);
        if (notice == null || !notice.party().equals(entry.party())) {
          throw new InvalidBundleException(
              BundleFiles.entryFileName(entry.index()),
              "the entry discloses a volume of a notice that is not in the bundle");
        }
        verifyDisclosedVolume(genesis, entry, opening, notice, accusations)
            .ifPresent(openings::add);
      }
    }
    return new CheckedBundle(
        index,
        genesis,
        PartyHistory.of(genesis, entries),
        entries,
        byId,
        openings,
        accusations,
        verifyEvidenceFiles(entries, files));
  }

  /**
   * Verifies a disclosed volume against the commitment of its notice. A mismatch does not
   * invalidate the bundle. It is added to {@code accusations} as evidence against the party that
   * signed the disclosure.
   */
  private static Optional<DisclosedVolume> verifyDisclosedVolume(
      Genesis genesis,
      BundleEntry disclosure,
      Opening opening,
      BundleEntry notice,
      List<String> accusations) {
    if (!(notice.body().orElse(null) instanceof NoticeBody.Declare declared)) {
      accusations.add(describeInvalidDisclosure(disclosure, "it opens what is no notice"));
      return Optional.empty();
    }
    NoticeRef ref = new NoticeRef(declared.entity(), declared.version());
    CommitmentSubject subject = new CommitmentSubject(genesis.lineId(), disclosure.party(), ref);
    return switch (opening.verify(subject, declared.commitment(), declared.leaves())) {
      case Decoded.Fault<ExactVolume>(String sentence) -> {
        accusations.add(describeInvalidDisclosure(disclosure, sentence));
        yield Optional.empty();
      }
      case Decoded.Value<ExactVolume>(ExactVolume volume) ->
          Optional.of(new DisclosedVolume(disclosure, notice, ref, opening.volumeIndex(), volume));
    };
  }

  private static String describeInvalidDisclosure(BundleEntry disclosure, String sentence) {
    return "entry "
        + disclosure.index()
        + ", signed by "
        + disclosure.party()
        + ", is a false opening: "
        + sentence;
  }

  /**
   * Returns the files under {@code evidence/}, and checks that the hash of each is recorded in an
   * accepted EVIDENCE statement.
   */
  private static List<EvidenceFile> verifyEvidenceFiles(
      List<BundleEntry> entries, Map<String, BundlePart> files) throws InvalidBundleException {
    List<EvidenceFile> sealedFiles = new ArrayList<>();
    for (Map.Entry<String, BundlePart> each : files.entrySet()) {
      Optional<String> digest = BundleFiles.parseEvidenceDigest(each.getKey());
      if (digest.isEmpty()) {
        continue;
      }
      if (!each.getValue().sha256().equals(digest.get())) {
        throw new InvalidBundleException(
            each.getKey(), "the file's SHA-256 hash does not match its name");
      }
      sealedFiles.add(
          findSeal(entries, each.getValue())
              .orElseThrow(() ->
                  new InvalidBundleException(
                      each.getKey(),
                      "no EVIDENCE statement in the bundle records the hash of this file")));
    }
    return sealedFiles;
  }

  /** Finds the first accepted EVIDENCE statement that records the hash and length of a file. */
  static Optional<EvidenceFile> findSeal(List<BundleEntry> entries, BundlePart file) {
    return entries.stream()
        .filter(entry -> entry.isAccepted() && entry.kind().equals(Optional.of(Kind.EVIDENCE)))
        .flatMap(entry -> matchEvidenceFile(entry, file).stream())
        .findFirst();
  }

  private static Optional<EvidenceFile> matchEvidenceFile(BundleEntry entry, BundlePart file) {
    Body body = entry.body().orElse(null);
    return body instanceof IncidentBody.Evidence evidence
            && evidence.digest().hex().equals(file.sha256())
            && evidence.bytes() == file.length()
        ? Optional.of(new EvidenceFile(entry, evidence, file))
        : Optional.empty();
  }
}
