package hotline.line.evidence.accusation;

import hotline.line.disclosure.Document;
import hotline.record.cbor.CborArray;
import hotline.record.cbor.CborMap;
import hotline.record.cbor.CborReader;
import hotline.record.cbor.CborValue;
import hotline.record.cbor.Decoded;
import hotline.record.cbor.Fields;
import hotline.record.cbor.Names;
import hotline.record.statement.LineId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A file of evidence against a party (spec/format.md §11). It proves nothing until {@link
 * AccusationCheck} has checked it.
 */
public final class Accusation {
  /** The maximum size of an accusation file, in bytes. */
  public static final int FILE_BYTES_MAX = 2 << 20;

  private static final long FORMAT_VERSION = 1;
  private static final String FORMAT_MARKER = "hotline accusation";

  /** The size of the largest answer, so that padding an answer cannot prevent its proof. */
  private static final int PROOF_PART_BYTES_MAX = Document.BYTES_MAX;

  private static final int PROOF_PARTS_MAX = 12;
  private static final int PART_OR_VIOLATION_NAME_LENGTH_MAX = 40;

  private final LineId line;
  private final Violation violation;
  private final String accusedParty;
  private final SortedMap<String, byte[]> proofPartsByName;

  /**
   * Creates an accusation. The parts must have the names that the {@link Violation} requires.
   *
   * @param accusedParty the name of the accused party
   * @throws IllegalArgumentException if the name is invalid, or the parts do not match the
   *     violation or are too large
   */
  public Accusation(
      LineId line, Violation violation, String accusedParty, Map<String, byte[]> proofPartsByName) {
    this.line = line;
    this.violation = violation;
    this.accusedParty = accusedParty;
    this.proofPartsByName = new TreeMap<>();
    proofPartsByName.forEach((name, bytes) -> this.proofPartsByName.put(name, bytes.clone()));
    if (!Names.isName(accusedParty)) {
      throw new IllegalArgumentException("the accused must be a valid party name");
    }
    if (!violation.isValidSetOfProofParts(List.copyOf(this.proofPartsByName.keySet()))) {
      throw new IllegalArgumentException(
          "a proof of the violation "
              + violation.nameInFileFormat()
              + " cannot consist of the parts "
              + this.proofPartsByName.keySet());
    }
    if (this.proofPartsByName.values().stream()
        .anyMatch(each -> each.length > PROOF_PART_BYTES_MAX)) {
      throw new IllegalArgumentException(
          "each part of an accusation's proof may have at most " + PROOF_PART_BYTES_MAX + " bytes");
    }
  }

  /** Returns the ID of the line that the accusation concerns. */
  public LineId line() {
    return line;
  }

  /** Returns the alleged violation. */
  public Violation violation() {
    return violation;
  }

  /** Returns the name of the accused party. */
  public String accusedParty() {
    return accusedParty;
  }

  /** Returns a copy of the named part of the accusation's proof, if there is one. */
  public Optional<byte[]> findProofPart(String name) {
    return Optional.ofNullable(proofPartsByName.get(name)).map(byte[]::clone);
  }

  /** Returns the canonical encoding of this accusation. */
  public byte[] encode() {
    List<CborArray> rows = new ArrayList<>();
    proofPartsByName.forEach(
        (name, bytes) -> rows.add(CborArray.builder().add(name).add(bytes).build()));
    return CborMap.builder()
        .put(0, FORMAT_MARKER)
        .put(1, FORMAT_VERSION)
        .put(2, line.bytes())
        .put(3, violation.nameInFileFormat())
        .put(4, accusedParty)
        .put(5, CborArray.of(rows, row -> row))
        .build()
        .encode();
  }

  /**
   * Returns whether a file has the format marker of an accusation. The rest of its content is not
   * validated.
   */
  public static boolean isAccusation(byte[] file) {
    return file.length <= FILE_BYTES_MAX
        && CborReader.read(file, FILE_BYTES_MAX) instanceof Decoded.Value<?>(CborMap map)
        && map.get(0).filter(CborValue.of(FORMAT_MARKER)::equals).isPresent();
  }

  /** Decodes an untrusted accusation file. */
  public static Decoded<Accusation> decode(byte[] file) {
    return CborReader.read(file, FILE_BYTES_MAX)
        .then(value ->
            value instanceof CborMap map
                ? Fields.decode(map, Accusation::read)
                : new Decoded.Fault<>("the accusation is not a CBOR map"));
  }

  private static Accusation read(Fields fields) {
    fields
        .at(0)
        .require(
            fields.text(0, PART_OR_VIOLATION_NAME_LENGTH_MAX).equals(FORMAT_MARKER), FORMAT_MARKER);
    fields.integer(1, FORMAT_VERSION, FORMAT_VERSION);
    LineId line = LineId.of(fields.bytes(2, LineId.BYTES));
    Violation violation =
        Violation.of(fields.text(3, PART_OR_VIOLATION_NAME_LENGTH_MAX))
            .orElseThrow(() -> new IllegalArgumentException("the type of violation is unknown"));
    String accusedParty = fields.name(4);
    Map<String, byte[]> proofPartsByName = new TreeMap<>();
    List<String> names =
        fields.list(
            5,
            1,
            PROOF_PARTS_MAX,
            row ->
                row.tuple(
                    2,
                    part -> {
                      String name = part.text(0, PART_OR_VIOLATION_NAME_LENGTH_MAX);
                      proofPartsByName.put(name, part.bytes(1, 0, PROOF_PART_BYTES_MAX));
                      return name;
                    }));
    if (!names.equals(List.copyOf(proofPartsByName.keySet()))) {
      throw new IllegalArgumentException(
          "the parts of an accusation must be sorted by name, without duplicates");
    }
    return new Accusation(line, violation, accusedParty, proofPartsByName);
  }
}
