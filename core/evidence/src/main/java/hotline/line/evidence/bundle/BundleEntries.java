package hotline.line.evidence.bundle;

import hotline.line.Outcome;
import hotline.line.body.IncidentBody;
import hotline.line.evidence.bundle.BundleCheck.InvalidBundleException;
import hotline.record.cbor.Decoded;
import hotline.record.statement.Statement;
import hotline.record.statement.Statements;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Joins the statements of a bundle with their outcomes. */
final class BundleEntries {
  private BundleEntries() {}

  /**
   * Pairs each entry of a bundle with its outcome, and returns them in record order. Fails unless
   * they include the accepted statement that opened the incident.
   */
  static List<BundleEntry> joinWithOutcomes(
      BundleIndex index, BundleProofs entries, BundleProofs outcomes)
      throws InvalidBundleException {
    List<BundleEntry> joined = new ArrayList<>();
    boolean hasIncident = false;
    for (long entryIndex : entries.entryIndices()) {
      BundleEntry entry =
          parse(entryIndex, entries.leafBytesAt(entryIndex), outcomes.leafBytesAt(entryIndex));
      joined.add(entry);
      hasIncident |=
          entry.id().equals(index.incident())
              && entry.isAccepted()
              && entry.body().orElse(null) instanceof IncidentBody.Open;
    }
    if (!hasIncident) {
      throw new InvalidBundleException(
          BundleFiles.INDEX_FILE_NAME,
          "the incident that the index names is not among the entries of the bundle");
    }
    return joined;
  }

  /** Parses the leaves that the record and the outcome log have at one index. */
  static BundleEntry parse(long index, byte[] entryLeaf, byte[] outcomeLeaf)
      throws InvalidBundleException {
    if (!(Statements.parse(entryLeaf) instanceof Statement statement)) {
      throw new InvalidBundleException(
          BundleFiles.entryFileName(index), "the file does not contain a valid statement");
    }
    String code =
        outcomeCode(outcomeLeaf, index, statement)
            .orElseThrow(() ->
                new InvalidBundleException(
                    BundleFiles.outcomeFileName(index),
                    "the file is not the outcome of entry " + index));
    return new BundleEntry(index, statement, code);
  }

  private static Optional<String> outcomeCode(byte[] leaf, long index, Statement statement) {
    return Outcome.decodeLeaf(leaf) instanceof Decoded.Value<Outcome.Leaf>(Outcome.Leaf outcome)
            && outcome.index() == index
            && outcome.id().equals(statement.id().hash())
        ? Optional.of(outcome.code())
        : Optional.empty();
  }
}
