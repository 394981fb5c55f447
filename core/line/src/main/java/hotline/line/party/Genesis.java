package hotline.line.party;

import static hotline.record.cbor.Codec.NAME;
import static hotline.record.cbor.Key.key;

import hotline.line.base.Codecs;
import hotline.line.base.RulesVersion;
import hotline.line.base.UnsupportedRulesException;
import hotline.record.cbor.CborReader;
import hotline.record.cbor.CborValue;
import hotline.record.cbor.Codec;
import hotline.record.cbor.Decoded;
import hotline.record.cbor.Field;
import hotline.record.cbor.RecordCodec;
import hotline.record.merkle.Merkle;
import hotline.record.note.VerifierKey;
import hotline.record.signature.PublicKey;
import hotline.record.statement.LineId;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The founding document of a line, with its name, first parties and their root keys. Its hash is
 * the line id, so two people who compare the id by voice have verified the whole document.
 */
public final class Genesis {
  /** The minimum number of parties on a line. */
  public static final int PARTIES_MIN = 2;

  /** The maximum number of parties on a line. */
  public static final int PARTIES_MAX = 10;

  /** The maximum length of a line's name, in characters. */
  public static final int NAME_LENGTH_MAX = 64;

  /** The length of the nonce, in bytes. */
  public static final int NONCE_BYTES = 16;

  /** The maximum size of an encoded genesis, in bytes. */
  private static final int ENCODED_BYTES_MAX = 4096;

  private static final int LINE_ID_DIGITS_IN_LOG_ORIGIN = 16;

  /** The highest rules version number that the decoder accepts. */
  private static final int RULES_VERSION_MAX = 1_000_000;

  public static final Codec<Genesis> CODEC =
      RecordCodec.of(
              key(
                  0,
                  "rules",
                  Codec.small(1, RULES_VERSION_MAX),
                  (Genesis genesis) -> genesis.rulesVersionNumber),
              key(1, "name", Codec.text(NAME_LENGTH_MAX), Genesis::name),
              key(2, "founders", Founder.CODEC.list(PARTIES_MIN, PARTIES_MAX), Genesis::founders),
              key(3, "nonce", Codec.bytes(NONCE_BYTES), genesis -> genesis.nonce),
              Genesis::new)
          .inArray();

  /**
   * The number of the rules version with which the line starts. It may be newer than any version
   * that this program supports.
   */
  private final int rulesVersionNumber;

  private final String name;
  private final List<Founder> founders;
  private final byte[] nonce;

  /** The id, once it has been computed. Every poll of the host and every summary needs it. */
  private transient volatile @Nullable LineId cachedLineId;

  /** Creates the genesis of a line that starts under the newest rules version. */
  public Genesis(String name, List<Founder> founders, byte[] nonce) {
    this(RulesVersion.NEWEST, name, founders, nonce);
  }

  /**
   * Creates the genesis of a line.
   *
   * @param rules the rules version that the line starts with
   * @param founders the first parties, sorted by name
   * @throws IllegalArgumentException if the name, the founders or the nonce are invalid
   */
  public Genesis(RulesVersion rules, String name, List<Founder> founders, byte[] nonce) {
    this(rules.number(), name, founders, nonce);
  }

  private Genesis(int rulesVersionNumber, String name, List<Founder> founders, byte[] nonce) {
    this.rulesVersionNumber = rulesVersionNumber;
    this.name = name;
    this.founders = List.copyOf(founders);
    this.nonce = nonce.clone();
    require(!name.isBlank(), "the name of a line must not be blank");
    require(
        founders.size() >= PARTIES_MIN && founders.size() <= PARTIES_MAX,
        "a line must have 2 to 10 parties");
    require(nonce.length == NONCE_BYTES, "a genesis must have a nonce of 16 bytes");
    require(
        IntStream.range(1, founders.size())
            .allMatch(i -> founders.get(i - 1).party().compareTo(founders.get(i).party()) < 0),
        "the founding parties must be sorted by name, without duplicates");
    require(
        new HashSet<>(founders.stream().map(Founder::rootKey).toList()).size() == founders.size(),
        "each party must have a different root key");
  }

  /** A founding party with its initial root key, which later terms can replace. */
  public record Founder(String party, PublicKey rootKey) {
    private static final Codec<Founder> CODEC =
        RecordCodec.of(
                key(0, "party", NAME, Founder::party),
                key(1, "rootKey", Codecs.PUBLIC_KEY, Founder::rootKey),
                Founder::new)
            .inArray();
  }

