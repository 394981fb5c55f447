package hotline.node.service.incident;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.query.NodeQueries;
import hotline.api.view.BundleFile;
import hotline.line.casefile.incident.Exhibit;
import hotline.line.casefile.incident.IncidentFile;
import hotline.line.terms.Terms;
import hotline.node.bundle.BundleExport;
import hotline.node.bundle.BundleExport.CosignedCheckpoints;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerEndpoints.Log;
import hotline.node.record.LocalRecord;
import hotline.node.record.keys.Keyring;
import hotline.node.service.common.ViewContext;
import hotline.record.merkle.Hash;
import hotline.record.note.Note;
import hotline.record.note.Parsed;
import hotline.record.proof.Policy;
import hotline.record.tiles.LogStore;
import hotline.text.Sentence;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Exports an incident as a bundle, from the confirmed part of the record. */
public final class BundleService implements NodeQueries.BundleExporter {
  private static final Sentence RECORD_UNCONFIRMED_MESSAGE =
      Sentence.of("reply.bundle-unconfirmed");

  private final ViewContext context;
  private final LocalRecord record;
  private final Function<PeerEndpoints.Log, Optional<Note>> confirmedCheckpointLookup;
  private final ReferenceResolver referenceResolver;
  private final BundleExport bundleExport;
  private final SealedFiles sealedFiles;

  public BundleService(
      ViewContext context,
      LocalRecord record,
      Function<PeerEndpoints.Log, Optional<Note>> confirmedCheckpointLookup,
      ReferenceResolver referenceResolver,
      SealedFiles sealedFiles) {
    this.context = context;
    this.record = record;
    this.confirmedCheckpointLookup = confirmedCheckpointLookup;
    this.referenceResolver = referenceResolver;
    this.bundleExport = new BundleExport(context.genesis(), record);
    this.sealedFiles = sealedFiles;
  }

  @Override
  public BundleFile exportIncident(String incidentIdOrReference, boolean includeWithheld)
      throws IOException {
    Optional<IncidentFile> file = findFile(incidentIdOrReference);
    Optional<Terms> terms = context.terms();
    if (file.isEmpty() || terms.isEmpty()) {
      throw new RefusedException(
          RefusalCodes.INCIDENT_UNKNOWN, Sentence.of("reply.incident-unknown"));
    }
    Optional<Note> recordCheckpoint = confirmedCheckpoint(Log.RECORD);
    Optional<Note> outcomesCheckpoint = confirmedCheckpoint(Log.OUTCOMES);
    if (recordCheckpoint.isEmpty() || outcomesCheckpoint.isEmpty()) {
      context.requireFullNodes();
      throw new RefusedException(RefusalCodes.NOT_CONFIRMED, RECORD_UNCONFIRMED_MESSAGE);
    }
    return bundleExport.buildArchive(
        file.get(),
        List.copyOf(storedFilesOf(file.get(), includeWithheld)),
        new CosignedCheckpoints(recordCheckpoint.get(), outcomesCheckpoint.get()));
  }

  private Optional<IncidentFile> findFile(String incidentIdOrReference) {
    return referenceResolver
        .resolveIncident(incidentIdOrReference)
        .flatMap(id -> context.read(state -> state.incidents().incidentFile(id)));
  }

  /**
   * Returns the stored files of an incident. Every digest is public, so another party could seal
   * the digest of one of this party's files. Such a seal must not cause the file to be included in
   * a bundle.
   */
  private Set<Path> storedFilesOf(IncidentFile file, boolean includeWithheld) throws IOException {
    Set<Hash> withheld = new HashSet<>();
    if (!includeWithheld) {
      WithheldEvidence.listFor(context, file, sealedFiles)
          .forEach(each -> withheld.add(Seals.sealOf(each).orElseThrow().digest()));
    }
    Map<Hash, String> firstSealers = new HashMap<>();
    for (Exhibit each : Seals.listAll(context)) {
      Seals.sealOf(each)
          .ifPresent(seal -> firstSealers.putIfAbsent(seal.digest(), each.said().party()));
    }
    Set<Path> files = new HashSet<>();
    for (Exhibit each : file.exhibits()) {
      Seals.sealOf(each)
          .filter(seal -> !withheld.contains(seal.digest()))
          .filter(seal ->
              each.said().party().equals(context.party())
                  || each.said().party().equals(firstSealers.get(seal.digest())))
          .ifPresent(seal -> sealedFiles.findEvenIfDamaged(seal.digest()).ifPresent(files::add));
    }
    return files;
  }

  /**
   * Returns the latest checkpoint of a log that has enough cosignatures for an independent verifier
   * of the bundle to accept it.
   */
  private Optional<Note> confirmedCheckpoint(Log log) {
    boolean isRecordLog = log == Log.RECORD;
    Keyring keys = context.keyring();
    Policy policy =
        keys.verificationPolicy(isRecordLog ? keys.recordLogKey() : keys.outcomesLogKey());
    LogStore store = isRecordLog ? record.entries() : record.outcomes();
    return store
        .published()
        .filter(note -> policy.approve(note) instanceof Parsed.Good<Policy.Approved>)
        .or(() -> confirmedCheckpointLookup.apply(log));
  }
}
