package hotline.line.agreement;

import hotline.line.party.Genesis;
import hotline.line.rule.Effect;
import hotline.record.cbor.CborArray;
import hotline.record.cbor.CborValue;
import hotline.record.statement.Chain;
import hotline.record.statement.Claim;
import hotline.record.statement.Header;
import hotline.record.statement.Mode;
import java.util.Optional;

/** An effect that changes the statement chains of a line. */
public sealed interface ChainEffect extends Effect {
  /**
   * The effect of adding a recorded statement to its node's chain. A statement has this effect even
   * if the rules refuse it.
   */
  record Advanced(Claim claim, long index) implements ChainEffect {
    @Override
    public CborArray encoded() {
      Header header = claim.header();
      Chain chain = header.chain();
      return CborArray.builder()
          .add("chain")
          .add(index)
          .add(claim.id().bytes())
          .add(chain.party())
          .add(chain.node())
          .add(chain.incarnation().bytes())
          .add(chain.lane().code())
          .add(header.sequence())
          .addOrNull(Optional.ofNullable(header.previous()), id -> CborValue.of(id.bytes()))
          .addOrNull(Optional.ofNullable(claim.withdraws()), id -> CborValue.of(id.bytes()))
          .add(header.timeUs())
          .build();
    }
  }

  /** The effect of a line's first entry, which founds the line. */
  @Tag("founded")
  record Founded(Genesis genesis, Mode mode) implements ChainEffect {}
}
