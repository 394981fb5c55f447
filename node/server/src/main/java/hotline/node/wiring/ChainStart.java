package hotline.node.wiring;

import hotline.line.body.ChainBody;
import hotline.line.party.Genesis;
import hotline.node.record.LocalRecord;
import java.util.Optional;

/** Builds the body of the BEGIN statement, with which a node starts a new chain of statements. */
final class ChainStart {
  private ChainStart() {}

  /**
   * Returns the body of a BEGIN statement, which lists the latest recorded statement of each
   * routine chain.
   *
   * @param genesis the genesis if the statement is the line's first entry, and otherwise empty
   */
  static ChainBody.Begin createBeginBody(LocalRecord record, Optional<Genesis> genesis) {
    return new ChainBody.Begin(
        record.read(state ->
            state.heads().routine().entrySet().stream()
                .map(each ->
                    new ChainBody.Head(
                        each.getKey(), each.getValue().sequence(), each.getValue().id()))
                .limit(ChainBody.Begin.HEADS_MAX)
                .toList()),
        genesis);
  }
}
