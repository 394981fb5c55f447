package hotline.line.evidence.bundle;

import hotline.line.base.RulesVersion;
import hotline.line.base.UnsupportedRulesException;
import hotline.line.party.Genesis;
import hotline.line.party.PartyTerms;
import hotline.line.terms.Terms;
import hotline.record.cbor.Decoded;
import hotline.record.note.Checkpoint;
import hotline.record.note.Cosignature;
import hotline.record.note.Note;
import hotline.record.note.Parsed;
import hotline.record.note.VerifierKey;
import hotline.record.proof.Policy;
import hotline.record.signature.PublicKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Verifies an incident bundle, trusting only the parties' root keys. The steps are described in
 * docs/reference/bundle.md. Invalid files are reported in the result instead of causing an
 * exception.
 *
 * <p>An instance performs one check and is not thread-safe.
 */
public final class BundleCheck {
  private final SortedMap<String, byte[]> files;
  private final Map<String, PublicKey> trustedRootKeys;
  private final List<String> passedStepDescriptions = new ArrayList<>();
  private final List<String> unverifiableAspects = new ArrayList<>();
  private final List<String> invalidDisclosures = new ArrayList<>();

  /** Reports the first fault found in a bundle, and the file that contains it. */
  static final class InvalidBundleException extends Exception {
    private static final long serialVersionUID = 1;

    InvalidBundleException(String file, String reason) {
      super(file + ": " + reason);
    }
  }

  /**
   * The result of verifying a bundle.
   *
   * @param held the steps that passed, in order
   * @param open the points that could not be checked
   * @param accusations descriptions of disclosed volumes that do not match their notices; each is
   *     evidence against its signer
   * @param fault the first fault, with the name of its file, or null if the bundle is valid
   */
  public record Result(
      List<String> held, List<String> open, List<String> accusations, @Nullable String fault) {
    public Result {
      held = List.copyOf(held);
      open = List.copyOf(open);
      accusations = List.copyOf(accusations);
    }
  }

  /**
   * Creates a check of the given files, keyed by name.
   *
   * @param trustedRootKeys the root keys that the verifier has obtained from the parties
   *     themselves; a party that is missing here is listed in {@link Result#open}
   */
  public BundleCheck(SortedMap<String, byte[]> files, Map<String, PublicKey> trustedRootKeys) {
    this.files = new TreeMap<>(files);
    this.trustedRootKeys = new TreeMap<>(trustedRootKeys);
  }

  /** Verifies the bundle, stopping at the first fault. Call this method only once. */
  public Result run() {
    try {
      checkBundle();
      return new Result(passedStepDescriptions, unverifiableAspects, invalidDisclosures, null);
    } catch (InvalidBundleException e) {
      return new Result(
          passedStepDescriptions, unverifiableAspects, invalidDisclosures, e.getMessage());
    } catch (UnsupportedRulesException e) {
      return new Result(
          passedStepDescriptions, unverifiableAspects, invalidDisclosures, e.getMessage());
    }
  }

