package hotline.cli.command;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.request.KeyRequest;
import hotline.api.view.Views;
import hotline.cli.client.CommandEnvironment;
import hotline.cli.client.FileException;
import hotline.cli.client.LineClient;
import hotline.line.body.KeyBody;
import hotline.line.party.Genesis;
import hotline.node.keys.KeyFiles;
import hotline.node.keys.RootStatement;
import hotline.record.cbor.Decoded;
import hotline.record.signature.SigningKey;
import hotline.record.statement.LineId;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The options for signing with the root key. The signed statement is either submitted to a node or,
 * on a machine without a node, written to a file.
 */
public final class RootOptions {
  private static final int LINE_ID_DIGITS = 64;

  @Option(
      names = "--root",
      required = true,
      paramLabel = "FILE",
      description = "The root key file, on its removable medium.")
  private Path rootKeyFile = Path.of("");

  @Option(
      names = "--genesis",
      paramLabel = "FILE",
      description =
          "The line's genesis file. With it, the statement is signed offline and no node is"
              + " contacted.")
  private @Nullable Path genesisFile;

  @Option(names = "--out", paramLabel = "FILE", description = "The file for the signed statement.")
  private @Nullable Path outputFile;

  @Option(
      names = "--mode",
      paramLabel = "MODE",
      description =
          "The line's mode, when signing offline: live, exercise or test (default: live).")
  private Mode mode = Mode.LIVE;

  /** Returns whether the statement is to be signed without contacting a node. */
  public boolean isOffline() {
    return genesisFile != null;
  }

  /** Signs a statement offline and writes it to a file. */
  public int signOffline(NodeOptions node, KeyBody body) {
    if (genesisFile == null || outputFile == null) {
      throw node.usageError("Without a node, give --genesis FILE and --out FILE.");
    }
    if (!(Genesis.decode(node.readFile(genesisFile))
        instanceof Decoded.Value<Genesis>(Genesis line))) {
      throw new RefusedException(RefusalCodes.NOT_A_GENESIS, genesisFile + " is not a genesis.");
    }
    SigningKey key = readRootKey();
    String party =
        line.founders().stream()
            .filter(each -> each.rootKey().equals(key.publicKey()))
            .map(Genesis.Founder::party)
            .findFirst()
            .orElseThrow(() ->
                new RefusedException(
                    RefusalCodes.NOT_A_ROOT,
                    rootKeyFile + " is not a root key of the line “" + line.name() + "”."));
    Statement statement = signStatement(key, line.lineId(), party, mode, body);
    return node.writeNewFile(outputFile, statement.bytes());
  }

  /** Signs a statement and submits it to the node. With {@code --out}, also writes it to a file. */
  public int signAndSubmit(NodeOptions node, Function<LineClient, KeyBody> body) {
    return node.submit(line -> {
      Views.Line lineView = line.line();
      Statement statement =
          signStatement(
              readRootKey(),
              parseLineId(lineView.lineId()),
              lineView.party(),
              Mode.valueOf(lineView.mode().name()),
              body.apply(line));
      if (outputFile != null) {
        node.writeFile(outputFile, statement.bytes());
      }
      return new KeyRequest.Tell(statement.bytes());
    });
  }

  private static LineId parseLineId(String hex) {
    if (hex.length() != LINE_ID_DIGITS) {
      throw new RefusedException(
          RefusalCodes.NOT_A_NODE, "The node did not return a valid line id.");
    }
    return LineId.of(HexFormat.of().parseHex(hex));
  }

  private SigningKey readRootKey() {
    try {
      return KeyFiles.readRootKey(rootKeyFile);
    } catch (IOException e) {
      throw new FileException(e);
    }
  }

  private static Statement signStatement(
      SigningKey key, LineId line, String party, Mode mode, KeyBody body) {
    return RootStatement.sign(
        key,
        line,
        party,
        mode,
        body,
        new SecureRandom(),
        CommandEnvironment.current().clock().instant());
  }
}
