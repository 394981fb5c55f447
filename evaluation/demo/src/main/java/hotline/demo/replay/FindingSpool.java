package hotline.demo.replay;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.Iterator;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.json.JsonMapper;

/**
 * Collects findings in a temporary file, so that a long recording needs no more memory than a short
 * one.
 */
final class FindingSpool implements Closeable {
  private final SeekableByteChannel channel =
      Files.newByteChannel(
          Files.createTempFile("hotline-replay", ".jsonl"),
          StandardOpenOption.READ,
          StandardOpenOption.WRITE,
          StandardOpenOption.DELETE_ON_CLOSE);
  private final Writer writer = Channels.newWriter(channel, StandardCharsets.UTF_8);
  private final Map<String, Long> countsByCause = new TreeMap<>();

  FindingSpool() throws IOException {}

  void add(ReplayFinding finding) {
    countsByCause.merge(finding.cause(), 1L, Long::sum);
    try {
      writer.append(JsonMapper.shared().writeValueAsString(finding)).append('\n');
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  Map<String, Long> countsByCause() {
    return countsByCause;
  }

  /** Reads the findings back. Nothing may be added afterwards. */
  Iterator<ReplayFinding> read() throws IOException {
    writer.flush();
    return new BufferedReader(Channels.newReader(channel.position(0), StandardCharsets.UTF_8))
        .lines()
        .map(each -> JsonMapper.shared().readValue(each, ReplayFinding.class))
        .iterator();
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