  private void checkBundle() throws InvalidBundleException {
    BundleIndex index = parseAndVerifyIndex();
    Genesis genesis = parseAndVerifyGenesis(index);
    List<Long> entryIndices = entryIndices(files);
    BundleProofs entries = BundleProofs.read(files, BundleFiles::entryFileName, entryIndices);
    BundleProofs outcomes = BundleProofs.read(files, BundleFiles::outcomeFileName, entryIndices);
    List<BundleEntry> bundleEntries = BundleEntries.joinWithOutcomes(index, entries, outcomes);
    KeyHistory keys = new KeyHistory(genesis, bundleEntries.getFirst().header().mode());
    Terms terms = verifySignaturesAndGetFinalTerms(genesis, bundleEntries, keys);
    checkInclusionProofs(
        entries, genesis.recordLogVerifierKey(terms.hostTerms()), genesis, terms, "the record");
    checkInclusionProofs(
        outcomes, genesis.outcomeLogVerifierKey(terms.hostTerms()), genesis, terms, "the outcomes");
    checkDeclaredRangeHasNoGaps(index, bundleEntries);
    SortedMap<String, BundlePart> evidence = new TreeMap<>();
    files.forEach((name, bytes) -> {
      if (name.startsWith(BundleFiles.EVIDENCE_FOLDER)) {
        evidence.put(name, BundlePart.of(bytes));
      }
    });
    CheckedBundle bundle = CheckedBundle.of(index, genesis, bundleEntries, evidence);
    invalidDisclosures.addAll(bundle.accusations());
    passedStepDescriptions.add(
        bundle.openings().size() + " volumes opened, each matching its commitment");
    passedStepDescriptions.add(
        bundle.sealed().size() + " sealed files, each matching its sealed hash");
    bundle.sealed().forEach(file -> checkSignedPositions(file, genesis, keys));
    checkDerivedFiles(bundle);
  }

  /** A party may seal any file, so a document that cannot be verified does not fail the bundle. */
  private void checkSignedPositions(
      CheckedBundle.EvidenceFile file, Genesis genesis, KeyHistory keys) {
    String source = " in the file of entry " + file.sealingEntry().index();
    byte[] bytes =
        Objects.requireNonNull(files.get(BundleFiles.evidenceFileName(file.content().sha256())));
    PositionEvidence.check(bytes, genesis.lineId(), keys::findKeyOf)
        .ifPresent(check -> {
          check
              .signedByParty()
              .forEach((party, count) ->
                  passedStepDescriptions.add(
                      count + " position reports" + source + ", each signed by " + party));
          unverifiableAspects.add(
              "whether the position reports" + source + " are true and complete");
          if (check.unverified() > 0) {
            unverifiableAspects.add(
                check.unverified()
                    + " position reports"
                    + source
                    + ": they are damaged, or not signed by a key that is valid at the end of the bundle");
          }
        });
  }

  /** Parses the index, and checks that it lists exactly the files of the bundle. */
  private BundleIndex parseAndVerifyIndex() throws InvalidBundleException {
    byte[] bytes = files.get(BundleFiles.INDEX_FILE_NAME);
    if (bytes == null) {
      throw new InvalidBundleException(
          BundleFiles.INDEX_FILE_NAME, "the index file is missing, so this is not a bundle");
    }
    BundleIndex index =
        BundleIndex.parse(bytes)
            .orElseThrow(() ->
                new InvalidBundleException(
                    BundleFiles.INDEX_FILE_NAME,
                    "the file is not a bundle index in canonical form"));
    Set<String> names = new HashSet<>(files.keySet());
    names.remove(BundleFiles.INDEX_FILE_NAME);
    for (Map.Entry<String, BundleIndex.FileDigest> each : index.files().entrySet()) {
      byte[] file = files.get(each.getKey());
      if (!BundleFiles.isAllowedFileName(each.getKey())) {
        throw new InvalidBundleException(
            each.getKey(), "this file name is not allowed in a bundle");
      }
      if (file == null) {
        throw new InvalidBundleException(
            each.getKey(), "the file is listed in the index but missing");
      }
      if (!BundleIndex.FileDigest.of(file).equals(each.getValue())) {
        throw new InvalidBundleException(
            each.getKey(), "the file does not match the index; it was changed");
      }
      names.remove(each.getKey());
    }
    if (!names.isEmpty()) {
      throw new InvalidBundleException(
          names.stream().sorted().findFirst().orElseThrow(), "the file is not listed in the index");
    }
    passedStepDescriptions.add(index.files().size() + " files, each as listed");
    return index;
  }

