package hotline.simulator.check;

import hotline.line.base.NoticeRef;
import hotline.line.body.Body;
import hotline.line.body.Kind;
import hotline.line.body.NoticeBody;
import hotline.line.commitment.Opening;
import hotline.line.disclosure.DetailAnswer;
import hotline.line.disclosure.Document;
import hotline.line.disclosure.Extents;
import hotline.line.disclosure.InclusionPromise;
import hotline.line.disclosure.RecordedNotice;
import hotline.line.evidence.accusation.Accusation;
import hotline.record.cbor.CborReader;
import hotline.record.cbor.Decoded;
import hotline.record.cbor.Field;
import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.record.merkle.MerkleProofs;
import hotline.record.note.Checkpoint;
import hotline.record.note.Note;
import hotline.record.note.SignedCheckpoint;
import hotline.record.note.VerifierKey;
import hotline.record.proof.TlogProof;
import hotline.record.statement.Statement;
import hotline.record.statement.Statements;
import hotline.simulator.world.Machine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Verifies a node's evidence of misbehaviour as an independent third party would, following
 * docs/reference/trust.md. It uses only the evidence files and the host's public log keys.
 */
final class EvidenceVerifier {
  private static final byte[] EMPTY_BYTES = {};
  private static final Pattern HEX_HASH_PATTERN = Pattern.compile("[0-9a-f]{64}");

  private final List<VerifierKey> hostLogKeys;

  /** Creates a verifier that trusts the host's public keys for the record and the outcome log. */
  EvidenceVerifier(List<VerifierKey> hostLogKeys) {
    this.hostLogKeys = List.copyOf(hostLogKeys);
  }

  /**
   * A folder of evidence that a node has stored, with the result of verifying it. {@code fault}
   * explains why the evidence is invalid, and is empty if it is valid.
   */
  record EvidenceFolder(String name, Optional<String> fault) {}

  List<EvidenceFolder> verifyEvidenceStoredOn(Machine machine) throws IOException {
    Path evidence = machine.dataFolder().resolve("evidence");
    List<EvidenceFolder> all = new ArrayList<>();
    if (Files.exists(evidence)) {
      try (Stream<Path> folders = Files.list(evidence)) {
        for (Path each : folders.sorted().toList()) {
          String name = String.valueOf(each.getFileName());
          // Skip folders whose names begin with a dot, because the node had not finished writing
          // them.
          if (!name.startsWith(".")) {
            all.add(new EvidenceFolder(name, findEvidenceDefect(name, each)));
          }
        }
      }
    }
    return all;
  }

  private Optional<String> findEvidenceDefect(String name, Path folder) throws IOException {
    boolean isValid =
        name.startsWith("two-histories-")
            ? provesTwoHistories(folder)
            : name.startsWith("broken-promise-")
                ? provesBrokenPromise(folder)
                : name.startsWith("forged-entry-")
                    ? findProvenEntry(folder).isPresent()
                    : name.startsWith("double-used-")
                        ? provesReusedSequenceNumber(folder)
                        : (name.startsWith("false-details-") || name.startsWith("omitted-volume-"))
                            ? provesFalseDisclosure(folder)
                            : name.startsWith("outcome-root-")
                                && readSignedCheckpoint(folder.resolve("checkpoint")).isPresent();
    return isValid ? Optional.empty() : Optional.of(name + " proves nothing");
  }

  private Optional<Checkpoint> readSignedCheckpoint(Path file) throws IOException {
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    byte[] bytes = Files.readAllBytes(file);
    return hostLogKeys.stream()
        .flatMap(key -> SignedCheckpoint.open(bytes, key).asOptional().stream())
        .map(SignedCheckpoint::checkpoint)
        .findFirst();
  }

  private boolean provesTwoHistories(Path folder) throws IOException {
    Checkpoint heldCheckpoint =
        readSignedCheckpoint(folder.resolve("checkpoint-held")).orElse(null);
    Checkpoint shownCheckpoint =
        readSignedCheckpoint(folder.resolve("checkpoint-shown")).orElse(null);
    if (heldCheckpoint == null
        || shownCheckpoint == null
        || !heldCheckpoint.origin().equals(shownCheckpoint.origin())) {
      return false;
    }
    if (heldCheckpoint.size() == shownCheckpoint.size()) {
      return !heldCheckpoint.root().equals(shownCheckpoint.root());
    }
    List<Hash> proof = new ArrayList<>();
    Matcher hashMatcher =
        HEX_HASH_PATTERN.matcher(Files.readString(folder.resolve("consistency.txt")));
    while (hashMatcher.find()) {
      proof.add(parseHash(hashMatcher.group()));
    }
    Matcher root = HEX_HASH_PATTERN.matcher(Files.readString(folder.resolve("why.txt")));
    Checkpoint smallerCheckpoint =
        heldCheckpoint.size() < shownCheckpoint.size() ? heldCheckpoint : shownCheckpoint;
    Checkpoint largerCheckpoint =
        heldCheckpoint.size() < shownCheckpoint.size() ? shownCheckpoint : heldCheckpoint;
    return root.find()
        && !parseHash(root.group()).equals(smallerCheckpoint.root())
        && MerkleProofs.verifyConsistency(
            smallerCheckpoint.size(),
            parseHash(root.group()),
            largerCheckpoint.size(),
            largerCheckpoint.root(),
            proof);
  }

  private static Hash parseHash(String hex) {
    return Hash.of(HexFormat.of().parseHex(hex));
  }

