package hotline.line.terms;

import hotline.line.base.Codecs;
import hotline.line.base.Require;
import hotline.line.base.RulesVersion;
import hotline.line.body.Kind;
import hotline.line.body.TermsBody;
import hotline.line.party.Observer;
import hotline.line.party.PartyTerms;
import hotline.line.party.ThirdParty;
import hotline.line.party.WitnessParty;
import hotline.record.cbor.CborMap;
import hotline.record.cbor.CborReader;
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
 * Agreed or proposed terms (docs/format.md §4): a value for each {@link Clause}. Immutable and
 * consistent; the rules decide whether these terms may follow those in force.
 */
public final class Terms {
  /** Every clause, in the order of the keys. Keys 1 to 3 identify the terms and are no clauses. */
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
          Clauses.SURVIVES,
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
          Clauses.RULES);

  /** The most bytes of encoded terms. */
  public static final int BYTES_MAX = TermsBody.BYTES_MAX;

  static final long NUMBER_MAX = 1_000_000;
  private static final int FORMAT_VERSION = 1;

  private final long number;
  private final Optional<Hash> previous;
  private final Map<Clause<?>, Object> values;

  Terms(long number, Optional<Hash> previous, Map<Clause<?>, Object> values) {
    this.number = number;
    this.previous = previous;
    this.values = Map.copyOf(values);
    Require.that(
        number >= 1 && number <= NUMBER_MAX && (number == 1) == previous.isEmpty(),
        "clause.error.number",
        NUMBER_MAX);
    CLAUSES.forEach(clause -> clause.verify(this));
  }

  /** Reads hostile bytes. */
  public static Decoded<Terms> decode(byte[] bytes) {
    return CborReader.read(bytes, BYTES_MAX)
        .then(value -> Field.decode(value, field -> field.map(Terms::read)));
  }

  private static Terms read(Fields at) {
    at.integer(1, FORMAT_VERSION, FORMAT_VERSION);
    TermsDraft draft =
        new TermsDraft(Map.of())
            .number(at.integer(2, 1, NUMBER_MAX))
            .previous(at.nullable(3, Codecs.HASH::read));
    CLAUSES.forEach(clause -> clause.read(at, draft));
    return draft.build();
  }

  /** The canonical bytes, which are signed and hashed. */
  public byte[] encode() {
    CborMap.Builder map =
        CborMap.builder()
            .put(1, FORMAT_VERSION)
            .put(2, number)
            .putOrNull(3, previous, Codecs.HASH::write);
    CLAUSES.forEach(clause -> clause.write(this, map));
    return map.build().encode();
  }

  /** The clause with this key, which must exist. */
  public static Clause<?> clause(int key) {
    return CLAUSES.stream().filter(each -> each.key() == key).findFirst().orElseThrow();
  }

  /** The value of a clause. The methods named after the clauses are short forms of this one. */
  @SuppressWarnings("unchecked") // TermsDraft.set takes only a value of the clause's type.
  public <T> T get(Clause<T> clause) {
    return (T) Objects.requireNonNull(values.get(clause), "add the clause to Terms.CLAUSES");
  }

  /** 1 for the first terms of a line, then one more each time. */
  public long number() {
    return number;
  }

  /** The hash of the terms before these; empty for the first. */
  public Optional<Hash> previous() {
    return previous;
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

  public List<ReferencePoint> points() {
    return get(ReferencePoint.CLAUSE);
  }

  public List<Kind> survives() {
    return get(Clauses.SURVIVES);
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

  public List<AgreedLine> lines() {
    return get(AgreedLine.CLAUSE);
  }

  public List<RequiredSigners> agreement() {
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

  public Optional<RulesVersion> rules() {
    return get(Clauses.RULES);
  }

  /** SHA-256 of their bytes. */
  public Hash hash() {
    return Merkle.plain(encode());
  }

  /** The keys and posts of a party. */
  public Optional<PartyTerms> party(String name) {
    // Asked of every statement: without the price of a stream.
    for (PartyTerms each : parties()) {
      if (each.party().equals(name)) {
        return Optional.of(each);
      }
    }
    return Optional.empty();
  }

  /** The key that a statement has to be signed with; empty if it names another, or is nobody's. */
  public Optional<PublicKey> key(Statement statement) {
    Chain chain = statement.header().chain();
    return party(chain.party())
        .flatMap(party -> party.key(chain.node()))
        .filter(key -> key.id().equals(statement.keyId()));
  }

  /** The keys and posts of the host. */
  public PartyTerms hostTerms() {
    return party(host()).orElseThrow();
  }

  /** The names of the parties, in order. */
  public List<String> partyNames() {
    return parties().stream().map(PartyTerms::party).toList();
  }

  /** The zone with this name. */
  public Optional<Zone> zone(String name) {
    return zones().stream().filter(each -> each.zone().equals(name)).findFirst();
  }

  /** Whether a party has a post. */
  public boolean hasPost(String party, String post) {
    return party(party).filter(each -> each.posts().contains(post)).isPresent();
  }

  /** Whether a kind passes while the channel is suspended. */
  public boolean survives(Kind kind) {
    return kind.survival() == Kind.Survival.ALWAYS || survives().contains(kind);
  }

  /** The parties that must agree on a matter, sorted. */
  public List<String> mustAgree(ConsentSubject matter) {
    List<String> named = RequiredSigners.named(matter, this);
    return named.isEmpty() ? partyNames() : named;
  }

  /** The seats of a party in the working group; none if the terms give it none. */
  public List<String> seats(String party) {
    return seats().stream()
        .filter(each -> each.party().equals(party))
        .findFirst()
        .map(Seats::seats)
        .orElse(List.of());
  }

  /** The third party with this name. */
  public Optional<ThirdParty> thirdParty(String name) {
    return thirdParties().stream().filter(each -> each.name().equals(name)).findFirst();
  }

  /**
   * How many parties make a receipt: so many that two receipts always share one that does not lie,
   * ⌊(n+f)/2⌋+1 of n with f liars. Two parties: both; three with one liar: all three.
   */
  public int quorum() {
    return (parties().size() + maxFaultyParties()) / 2 + 1;
  }

  /** Whether every key that these terms name is named alike by the others. */
  public boolean hasKeysOf(Terms others) {
    return keyRing().equals(others.keyRing());
  }

  /** The name, role and value of every key. Only root keys may sign a change of these. */
  private List<List<Object>> keyRing() {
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

  /** An editable copy. */
  public TermsDraft draft() {
    return new TermsDraft(values).number(number).previous(previous);
  }

  /** A draft of the following terms: the same clauses, the next number, no effective time. */
  public TermsDraft next() {
    return draft()
        .number(number + 1)
        .previous(Optional.of(hash()))
        .set(Clauses.EFFECTIVE_US, Optional.empty());
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Terms that
        && number == that.number
        && previous.equals(that.previous)
        && values.equals(that.values);
  }

  @Override
  public int hashCode() {
    return hash().hashCode();
  }

  @Override
  public String toString() {
    return "terms " + number + " " + TermsText.clauses(this);
  }
}