  /**
   * Decodes a genesis. For malformed input, returns a {@code Decoded.Fault} instead of throwing an
   * exception.
   */
  public static Decoded<Genesis> decode(byte[] bytes) {
    return CborReader.read(bytes, ENCODED_BYTES_MAX)
        .then(value -> Field.decode(value, CODEC::read));
  }

  /** Returns the canonical encoding. */
  public CborValue encoded() {
    return CODEC.write(this);
  }

  /**
   * Returns the rules version that the line starts with.
   *
   * @throws UnsupportedRulesException if this program does not support it
   */
  public RulesVersion rules() {
    return RulesVersion.of(rulesVersionNumber)
        .orElseThrow(() -> new UnsupportedRulesException(rulesVersionNumber));
  }

  /** Returns the display name of the line. */
  public String name() {
    return name;
  }

  /** Returns the founding parties, sorted by name. */
  public List<Founder> founders() {
    return founders;
  }

  /** Returns the sorted names of the founding parties. */
  public List<String> parties() {
    return founders.stream().map(Founder::party).toList();
  }

  /** Returns a founding party's initial root key. */
  public Optional<PublicKey> rootKey(String party) {
    return founders.stream()
        .filter(founder -> founder.party().equals(party))
        .map(Founder::rootKey)
        .findFirst();
  }

  /** Returns the line id, which is the SHA-256 hash of the encoded genesis. */
  public LineId lineId() {
    LineId id = cachedLineId;
    if (id == null) {
      id = new LineId(Merkle.plain(encoded().encode()));
      cachedLineId = id;
    }
    return id;
  }

  /**
   * Returns the name that identifies this line's record in checkpoints (the origin of the log). It
   * never changes.
   */
  public String recordLogOrigin() {
    return "hotline/"
        + nameSlug()
        + "/"
        + lineId().toString().substring(0, LINE_ID_DIGITS_IN_LOG_ORIGIN);
  }

  /**
   * Returns the name that identifies this line's outcome log in checkpoints (the origin of the
   * log). It never changes.
   */
  public String outcomeLogOrigin() {
    return recordLogOrigin() + "/outcomes";
  }

  /** Returns the key that verifies the record's checkpoints while the given party is the host. */
  public VerifierKey recordLogVerifierKey(PartyTerms host) {
    return new VerifierKey(recordLogOrigin(), VerifierKey.Type.SIGNATURE, host.logKey());
  }

  /**
   * Returns the key that verifies the outcome log's checkpoints while the given party is the host.
   */
  public VerifierKey outcomeLogVerifierKey(PartyTerms host) {
    return new VerifierKey(outcomeLogOrigin(), VerifierKey.Type.SIGNATURE, host.outcomeKey());
  }

  /** Returns the key that verifies a party's cosignatures on the record and the outcome log. */
  public VerifierKey cosignerKey(PartyTerms party) {
    return new VerifierKey(
        cosignerName(party.party()), VerifierKey.Type.COSIGNATURE, party.cosignerKey());
  }

  /** Returns the key that verifies a witness's cosignatures on the record and the outcome log. */
  public VerifierKey cosignerKey(WitnessParty witness) {
    return new VerifierKey(
        cosignerName(witness.name()), VerifierKey.Type.COSIGNATURE, witness.cosignerKey());
  }

  /**
   * Returns the key name that appears in a party's or a witness's cosignatures on the record and
   * the outcome log.
   */
  public String cosignerName(String party) {
    return recordLogOrigin() + "/cosigner/" + party;
  }

  private String nameSlug() {
    StringBuilder slug = new StringBuilder();
    name.codePoints()
        .map(c -> c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c)
        .map(c -> (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') ? c : '-')
        .forEach(slug::appendCodePoint);
    return slug.toString();
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Genesis that
        && rulesVersionNumber == that.rulesVersionNumber
        && name.equals(that.name)
        && founders.equals(that.founders)
        && Arrays.equals(nonce, that.nonce);
  }

  @Override
  public int hashCode() {
    return Objects.hash(rulesVersionNumber, name, founders, Arrays.hashCode(nonce));
  }

  @Override
  public String toString() {
    return "genesis of " + name;
  }

  private static void require(boolean condition, String message) {
    if (!condition) {
      throw new IllegalArgumentException(message);
    }
  }
}
