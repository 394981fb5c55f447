package hotline.line.body;

import static hotline.line.base.Codecs.STATEMENT_ID;
import static hotline.record.cbor.Codec.NAME;
import static hotline.record.cbor.Codec.bytes;
import static hotline.record.cbor.Codec.integer;
import static hotline.record.cbor.Key.key;

import hotline.line.party.Genesis;
import hotline.record.cbor.Codec;
import hotline.record.cbor.RecordCodec;
import hotline.record.statement.Chain;
import hotline.record.statement.Header;
import hotline.record.statement.Incarnation;
import hotline.record.statement.Lane;
import hotline.record.statement.StatementId;
import java.util.List;
import java.util.Optional;

/**
 * Statements that manage a node's chain of statements: they begin a chain, or withdraw one of its
 * statements.
 */
public sealed interface ChainBody extends Body {
  /**
   * Begins a new chain of statements.
   *
   * @param heads the latest statement of each chain that the signer knew of, at most {@value
   *     #HEADS_MAX}
   * @param genesis the line's founding document; present only in the first entry of a line
   */
  record Begin(List<Head> heads, Optional<Genesis> genesis) implements ChainBody {
    /** The maximum number of chains whose latest statement can be listed in one BEGIN statement. */
    public static final int HEADS_MAX = 64;

    public static final RecordCodec<Begin> CODEC =
        RecordCodec.of(
            key(1, "heads", Head.CODEC.list(0, HEADS_MAX), Begin::heads),
            key(2, "genesis", Genesis.CODEC.documentedAs("").nullable(), Begin::genesis),
            Begin::new);

    public Begin {
      heads = List.copyOf(heads);
    }
  }

  /**
   * Withdraws a statement that has been signed but not yet recorded. The withdrawal has the same
   * sequence number as the withdrawn statement, and replaces it in the chain.
   */
  record Withdraw(StatementId statement) implements ChainBody {
    public static final RecordCodec<Withdraw> CODEC =
        RecordCodec.of(key(1, "id", STATEMENT_ID, Withdraw::statement), Withdraw::new);
  }

  /** The latest known statement of a chain. */
  record Head(Chain chain, long sequence, StatementId id) {
    private static final Codec<Incarnation> INCARNATION_CODEC =
        bytes(Incarnation.BYTES).as(Incarnation::of, Incarnation::bytes);

    private static final Codec<Lane> LANE_CODEC =
        integer(0, 1).as(code -> Lane.ofCode(code).orElseThrow(), lane -> (long) lane.code());

    private static final Codec<Head> CODEC =
        RecordCodec.of(
                key(0, "party", NAME, (Head head) -> head.chain().party()),
                key(1, "node", NAME, head -> head.chain().node()),
                key(2, "incarnation", INCARNATION_CODEC, head -> head.chain().incarnation()),
                key(3, "lane", LANE_CODEC, head -> head.chain().lane()),
                key(4, "sequence", integer(0, Header.SEQUENCE_MAX), Head::sequence),
                key(5, "id", STATEMENT_ID, Head::id),
                (party, node, incarnation, lane, sequence, id) ->
                    new Head(new Chain(party, node, incarnation, lane), sequence, id))
            .inArray();
  }
}
