package hotline.node.peer;

import hotline.api.RefusalCodes;
import hotline.record.tiles.TilePath;
import hotline.record.tiles.TileSource;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Dispatches each call of another node to its handler, and serves the files of both logs. */
public final class PeerHandlers implements PeerEndpoints {
  private static final Logger LOG = LoggerFactory.getLogger(PeerHandlers.class);
  private static final int FILE_BYTES_MAX = 32 << 20;

  private final Map<Call, Function<byte[], PeerReply>> handlersByCall;
  private final Map<Log, TileSource> sourcesByLog;
  private final BiConsumer<String, Instant> peerTimeListener;
  private final BiConsumer<String, Call> overLimitListener;
  private final @Nullable BiFunction<String, Log, TileSource> sourcesForRemoved;

  /** Creates a dispatcher with a handler for each supported call and a source for each log. */
  public PeerHandlers(
      Map<Call, Function<byte[], PeerReply>> handlersByCall, Map<Log, TileSource> sourcesByLog) {
    this(handlersByCall, sourcesByLog, (_, _) -> {}, (_, _) -> {});
  }

  /**
   * Creates a dispatcher that also reports each calling party's clock time to {@code
   * peerTimeListener}, and each call that exceeds a limit to {@code overLimitListener}.
   */
  public PeerHandlers(
      Map<Call, Function<byte[], PeerReply>> handlersByCall,
      Map<Log, TileSource> sourcesByLog,
      BiConsumer<String, Instant> peerTimeListener,
      BiConsumer<String, Call> overLimitListener) {
    this(handlersByCall, sourcesByLog, peerTimeListener, overLimitListener, null);
  }

  private PeerHandlers(
      Map<Call, Function<byte[], PeerReply>> handlersByCall,
      Map<Log, TileSource> sourcesByLog,
      BiConsumer<String, Instant> peerTimeListener,
      BiConsumer<String, Call> overLimitListener,
      @Nullable BiFunction<String, Log, TileSource> sourcesForRemoved) {
    this.sourcesForRemoved = sourcesForRemoved;
    this.overLimitListener = overLimitListener;
    this.handlersByCall = Map.copyOf(handlersByCall);
    this.sourcesByLog = Map.copyOf(sourcesByLog);
    this.peerTimeListener = peerTimeListener;
  }

  /** Returns a copy that serves each former party or observer from the given source of a log. */
  public PeerHandlers servingRemoved(BiFunction<String, Log, TileSource> sources) {
    return new PeerHandlers(
        handlersByCall, sourcesByLog, peerTimeListener, overLimitListener, sources);
  }

  /** Returns sources that read the record and the outcome log from a node's data folder. */
  public static Map<Log, TileSource> publishedLogSources(Path dataDirectory) {
    return Map.of(
        Log.RECORD, TileSource.directory(dataDirectory.resolve("record")),
        Log.OUTCOMES, TileSource.directory(dataDirectory.resolve("outcomes")));
  }

  @Override
  public void onPeerTime(String party, Instant peerTime) {
    peerTimeListener.accept(party, peerTime);
  }

  @Override
  public void onCallOverLimit(String party, Call call) {
    overLimitListener.accept(party, call);
  }

  @Override
  public PeerReply post(Call call, byte[] body) {
    Function<byte[], PeerReply> handler = handlersByCall.get(call);
    if (handler == null) {
      return PeerProblems.problem(
          404, RefusalCodes.NOT_HERE, "This node does not handle that call.");
    }
    if (body.length > call.bodyBytesMax()) {
      return PeerProblems.problem(413, RefusalCodes.TOO_LARGE, "The body is too large.");
    }
    return handler.apply(body);
  }

  @Override
  public PeerReply serveFile(Log log, String path) {
    return serveFrom(sourcesByLog.get(log), path);
  }

  @Override
  public PeerReply serveFileToRemoved(String name, Log log, String path) {
    return sourcesForRemoved == null
        ? PeerEndpoints.super.serveFileToRemoved(name, log, path)
        : serveFrom(sourcesForRemoved.apply(name, log), path);
  }

  private static PeerReply serveFrom(@Nullable TileSource source, String path) {
    boolean checkpoint = path.equals(TileSource.CHECKPOINT);
    if (source == null
        || !(checkpoint
            || TilePath.parse(path).isPresent()
            || STATE_DIGEST_PATH_PATTERN.matcher(path).matches())) {
      return PeerReply.empty(404);
    }
    try {
      Optional<byte[]> bytes = source.read(path, FILE_BYTES_MAX);
      return bytes
          .map(found ->
              new PeerReply(
                  200,
                  checkpoint ? "text/plain; charset=utf-8" : "application/octet-stream",
                  found))
          .orElse(PeerReply.empty(404));
    } catch (IOException e) {
      LOG.atError().addKeyValue("path", path).setCause(e).log("a tile cannot be read");
      return PeerProblems.problem(503, RefusalCodes.DISK, "The other node cannot read its disk.");
    }
  }
}
