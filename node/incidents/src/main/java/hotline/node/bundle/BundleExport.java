package hotline.node.bundle;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.view.BundleFile;
import hotline.api.view.Content;
import hotline.line.body.Body;
import hotline.line.body.EventTime;
import hotline.line.body.IncidentBody;
import hotline.line.body.IncidentBody.What;
import hotline.line.casefile.DueAction;
import hotline.line.casefile.Motion;
import hotline.line.casefile.breach.Breach;
import hotline.line.casefile.incident.Exhibit;
import hotline.line.casefile.incident.IncidentFile;
import hotline.line.evidence.bundle.BundleFiles;
import hotline.line.evidence.bundle.BundlePart;
import hotline.line.evidence.bundle.BundleWriter;
import hotline.line.party.Genesis;
import hotline.node.base.Micros;
import hotline.node.base.RequestMemory;
import hotline.node.record.LocalRecord;
import hotline.record.note.Checkpoint;
import hotline.record.note.Note;
import hotline.record.proof.TlogProof;
import hotline.record.statement.StatementId;
import hotline.record.tiles.LogStore;
import hotline.text.Sentence;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Exports an incident as a bundle. The bundle holds a contiguous range of record entries around the
 * time of the incident, all statements about the incident, and all statements that introduce
 * signing keys.
 *
 * <p>An export has two passes. The first measures every file and decides every refusal. The second
 * reads the files again while the archive is written, and holds no lock while it waits for the
 * reader.
 */
public final class BundleExport {
  /** How far before and after an incident's event the bundle's range of record entries extends. */
  private static final Duration MARGIN_AROUND_INCIDENT_TIME = Duration.ofMinutes(15);

  /**
   * The maximum number of record entries in a bundle. An export that needs more is refused, and the
   * time range of the incident's event must then be narrowed.
   */
  private static final int BUNDLE_ENTRIES_MAX = 20_000;

  /** The memory that an export needs apart from its entries, mostly for the points of one track. */
  private static final long WORKING_HEAP_BYTES = 16 << 20;

  private final Genesis genesis;
  private final LocalRecord record;

  public BundleExport(Genesis genesis, LocalRecord record) {
    this.genesis = genesis;
    this.record = record;
  }

  /** The cosigned checkpoints of the record and of the outcome log. */
  public record CosignedCheckpoints(Note record, Note outcomes) {}

  /**
   * Returns the bundle archive of an incident.
   *
   * @param storedFiles the evidence files to include, each named by its SHA-256 hash
   * @throws RefusedException if a required entry is not confirmed yet, the bundle would be too
   *     large, or the node is busy with other exports
   * @throws IOException if the record or a sealed file cannot be read
   */
  public BundleFile buildArchive(
      IncidentFile incidentFile, List<Path> storedFiles, CosignedCheckpoints checkpoints)
      throws IOException {
    SortedSet<Long> indices = new TreeSet<>(record.keyEntryIndexes());
    indices.addAll(findAttachmentEntryIndexes(incidentFile.incident().id()));
    for (StatementId id : collectStatementIds(incidentFile)) {
      OptionalLong index = record.indexOf(id);
      if (index.isPresent()) {
        indices.add(index.getAsLong());
      }
    }
    EventTime event = incidentFile.incident().content().time();
    long firstIndex =
        record.sizeAt(Micros.toInstant(event.fromUs()).minus(MARGIN_AROUND_INCIDENT_TIME));
    long sizeAtEventEnd = record.sizeAt(Micros.toInstant(event.toUs()));
    long sizeAfterMargin =
        record.sizeAt(Micros.toInstant(event.toUs()).plus(MARGIN_AROUND_INCIDENT_TIME));
    // The record keeps growing, so the newest entries after the event may not be confirmed yet.
    long confirmedSize =
        Math.min(checkpointSize(checkpoints.record()), checkpointSize(checkpoints.outcomes()));
    long endIndex =
        Math.max(Math.max(firstIndex, sizeAtEventEnd), Math.min(sizeAfterMargin, confirmedSize));
    if (endIndex - firstIndex + indices.size() > BUNDLE_ENTRIES_MAX) {
      throw new RefusedException(
          RefusalCodes.TOO_MUCH, Sentence.of("reply.bundle-too-large", BUNDLE_ENTRIES_MAX));
    }
    for (long index = firstIndex; index < endIndex; index++) {
      indices.add(index);
    }
    long requiredSize = indices.last() + 1;
    if (confirmedSize < requiredSize) {
      throw new RefusedException(
          RefusalCodes.NOT_CONFIRMED,
          Sentence.of("reply.bundle-entry-unconfirmed", indices.last()));
    }
    Set<Path> evidenceFiles = selectEvidenceFiles(storedFiles);
    RequestMemory.reserveInTurn(WORKING_HEAP_BYTES);
    BundleWriter writer =
        new BundleWriter(genesis, incidentFile.incident().id(), firstIndex, endIndex);
    for (long index : indices) {
      writer.addEntry(
          index,
          record.entries().entry(index),
          record.outcomes().entry(index),
          measureInclusionProof(record.entries(), checkpoints.record(), index),
          measureInclusionProof(record.outcomes(), checkpoints.outcomes(), index));
      RequestMemory.reserveInTurn(WORKING_HEAP_BYTES + writer.estimateHeapBytes());
    }
    for (Path each : evidenceFiles) {
      writer.addEvidence(PartStreams.measureSealedFile(each));
    }
    String name = "incident-" + incidentFile.incident().id().toString().substring(0, 12) + ".zip";
    return toArchive(name, writer);
  }