  private Genesis parseAndVerifyGenesis(BundleIndex index) throws InvalidBundleException {
    byte[] bytes = files.get(BundleFiles.GENESIS_FILE_NAME);
    if (bytes == null) {
      throw new InvalidBundleException(BundleFiles.GENESIS_FILE_NAME, "the file is missing");
    }
    if (!(Genesis.decode(bytes) instanceof Decoded.Value<Genesis>(Genesis genesis))) {
      throw new InvalidBundleException(
          BundleFiles.GENESIS_FILE_NAME, "the file is not a valid genesis");
    }
    if (!genesis.lineId().equals(index.line())) {
      throw new InvalidBundleException(
          BundleFiles.GENESIS_FILE_NAME,
          "the hash of the genesis is not the line id in the bundle's index");
    }
    RulesVersion _ = genesis.rules();
    passedStepDescriptions.add("line " + genesis.name() + ", id " + genesis.lineId());
    for (Genesis.Founder founder : genesis.founders()) {
      checkRootKey(founder.party(), founder.rootKey());
    }
    return genesis;
  }

  /** Compares a root key from the bundle with the key that the verifier supplied, if any. */
  private void checkRootKey(String party, PublicKey bundleKey) throws InvalidBundleException {
    PublicKey suppliedKey = trustedRootKeys.get(party);
    if (suppliedKey == null) {
      unverifiableAspects.add(
          "the root key of "
              + party
              + ", "
              + bundleKey.id()
              + ": compare it with what they gave you");
    } else if (!suppliedKey.equals(bundleKey)) {
      throw new InvalidBundleException(
          BundleFiles.GENESIS_FILE_NAME, "the root key of " + party + " is not the one given");
    } else {
      passedStepDescriptions.add("the root key of " + party + " is the one given");
    }
  }

  /**
   * Checks the root keys of the parties that joined after the genesis, and that every supplied key
   * belongs to a party of the line.
   */
  private void checkRootKeysOfJoinedParties(Genesis genesis, SortedMap<String, PublicKey> joined)
      throws InvalidBundleException {
    for (Map.Entry<String, PublicKey> each : joined.entrySet()) {
      checkRootKey(each.getKey(), each.getValue());
    }
    for (String party : trustedRootKeys.keySet()) {
      if (genesis.rootKey(party).isEmpty() && !joined.containsKey(party)) {
        throw new InvalidBundleException(
            BundleFiles.GENESIS_FILE_NAME, party + " is not a party to this line");
      }
    }
  }

  private static List<Long> entryIndices(SortedMap<String, byte[]> files) {
    return files.keySet().stream()
        .flatMap(name -> BundleFiles.parseEntryIndex(name).stream().boxed())
        .sorted()
        .toList();
  }

  /**
   * Verifies the signature of each entry against the keys that were valid at that entry, and
   * returns the terms in force after the last one.
   */
  private Terms verifySignaturesAndGetFinalTerms(
      Genesis genesis, List<BundleEntry> bundleEntries, KeyHistory keys)
      throws InvalidBundleException {
    for (BundleEntry entry : bundleEntries) {
      String file = BundleFiles.entryFileName(entry.index());
      if (!entry.header().line().equals(genesis.lineId())) {
        throw new InvalidBundleException(file, "the entry is a statement of another line");
      }
      Optional<String> fault = keys.verifyAndApplyEntry(entry);
      if (fault.isPresent()) {
        throw new InvalidBundleException(file, fault.get());
      }
    }
    checkRootKeysOfJoinedParties(genesis, keys.rootKeysOfJoinedParties());
    passedStepDescriptions.add(bundleEntries.size() + " statements, each signed by its party");
    keys.signatureCountsByOfficer()
        .forEach((officer, count) ->
            passedStepDescriptions.add(count + " of them also signed by " + officer));
    return keys.termsInForce()
        .orElseThrow(() ->
            new InvalidBundleException(
                "entries/", "the bundle lacks the statements by which the parties agreed terms"));
  }

