package hotline.bench;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.request.IncidentRequest;
import hotline.api.view.BundleFile;
import hotline.line.evidence.bundle.BundleCheck;
import hotline.node.bundle.Archive;
import hotline.record.signature.PublicKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;

/**
 * Measures the time to export, read and verify the evidence bundle of a one-hour incident. The host
 * has one follower, and verification trusts only the root keys. All entries fall within the
 * incident's time span, so the bundle includes each of them with its two proofs. The benchmark uses
 * only the loopback interface.
 */
public final class HourIncident {
  /**
   * The default number of entries, about four per second for an hour. A bundle holds at most 20,000
   * entries, so this leaves room for the entries that the nodes add by themselves.
   */
  private static final int DEFAULT_ENTRY_COUNT = 15_000;

  private static final int REPETITIONS = 3;

  private HourIncident() {}

  /**
   * Runs the benchmark. Usage: {@code HourIncident [ENTRIES]}, where ENTRIES is the number of
   * entries recorded during the incident.
   */
  public static void main(String[] args)
      throws IOException, InterruptedException, Archive.InvalidBundleException {
    int entries = args.length == 0 ? DEFAULT_ENTRY_COUNT : Integer.parseInt(args[0]);
    Path folder = Files.createTempDirectory("hotline-hour");
    try (LoopbackLine line = LoopbackLine.open(folder.resolve("line"), true)) {
      measureIncidentBundle(line, entries);
    } finally {
      Load.deleteRecursively(folder);
    }
  }

  private static void measureIncidentBundle(LoopbackLine line, int entries)
      throws IOException, InterruptedException, Archive.InvalidBundleException {
    LineApi api = line.north().api();
    Instant start = Instant.now();
    LineFiller.of(line).submitEntries(entries);
    Reply opened =
        api.submit(
            new IncidentRequest.Open(
                "An hour",
                start.truncatedTo(ChronoUnit.SECONDS).toString(),
                Instant.now().truncatedTo(ChronoUnit.SECONDS).toString(),
                null,
                null,
                null,
                "All of it.",
                List.of()));
    Long index = opened.index();
    if (!opened.done() || opened.id() == null || index == null) {
      throw new IllegalStateException(opened.sentence().toString());
    }
    LoopbackLine.await(() -> api.line().record().confirmedSize() > index);
    System.out.printf("%,d entries in the record, all confirmed%n", api.line().record().size());
    // The bundle can be exported only when the record and the outcome log are both cosigned up to
    // the incident's entry.
    String incident = Objects.requireNonNull(opened.id());
    LoopbackLine.await(() -> canExport(api, incident));
    Map<String, PublicKey> roots = line.rootPublicKeys();
    for (int i = 0; i < REPETITIONS; i++) {
      measureExportAndVerification(api, incident, roots);
    }
  }

  private static boolean canExport(LineApi api, String incident) {
    try {
      BundleFile _ = api.bundles().exportIncident(incident);
      return true;
    } catch (RefusedException refused) {
      if (!refused.code().equals(RefusalCodes.NOT_CONFIRMED)) {
        throw refused;
      }
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void measureExportAndVerification(
      LineApi api, String incident, Map<String, PublicKey> roots)
      throws IOException, Archive.InvalidBundleException {
    long startNs = System.nanoTime();
    BundleFile archive = api.bundles().exportIncident(incident);
    long exportedNs = System.nanoTime();
    SortedMap<String, byte[]> files = Archive.unpack(archive.content().toByteArray());
    long readNs = System.nanoTime();
    BundleCheck.Result result = new BundleCheck(files, roots).run();
    long checkedNs = System.nanoTime();
    System.out.printf(
        "bundle of %,d files, %,d KiB: exported %.2f s, read %.2f s, checked %.2f s; %s%n",
        files.size(),
        archive.content().toByteArray().length >> 10,
        (exportedNs - startNs) / 1e9,
        (readNs - exportedNs) / 1e9,
        (checkedNs - readNs) / 1e9,
        result.fault() == null ? "valid" : result.fault());
  }
}
