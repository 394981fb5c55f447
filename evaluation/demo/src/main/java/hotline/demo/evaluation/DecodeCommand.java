package hotline.demo.evaluation;

import static hotline.cli.print.QuantityText.formatCount;

import hotline.cli.client.FileException;
import hotline.cli.print.Output;
import hotline.cli.print.Table;
import hotline.node.watch.feed.RecordingFile;
import hotline.text.Sentence;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.json.JsonMapper;

/** The {@code hotline decode} command, which converts a recorded feed to a CSV table. */
@Command(
    name = "decode",
    description = {
      "Decodes a recorded feed: ASTERIX (raw or pcap), Beast or BaseStation.",
      "Records that cannot be decoded are counted by reason, and do not make the command fail.",
      "A compressed file that is cut off is decoded as far as possible, and the exit code is 3."
    },
    footer = "hotline decode feed.pcap --format cat062 --out tracks.csv")
public final class DecodeCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Parameters(paramLabel = "FILE", description = "The recorded feed. It may be compressed (.gz).")
  private Path file = Path.of("");

  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      required = true,
      description = "One of: ${COMPLETION-CANDIDATES}.")
  private Format format = Format.SBS;

  @Option(names = "--out", paramLabel = "OUT.csv", description = "Where to write the table.")
  private @Nullable Path outputFile;

  @Option(names = "--json", description = "Print JSON, for use by programs.")
  private boolean json;

  /** The wire formats of surveillance feeds that can be decoded. */
  enum Format {
    /** ASTERIX category 062, which carries system tracks. */
    CAT062,
    /** ASTERIX category 021, which carries ADS-B reports. */
    CAT021,
    /** Mode S frames in the Beast binary format. */
    BEAST,
    /** Text lines in the BaseStation (SBS) format. */
    SBS;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The number of rows written, and the number of rejected records by reason. */
  private record DecodeCounts(long rows, Map<String, Long> rejects) {}

  @Override
  public Integer call() {
    DecodedTable decoded = TrafficFiles.read(file, this::decode);
    print(decoded);
    if (decoded.isCutOff()) {
      throw new FileException(file + " is cut off, so only a part was decoded. Copy it again.");
    }
    return 0;
  }

  private void print(DecodedTable decoded) {
    if (json) {
      DecodeCounts counts = new DecodeCounts(decoded.rowCount(), decoded.rejectCountsByReason());
      spec.commandLine().getOut().println(JsonMapper.shared().writeValueAsString(counts));
      return;
    }
    Table table =
        new Table("DECODED", "ROWS").addRow(format.toString(), formatCount(decoded.rowCount()));
    decoded
        .rejectCountsByReason()
        .forEach((reason, count) ->
            table.addRow(
                "not used: " + Sentence.displayNameOf("feed.reason", reason), formatCount(count)));
    new Output(spec.commandLine().getOut(), false).printTable(table, "");
  }

  private DecodedTable decode(RecordingFile recording) throws IOException {
    if (outputFile != null && Files.exists(outputFile) && Files.isSameFile(file, outputFile)) {
      throw new FileException(
          outputFile + " is the file that is read. Give --out a different name.");
    }
    boolean capture = recording.isPacketCapture();
    DecodedTable decoded = new DecodedTable(recording);
    TrafficFiles.write(
        outputFile,
        table -> {
          switch (format) {
            case CAT062 -> decoded.decodeAsterix(capture, 62, table);
            case CAT021 -> decoded.decodeAsterix(capture, 21, table);
            case BEAST -> decoded.decodeBeast(table);
            case SBS -> decoded.decodeSbs(table);
          }
        });
    decoded.finish();
    return decoded;
  }
}