  /**
   * Checks that all inclusion proofs lead to the same checkpoint, and that the host has signed it
   * and enough other parties have cosigned it.
   */
  private void checkInclusionProofs(
      BundleProofs proofs, VerifierKey logKey, Genesis genesis, Terms terms, String logName)
      throws InvalidBundleException {
    Map<String, VerifierKey> cosigners = new LinkedHashMap<>();
    for (PartyTerms party : terms.parties()) {
      if (!party.party().equals(terms.host())) {
        cosigners.put(party.party(), genesis.cosignerKey(party));
      }
    }
    Policy policy = Policy.of(logKey, cosigners, terms.quorum() - 1);
    Note note = proofs.checkpointNote();
    switch (policy.approve(note)) {
      case Parsed.Refused<Policy.Approved> refused ->
          throw new InvalidBundleException(
              proofs.firstProofFileName(), "its checkpoint: " + refused.sentence());
      case Parsed.Good<Policy.Approved>(Policy.Approved approved) -> {
        proofs.verifyInclusion(approved.checkpoint());
        Checkpoint checkpoint = approved.checkpoint();
        passedStepDescriptions.add(
            logName
                + ": "
                + proofs.proofCount()
                + " entries in "
                + checkpoint.origin()
                + " at size "
                + checkpoint.size()
                + ", root "
                + checkpoint.root().hex());
        approved
            .cosignatures()
            .forEach((party, cosignature) ->
                passedStepDescriptions.add(describeCosignature(logName, party, cosignature)));
      }
    }
  }

  private static String describeCosignature(String logName, String party, Cosignature cosignature) {
    return logName
        + ": cosigned by "
        + party
        + " at "
        + Instant.ofEpochSecond(cosignature.unixSeconds());
  }

  /**
   * Checks that the bundle contains every entry in the range that its index file declares to be
   * complete.
   */
  private void checkDeclaredRangeHasNoGaps(BundleIndex index, List<BundleEntry> bundleEntries)
      throws InvalidBundleException {
    long presentCount =
        bundleEntries.stream()
            .filter(
                each -> each.index() >= index.completeFrom() && each.index() < index.completeTo())
            .count();
    if (index.completeTo() < index.completeFrom()
        || presentCount != index.completeTo() - index.completeFrom()) {
      throw new InvalidBundleException(
          BundleFiles.INDEX_FILE_NAME,
          "the index claims that no entry from %d up to %d is left out, but some are missing"
              .formatted(index.completeFrom(), index.completeTo()));
    }
    index
        .describeGapFreeRange()
        .ifPresentOrElse(
            range -> passedStepDescriptions.add("no entry " + range + " is left out"),
            () ->
                unverifiableAspects.add(
                    "whether the entries around the event are complete: there is no gap-free range"
                        + " of entries in the bundle"));
    unverifiableAspects.add(
        "whether other relevant entries were left out: the exporter selected the entries");
  }

  /**
   * Regenerates the report and the other files in {@code derived/}, and compares them with those in
   * the bundle.
   */
  private void checkDerivedFiles(CheckedBundle bundle) throws InvalidBundleException {
    SortedMap<String, BundlePart.Source> regenerated = new DerivedFiles(bundle).sources();
    for (Map.Entry<String, BundlePart.Source> each : regenerated.entrySet()) {
      if (!matches(each.getValue(), bundle.index().files().get(each.getKey()))) {
        throw new InvalidBundleException(
            each.getKey(),
            "the file differs from the file regenerated from the bundle's statements and evidence");
      }
    }
    for (String name : files.keySet()) {
      if (name.startsWith(BundleFiles.DERIVED_FOLDER) && !regenerated.containsKey(name)) {
        throw new InvalidBundleException(
            name, "the file is not one of the derived files of a bundle");
      }
    }
    passedStepDescriptions.add(
        regenerated.size() + " derived files, regenerated and found identical");
  }

  private static boolean matches(
      BundlePart.Source source, BundleIndex.@Nullable FileDigest listed) {
    try {
      return BundlePart.measure(source).digest().equals(listed);
    } catch (BundlePart.TooLargeException _) {
      return false;
    }
  }
}