  private boolean provesBrokenPromise(Path folder) throws IOException {
    Optional<ProvenEntry> entry = findProvenEntry(folder);
    return entry.isPresent()
        && Document.parse(Files.readAllBytes(folder.resolve("promise")))
            instanceof Decoded.Value<Document>(Document document)
        && hostLogKeys.stream().anyMatch(key -> document.isSignedBy(key.key()))
        && InclusionPromise.decode(document.payload())
            instanceof Decoded.Value<InclusionPromise>(InclusionPromise promise)
        && promise.index() == entry.get().index()
        && !promise.leaf().equals(entry.get().leaf());
  }

  /**
   * Returns whether the evidence folder holds two different statements with the same sequence
   * number in one chain. Their signatures are not verified here.
   */
  private static boolean provesReusedSequenceNumber(Path folder) throws IOException {
    return Statements.parse(Files.readAllBytes(folder.resolve("first"))) instanceof Statement first
        && Statements.parse(Files.readAllBytes(folder.resolve("second")))
            instanceof Statement second
        && first.header().chain().equals(second.header().chain())
        && first.header().sequence() == second.header().sequence()
        && !first.id().equals(second.id());
  }

  /**
   * Returns whether the evidence folder proves that a party disclosed false volumes. The notice
   * must be in the record, and the disclosed volumes must not match its commitment, or must lack
   * one that does.
   */
  private boolean provesFalseDisclosure(Path folder) throws IOException {
    if (!(Accusation.decode(Files.readAllBytes(folder.resolve("accusation")))
        instanceof Decoded.Value<Accusation>(Accusation accusation))) {
      return false;
    }
    byte[] entry = accusation.findProofPart("notice").orElse(EMPTY_BYTES);
    TlogProof proof =
        TlogProof.parse(accusation.findProofPart("notice-proof").orElse(EMPTY_BYTES))
            .asOptional()
            .orElse(null);
    return proof != null
        && isSignedByHost(proof.note())
        && MerkleProofs.verifyInclusion(
            Merkle.leaf(entry),
            proof.index(),
            Checkpoint.of(proof.note()).size(),
            proof.path(),
            Checkpoint.of(proof.note()).root())
        && Statements.parse(entry) instanceof Statement statement
        && Body.decode(Kind.NOTICE, statement.content())
            instanceof Decoded.Value<Body>(NoticeBody.Declare notice)
        && Document.parse(accusation.findProofPart("answer").orElse(EMPTY_BYTES))
            instanceof Decoded.Value<Document>(Document document)
        && document.header().from().equals(statement.header().chain().party())
        && DetailAnswer.decode(document.payload())
            instanceof Decoded.Value<DetailAnswer>(DetailAnswer answer)
        && answer
            .verifyDisclosureOf(toRecordedNotice(statement, notice), statement.header().line())
            .filter(result ->
                result instanceof DetailAnswer.DisclosureResult.Volumes(var volumes)
                    ? omitsVolume(
                        accusation, answer, toRecordedNotice(statement, notice), volumes.keySet())
                    : result instanceof DetailAnswer.DisclosureResult.Invalid)
            .isPresent();
  }

  /** Returns whether the answer belongs to the request, and is empty or lacks the opened volume. */
  private static boolean omitsVolume(
      Accusation accusation, DetailAnswer answer, RecordedNotice notice, Set<Integer> disclosed) {
    Optional<byte[]> opened = accusation.findProofPart("opening");
    return accusation
            .findProofPart("request")
            .flatMap(each -> Document.parse(each).toOptional())
            .filter(each -> each.digest().equals(answer.request()))
            .isPresent()
        && (opened.isEmpty()
            ? disclosed.isEmpty()
            : CborReader.read(opened.get(), Document.BYTES_MAX)
                .then(value -> Field.decode(value, Opening.CODEC.reader()))
                .toOptional()
                .filter(each -> !disclosed.contains(each.volumeIndex()))
                .flatMap(each ->
                    each.verify(
                            notice.commitmentSubject(accusation.line()),
                            notice.commitment(),
                            notice.leaves())
                        .toOptional())
                .isPresent());
  }

  private static RecordedNotice toRecordedNotice(Statement statement, NoticeBody.Declare notice) {
    return new RecordedNotice(
        new NoticeRef(notice.entity(), notice.version()),
        statement.header().chain().party(),
        new Extents(notice.extents()),
        notice.commitment(),
        notice.leaves(),
        true);
  }

  private record ProvenEntry(long index, Hash leaf) {}

  /**
   * Verifies the folder's inclusion proof against a checkpoint that the host signed, and returns
   * the proven entry. Returns empty if the proof is missing or invalid.
   */
  private Optional<ProvenEntry> findProvenEntry(Path folder) throws IOException {
    List<Path> files;
    try (Stream<Path> all = Files.list(folder)) {
      files = all.filter(each -> each.toString().endsWith(".tlog-proof")).toList();
    }
    if (files.size() != 1) {
      return Optional.empty();
    }
    String name = String.valueOf(files.getFirst().getFileName()).replace(".tlog-proof", "");
    TlogProof proof =
        TlogProof.parse(Files.readAllBytes(files.getFirst())).asOptional().orElse(null);
    Hash leaf = Merkle.leaf(Files.readAllBytes(folder.resolve(name)));
    if (proof == null || !isSignedByHost(proof.note())) {
      return Optional.empty();
    }
    Checkpoint checkpoint = Checkpoint.of(proof.note());
    return MerkleProofs.verifyInclusion(
            leaf, proof.index(), checkpoint.size(), proof.path(), checkpoint.root())
        ? Optional.of(new ProvenEntry(proof.index(), leaf))
        : Optional.empty();
  }

  private boolean isSignedByHost(Note note) {
    return hostLogKeys.stream()
        .anyMatch(key -> SignedCheckpoint.open(note, key).asOptional().isPresent());
  }
}
