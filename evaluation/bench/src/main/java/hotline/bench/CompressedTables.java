package hotline.bench;

import hotline.traffic.RecordedTraffic;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;

/** Reads the tables of recorded traffic that the benchmarks take, which are compressed by gzip. */
public final class CompressedTables {
  private CompressedTables() {}

  public static RecordedTraffic read(Path file) throws IOException {
    try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
      return RecordedTraffic.read(new String(in.readAllBytes(), StandardCharsets.US_ASCII));
    }
  }
}
