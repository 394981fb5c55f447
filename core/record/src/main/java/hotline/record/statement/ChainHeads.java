package hotline.record.statement;

import hotline.record.cbor.CborArray;
import hotline.record.cbor.CborValue;
import hotline.record.cbor.Decoded;
import hotline.record.cbor.Field;
import hotline.record.cbor.Fields;
import java.util.Collections;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The head of every chain of a line, which is all that {@link ChainRules} needs from the record.
 *
 * <p>Its size depends on the number of incarnations, at most {@value #INCARNATIONS_MAX} for each
 * node and lane, and not on the length of the record. This class is not thread-safe.
 */
public final class ChainHeads {
  /** The limit on one node's chains in one lane. Each chain uses memory at every party. */
  public static final int INCARNATIONS_MAX = 1_024;

  private final NavigableMap<Chain, RoutineHead> routineHeads = new TreeMap<>();
  private final NavigableMap<Chain, UrgentChain> urgentChains = new TreeMap<>();

  /** Creates an instance without any chains. */
  public ChainHeads() {}

  /** Returns an unmodifiable view of the heads of all routine chains. */
  public SortedMap<Chain, RoutineHead> routine() {
    return Collections.unmodifiableSortedMap(routineHeads);
  }

  /** Returns the head of a routine chain, or empty if the chain has not begun. */
  public Optional<RoutineHead> routine(Chain chain) {
    return Optional.ofNullable(routineHeads.get(chain));
  }

  /** Returns the highest sequence number that an urgent chain has used, if any. */
  public Optional<Long> urgentHighest(Chain chain) {
    return Optional.ofNullable(urgentChains.get(chain)).map(UrgentChain::highestSequence);
  }

  /**
   * Advances a chain by a statement that was ordered.
   *
   * @throws IllegalStateException if {@link ChainRules#check} does not admit the statement
   */
  public void admit(Claim claim) {
    if (!(ChainRules.check(this, claim) instanceof ChainVerdict.Admitted)) {
      throw new IllegalStateException("the chain rules do not admit this statement: " + claim);
    }
    Chain chain = claim.header().chain();
    switch (chain.lane()) {
      case ROUTINE -> routineHeads.put(chain, RoutineHead.afterStatement(claim));
      case URGENT ->
          urgentChains
              .computeIfAbsent(chain, _ -> new UrgentChain())
              .markUsed(claim.header().sequence(), claim.id());
    }
  }

  /**
   * Forgets a chain. {@link ChainRules} then admits its statements again, so the caller must refuse
   * recorded statements itself.
   */
  public void forget(Chain chain) {
    switch (chain.lane()) {
      case ROUTINE -> routineHeads.remove(chain);
      case URGENT -> urgentChains.remove(chain);
    }
  }

  Optional<UrgentChain> findUrgentChain(Chain chain) {
    return Optional.ofNullable(urgentChains.get(chain));
  }

  /** Returns whether the chain's node has reached its limit of chains in this lane. */
  boolean hasReachedChainLimit(Chain chain) {
    return begun(chain.party(), chain.node(), chain.lane()) >= INCARNATIONS_MAX;
  }

  /** Returns how many chains a node has begun in a lane, not counting forgotten ones. */
  public int begun(String party, String node, Lane lane) {
    NavigableMap<Chain, ?> all = lane == Lane.ROUTINE ? routineHeads : urgentChains;
    Chain first = new Chain(party, node, new Incarnation(0, 0), lane);
    Chain last = new Chain(party, node, new Incarnation(-1, -1), lane);
    return all.subMap(first, true, last, true).size();
  }

  /** Encodes all heads deterministically, for a snapshot. */
  public CborArray toCbor() {
    return CborArray.of(
        CborArray.of(
            routineHeads.entrySet(),
            entry ->
                encodeChainKey(entry.getKey())
                    .add(entry.getValue().sequence())
                    .add(entry.getValue().id().bytes())
                    .add(entry.getValue().link().bytes())
                    .addOrNull(
                        Optional.ofNullable(entry.getValue().before()),
                        id -> CborValue.of(id.bytes()))
                    .add(entry.getValue().timeUs())
                    .build()),
        CborArray.of(
            urgentChains.entrySet(),
            entry -> encodeChainKey(entry.getKey()).add(entry.getValue().toCbor()).build()));
  }

  /** Decodes the heads that {@link #toCbor} encoded. */
  public static Decoded<ChainHeads> of(CborValue snapshot) {
    return Field.decode(
        snapshot,
        field -> {
          ChainHeads heads = new ChainHeads();
          field.tuple(
              2,
              fields -> {
                fields.list(0, 0, Integer.MAX_VALUE, heads::readRoutineHead);
                return fields.list(1, 0, Integer.MAX_VALUE, heads::readUrgentChain);
              });
          return heads;
        });
  }

  private Chain readRoutineHead(Field field) {
    return field.tuple(
        8,
        fields -> {
          Chain chain = readChainKey(fields, Lane.ROUTINE);
          RoutineHead head =
              new RoutineHead(
                  fields.integer(3, 0, Header.SEQUENCE_MAX),
                  StatementId.of(fields.bytes(4, StatementId.BYTES)),
                  StatementId.of(fields.bytes(5, StatementId.BYTES)),
                  fields
                      .nullable(6, id -> StatementId.of(id.bytes(StatementId.BYTES)))
                      .orElse(null),
                  fields.integer(7, 0, Header.TIME_US_MAX));
          field.require(routineHeads.put(chain, head) == null, "a chain that occurs only once");
          return chain;
        });
  }

  private Chain readUrgentChain(Field field) {
    return field.tuple(
        4,
        fields -> {
          Chain chain = readChainKey(fields, Lane.URGENT);
          UrgentChain used = fields.tuple(3, 2, UrgentChain::read);
          field.require(urgentChains.put(chain, used) == null, "a chain that occurs only once");
          return chain;
        });
  }

  private static CborArray.Builder encodeChainKey(Chain chain) {
    return CborArray.builder()
        .add(chain.party())
        .add(chain.node())
        .add(chain.incarnation().bytes());
  }

  private static Chain readChainKey(Fields fields, Lane lane) {
    return new Chain(
        fields.name(0), fields.name(1), Incarnation.of(fields.bytes(2, Incarnation.BYTES)), lane);
  }
}
