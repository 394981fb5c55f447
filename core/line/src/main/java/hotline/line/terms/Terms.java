package hotline.line.terms;

import hotline.airspace.AgreedMinima;
import hotline.line.base.Codecs;
import hotline.line.base.Correction;
import hotline.line.base.Require;
import hotline.line.base.RulesVersion;
import hotline.line.body.Kind;
import hotline.line.body.TermsBody;
import hotline.line.party.Observer;
import hotline.line.party.PartyTerms;
import hotline.line.party.ThirdParty;
import hotline.line.party.WitnessParty;
import hotline.record.cbor.CborInt;
import hotline.record.cbor.CborMap;
import hotline.record.cbor.CborReader;
import hotline.record.cbor.CborValue;
import hotline.record.cbor.Decoded;
import hotline.record.cbor.Field;
import hotline.record.cbor.Fields;
import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.record.signature.PublicKey;
import hotline.record.statement.Chain;
import hotline.record.statement.Statement;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A set of agreed or proposed terms (spec/format.md §4), with a value for each {@link Clause}.
 * Instances are immutable and internally consistent. The rules, not this class, decide whether they
 * may succeed the terms in force.
 */
public final class Terms {
  /**
   * All clauses, sorted by their map key in the encoded terms. Keys 1 to 3 hold the format version,
   * the serial number and the hash of the previous terms, and are not clauses.
   */
  public static final List<Clause<?>> CLAUSES =
      List.of(
          Clauses.HOST,
          Clauses.EPOCH,
          PartyClauses.PARTIES,
          SeparationTerms.CLAUSE,
          Planning.CLAUSE,
          Granularity.CLAUSE,
          Clauses.CATEGORIES,
          Zone.CLAUSE,
          ReferencePoint.CLAUSE,
          Clauses.KINDS_ALLOWED_WHILE_SUSPENDED,
          Limits.CLAUSE,
          Times.CLAUSE,
          Area.CLAUSE,
          AgreedLine.CLAUSE,
          RequiredSigners.CLAUSE,
          Seats.CLAUSE,
          Clauses.LANGUAGES,
          Clauses.MAX_FAULTY_PARTIES,
          PartyClauses.THIRD_PARTIES,
          PartyClauses.OBSERVERS,
          PartyClauses.WITNESSES,
          Retention.CLAUSE,
          Clauses.EFFECTIVE_US,
          Frequency.CLAUSE,
          Clauses.RULES,
          PositionSharing.CLAUSE);

  /** The maximum size of encoded terms, in bytes. */
  public static final int ENCODED_BYTES_MAX = TermsBody.TERMS_BYTES_MAX;

  static final long SERIAL_NUMBER_MAX = 1_000_000;
  private static final int FORMAT_VERSION = 1;

  private final long number;
  private final Optional<Hash> previousTermsHash;
  private final Map<Clause<?>, Object> valuesByClause;

  Terms(long number, Optional<Hash> previousTermsHash, Map<Clause<?>, Object> valuesByClause) {
    this.number = number;
    this.previousTermsHash = previousTermsHash;
    this.valuesByClause = Map.copyOf(valuesByClause);
    Require.that(
        number >= 1 && number <= SERIAL_NUMBER_MAX && (number == 1) == previousTermsHash.isEmpty(),
        "clause.error.number",
        SERIAL_NUMBER_MAX);
    CLAUSES.forEach(clause -> clause.validateValueIn(this));
  }

  /** Decodes and validates terms from untrusted bytes. */
  public static Decoded<Terms> decode(byte[] bytes) {
    return decode(bytes, RulesVersion.NEWEST);
  }

  /**
   * Decodes terms as the given rules do. A field that belongs to later rules makes the terms
   * invalid, as it does for the releases that know only those rules.
   *
   * <p>Terms that select rules 4 may already use the fields of those rules. This cannot make two
   * releases disagree. Until every party has announced rules 4, all releases refuse such terms.
   * After that, a release that does not know rules 4 stops reading the record at these terms, and
   * must be upgraded.
   */
  public static Decoded<Terms> decode(byte[] bytes, RulesVersion rules) {
    return CborReader.read(bytes, ENCODED_BYTES_MAX)
        .then(value ->
            Field.decode(
                value, field -> field.map(fields -> read(fields, rulesForReading(value, rules)))));
  }

  private static RulesVersion rulesForReading(CborValue terms, RulesVersion inForce) {
    return terms instanceof CborMap map
            && map.get(Clauses.RULES.key()).orElse(null) instanceof CborInt(long selected)
        ? RulesVersion.of(selected)
            .filter(each -> each.isAtLeast(RulesVersion.FOUR))
            .orElse(inForce)
        : inForce;
  }

