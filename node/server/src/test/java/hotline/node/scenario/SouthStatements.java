package hotline.node.scenario;

import hotline.line.body.Address;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.node.base.Micros;
import hotline.node.keys.LineFolder;
import hotline.node.keys.PartyKeys;
import hotline.record.statement.Chain;
import hotline.record.statement.Header;
import hotline.record.statement.Incarnation;
import hotline.record.statement.Lane;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.record.statement.Statements;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Signs urgent messages with South's key, so that a test can choose their bytes and order. */
public final class SouthStatements {
  private SouthStatements() {}

  public static Statement signUrgentMessage(
      TwoNodes line, long sequence, Kind kind, List<Address> addressees, @Nullable String text)
      throws IOException {
    MessageBody.Message body =
        new MessageBody.Message(
            kind,
            addressees,
            Optional.empty(),
            Optional.ofNullable(text),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            List.of());
    Header header =
        new Header(
            new LineFolder(line.dataFolder(TwoNodes.SOUTH)).readGenesis().orElseThrow().lineId(),
            new Chain(TwoNodes.SOUTH, "a", new Incarnation(6, 6), Lane.URGENT),
            sequence,
            null,
            null,
            null,
            Mode.LIVE,
            kind.code(),
            Micros.fromInstant(line.clock.instant()));
    PartyKeys keys =
        PartyKeys.openOrGenerate(line.dataFolder(TwoNodes.SOUTH).resolve("keys"), line.random);
    return Statements.sign(keys.node(), header, body.content());
  }
}
