package hotline.line.status;

import hotline.line.body.Scope;
import hotline.line.rule.Effect;
import hotline.record.cbor.CborArray;

/** A change in the statuses or offers. */
public sealed interface StatusEffect extends Effect {
  /** A party's status has changed. */
  @Tag("status")
  record StatusChanged(ChannelStatus status) implements StatusEffect {}

  /** A party has declared a status that contradicts one of its own earlier statuses. */
  @Tag("contradiction")
  record Contradicted(Contradiction contradiction) implements StatusEffect {}

  /**
   * An offer to restore the line has been made, or a party's acceptance of it has been added or
   * removed.
   */
  @Tag("offer")
  record OfferChanged(Offer offer) implements StatusEffect {}

  /** An offer to restore the line has ended, for any reason. */
  @Tag("offer-decided")
  record OfferDecided(Offer offer) implements StatusEffect {}

  /**
   * Marks the entry at which a party's status changed. Another party's notice is refused as stale
   * if it lies in the affected scope and its signer had not yet read this entry.
   *
   * @param speaker the party that signed the statement, whose own notices are not affected
   * @param scope the scope of the affected notices; always the whole line under rules version 1
   */
  record Decided(String speaker, long index, Scope scope) implements StatusEffect {
    @Override
    public CborArray encoded() {
      CborArray.Builder all = CborArray.builder().add("decided").add(speaker).add(index);
      return scope.isWholeLine() ? all.build() : all.add(Scope.CODEC.write(scope)).build();
    }
  }
}