  private static Terms read(Fields fields, RulesVersion rules) {
    fields.integer(1, FORMAT_VERSION, FORMAT_VERSION);
    TermsDraft draft =
        new TermsDraft(Map.of())
            .setSerialNumber(fields.integer(2, 1, SERIAL_NUMBER_MAX))
            .setPreviousTermsHash(fields.nullable(3, Codecs.HASH::read));
    CLAUSES.stream()
        .filter(clause ->
            clause.key() != PositionSharing.CLAUSE.key()
                || rules.isAtLeast(PositionSharing.FIRST_RULES))
        .forEach(clause -> clause.read(fields, draft));
    Terms terms = draft.build();
    Require.that(terms.areLevelsAllowedBy(rules), "refused.levels-need-rules", RulesVersion.FOUR);
    return terms;
  }

  /**
   * Returns false if a zone's minima have a floor or a ceiling, and the rules do not allow that.
   */
  public boolean areLevelsAllowedBy(RulesVersion rules) {
    return rules.has(Correction.MINIMA_BY_HEIGHT)
        || zones().stream()
            .allMatch(zone -> zone.minima() == null || zone.minima().levels() == null);
  }

  /** Returns the canonical encoding, which is what is signed and hashed. */
  public byte[] encode() {
    CborMap.Builder map =
        CborMap.builder()
            .put(1, FORMAT_VERSION)
            .put(2, number)
            .putOrNull(3, previousTermsHash, Codecs.HASH::write);
    CLAUSES.forEach(clause -> clause.write(this, map));
    return map.build().encode();
  }

  /** Returns the clause with the given key, which must exist. */
  public static Clause<?> clause(int key) {
    return CLAUSES.stream().filter(each -> each.key() == key).findFirst().orElseThrow();
  }

  /**
   * Returns the value of a clause. Accessors such as {@link #host} and {@link #zones} are shortcuts
   * for this method.
   */
  @SuppressWarnings("unchecked") // TermsDraft.set ensures that each value has its clause's type.
  public <T> T get(Clause<T> clause) {
    return (T)
        Objects.requireNonNull(
            valuesByClause.get(clause),
            "the terms have no value for this clause; add the clause to Terms.CLAUSES");
  }

  /** Returns the serial number of these terms, starting at 1 for a line's first terms. */
  public long number() {
    return number;
  }

  /** Returns the hash of the preceding terms, or empty for the first terms. */
  public Optional<Hash> previousTermsHash() {
    return previousTermsHash;
  }

  public String host() {
    return get(Clauses.HOST);
  }

  public long epoch() {
    return get(Clauses.EPOCH);
  }

  public List<PartyTerms> parties() {
    return get(PartyClauses.PARTIES);
  }

  public SeparationTerms separation() {
    return get(SeparationTerms.CLAUSE);
  }

  /** Returns the minima that apply at each place and height. */
  public AgreedMinima minima() {
    return separation().minimaWith(zones());
  }

  public Planning planning() {
    return get(Planning.CLAUSE);
  }

  public Granularity granularity() {
    return get(Granularity.CLAUSE);
  }

  public List<String> categories() {
    return get(Clauses.CATEGORIES);
  }

  public List<Zone> zones() {
    return get(Zone.CLAUSE);
  }

  /** Returns the zones that are regions on the map, which are all but the {@link NonRvsmZone}. */
  public List<Zone> regions() {
    return zones().stream().filter(zone -> !NonRvsmZone.is(zone)).toList();
  }

  public List<ReferencePoint> referencePoints() {
    return get(ReferencePoint.CLAUSE);
  }

  public List<Kind> kindsAllowedWhileSuspended() {
    return get(Clauses.KINDS_ALLOWED_WHILE_SUSPENDED);
  }

  public Limits limits() {
    return get(Limits.CLAUSE);
  }

  public Times times() {
    return get(Times.CLAUSE);
  }

  public Optional<Area> area() {
    return get(Area.CLAUSE);
  }

  public List<AgreedLine> agreedLines() {
    return get(AgreedLine.CLAUSE);
  }

  public List<RequiredSigners> requiredSigners() {
    return get(RequiredSigners.CLAUSE);
  }

  public List<Seats> seats() {
    return get(Seats.CLAUSE);
  }

  public int maxFaultyParties() {
    return get(Clauses.MAX_FAULTY_PARTIES);
  }

  public List<ThirdParty> thirdParties() {
    return get(PartyClauses.THIRD_PARTIES);
  }

  public List<Observer> observers() {
    return get(PartyClauses.OBSERVERS);
  }

  public List<WitnessParty> witnesses() {
    return get(PartyClauses.WITNESSES);
  }

  public Optional<Long> effectiveUs() {
    return get(Clauses.EFFECTIVE_US);
  }