  /** Completes the bundle, and refuses one that no verifier would accept because of its size. */
  private static BundleFile toArchive(String name, BundleWriter writer) throws IOException {
    SortedMap<String, BundlePart> files;
    try {
      files = writer.finish();
    } catch (BundlePart.TooLargeException _) {
      throw tooManyBytesException();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    Content archive = Archive.of(files, WORKING_HEAP_BYTES + writer.estimateHeapBytes());
    if (archive.length() > Archive.ARCHIVE_BYTES_MAX || files.size() > BundleFiles.FILES_MAX) {
      throw tooManyBytesException();
    }
    return new BundleFile(name, archive);
  }

  private static RefusedException tooManyBytesException() {
    return new RefusedException(
        RefusalCodes.TOO_MUCH,
        Sentence.of(
            "reply.bundle-too-many-bytes",
            BundleFiles.TOTAL_BYTES_MAX >> 20,
            BundleFiles.FILE_BYTES_MAX >> 20));
  }

  /**
   * Returns the indexes of the record entries that attach earlier statements to the given incident.
   */
  private List<Long> findAttachmentEntryIndexes(StatementId incident) {
    return record.caseEntryIndexes().stream()
        .filter(index ->
            record
                .statement(index)
                .flatMap(each -> Body.of(each, IncidentBody.Attach.class))
                .filter(attach -> attach.incident().equals(incident))
                .isPresent())
        .toList();
  }

  private static BundlePart measureInclusionProof(LogStore log, Note checkpointNote, long index)
      throws IOException {
    long size = checkpointSize(checkpointNote);
    return PartStreams.measure(sink ->
        sink.accept(
            TlogProof.of(index, log.inclusion(index, size), checkpointNote)
                .withExtra(log.entry(index))
                .bytes()));
  }

  private static long checkpointSize(Note checkpointNote) {
    return Checkpoint.of(checkpointNote).size();
  }

  /**
   * Returns the IDs of all statements about the incident, and of the statements to which they
   * refer.
   */
  private static List<StatementId> collectStatementIds(IncidentFile incidentFile) {
    List<StatementId> ids = new ArrayList<>();
    ids.add(incidentFile.incident().id());
    ids.addAll(incidentFile.incident().content().refers());
    Stream.concat(
            incidentFile.accounts().values().stream().flatMap(List::stream),
            incidentFile.exhibits().stream())
        .forEach(each -> addExhibitIds(each, ids));
    for (Breach breach : incidentFile.breaches()) {
      ids.add(breach.said().id());
      breach.answers().forEach(each -> ids.add(each.said().id()));
      breach.followUps().forEach(each -> ids.add(each.said().id()));
    }
    Stream.of(incidentFile.agreedFacts(), incidentFile.otherFacts(), incidentFile.findings())
        .flatMap(List::stream)
        .forEach(each -> addMotionIds(each, ids));
    incidentFile.closings().said().forEach(each -> ids.add(each.said().id()));
    for (DueAction due : incidentFile.dues()) {
      ids.add(due.said().id());
      DueAction.Done done = due.done();
      if (done != null) {
        ids.add(done.said().id());
      }
    }
    return ids;
  }

  private static void addExhibitIds(Exhibit exhibit, List<StatementId> ids) {
    ids.add(exhibit.id());
    exhibit.assessments().forEach(each -> ids.add(each.said().id()));
    if (exhibit.retraction() != null) {
      ids.add(exhibit.retraction().said().id());
    }
    if (exhibit.content() instanceof IncidentBody.Disclosure(StatementId _, What what)) {
      ids.add(
          switch (what) {
            case What.Volume(StatementId notice, var _) -> notice;
            case What.Sealed(StatementId evidence) -> evidence;
          });
    }
  }

  private static void addMotionIds(Motion motion, List<StatementId> ids) {
    ids.add(motion.id());
    motion.signatures().forEach(each -> ids.add(each.said().id()));
    if (motion.end() != null) {
      ids.add(motion.end().said().id());
    }
  }

  /**
   * Returns the evidence files that a bundle can hold. If they alone are too large for a bundle,
   * the export is refused before any of them is read.
   */
  private static Set<Path> selectEvidenceFiles(List<Path> storedFiles) throws IOException {
    Set<Path> files = new TreeSet<>(Comparator.comparing(Path::getFileName));
    long totalBytes = 0;
    for (Path file : storedFiles) {
      if (Files.size(file) <= BundleFiles.FILE_BYTES_MAX && files.add(file)) {
        totalBytes += Files.size(file);
      }
    }
    if (totalBytes > Archive.ARCHIVE_BYTES_MAX) {
      throw tooManyBytesException();
    }
    return files;
  }
}