  public List<Frequency> frequencies() {
    return get(Frequency.CLAUSE);
  }

  public Optional<RulesVersion> rulesVersion() {
    return get(Clauses.RULES);
  }

  /** Returns the SHA-256 hash of the encoded terms. */
  public Hash hash() {
    return Merkle.plain(encode());
  }

  /** Returns the keys and posts of the named party. */
  public Optional<PartyTerms> party(String name) {
    // This method runs for every statement, so it uses a loop, which is faster than a stream.
    for (PartyTerms each : parties()) {
      if (each.party().equals(name)) {
        return Optional.of(each);
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the key that these terms list for a statement's signer, or empty if the signer is
   * unknown or the statement names a different key.
   */
  public Optional<PublicKey> signingKeyOf(Statement statement) {
    Chain chain = statement.header().chain();
    return party(chain.party())
        .flatMap(party -> party.key(chain.node()))
        .filter(key -> key.id().equals(statement.keyId()));
  }

  /** Returns the keys and posts of the host. */
  public PartyTerms hostTerms() {
    return party(host()).orElseThrow();
  }

  /** Returns the sorted names of the parties. */
  public List<String> partyNames() {
    return parties().stream().map(PartyTerms::party).toList();
  }

  /** Returns the zone with the given name. */
  public Optional<Zone> zone(String name) {
    return zones().stream().filter(each -> each.zone().equals(name)).findFirst();
  }

  /** Returns whether the party has the given post. */
  public boolean hasPost(String party, String post) {
    return party(party).filter(each -> each.posts().contains(post)).isPresent();
  }

  /** Returns whether a kind of statement is accepted while the line is suspended. */
  public boolean isAllowedWhileSuspended(Kind kind) {
    return kind.suspensionPolicy() == Kind.Survival.ALWAYS
        || kindsAllowedWhileSuspended().contains(kind);
  }

  /** Returns the sorted names of the parties whose consent the given type of decision needs. */
  public List<String> requiredSignersFor(ConsentSubject subject) {
    List<String> listedParties = RequiredSigners.listedSigners(subject, this);
    return listedParties.isEmpty() ? partyNames() : listedParties;
  }

  /** Returns a party's seats in the working group, which may be none. */
  public List<String> seats(String party) {
    return seats().stream()
        .filter(each -> each.party().equals(party))
        .findFirst()
        .map(Seats::seats)
        .orElse(List.of());
  }

  /** Returns the third party with the given name. */
  public Optional<ThirdParty> thirdParty(String name) {
    return thirdParties().stream().filter(each -> each.name().equals(name)).findFirst();
  }

  /**
   * Returns the number of parties that must sign a checkpoint to confirm its entries: ⌊(n+f)/2⌋+1
   * for n parties of which f may be dishonest. Any two such groups then have an honest party in
   * common. With two parties, or with three and f = 1, all are needed.
   */
  public int quorum() {
    return (parties().size() + maxFaultyParties()) / 2 + 1;
  }

  /**
   * Returns whether these terms and the other terms list the same keys under the same names and
   * roles.
   */
  public boolean hasSameKeysAs(Terms others) {
    return allKeysWithRoles().equals(others.allKeysWithRoles());
  }

  /**
   * Returns every key in these terms with its owner's name and its role. Terms that change any of
   * these must be signed with root keys.
   */
  private List<List<Object>> allKeysWithRoles() {
    return Stream.of(
            parties().stream()
                .map(each ->
                    List.<Object>of(
                        each.party(),
                        each.rootKey(),
                        each.nodes(),
                        each.logKey(),
                        each.outcomeKey(),
                        each.cosignerKey())),
            observers().stream().map(each -> List.<Object>of("observer", each.name(), each.key())),
            witnesses().stream()
                .map(each -> List.<Object>of("witness", each.name(), each.cosignerKey())))
        .flatMap(each -> each)
        .toList();
  }

  /** Returns an editable copy of these terms. */
  public TermsDraft toDraft() {
    return new TermsDraft(valuesByClause)
        .setSerialNumber(number)
        .setPreviousTermsHash(previousTermsHash);
  }

  /**
   * Returns a draft of the next terms, with the same clauses, the next number and no effective
   * time.
   */
  public TermsDraft draftSuccessor() {
    return toDraft()
        .setSerialNumber(number + 1)
        .setPreviousTermsHash(Optional.of(hash()))
        .set(Clauses.EFFECTIVE_US, Optional.empty());
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Terms that
        && number == that.number
        && previousTermsHash.equals(that.previousTermsHash)
        && valuesByClause.equals(that.valuesByClause);
  }

  @Override
  public int hashCode() {
    return hash().hashCode();
  }

  @Override
  public String toString() {
    return "terms " + number + " " + TermsText.paragraphs(this);
  }
}
