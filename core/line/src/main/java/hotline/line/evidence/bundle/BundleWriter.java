package hotline.line.evidence.bundle;

import hotline.line.evidence.bundle.BundleCheck.InvalidBundleException;
import hotline.line.party.Genesis;
import hotline.record.cbor.Decoded;
import hotline.record.statement.StatementId;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Completes a bundle by adding the generated reports (the {@code derived/} folder) and the index
 * file.
 */
public final class BundleWriter {
  private BundleWriter() {}

  /**
   * Returns the given files together with the derived files and the index.
   *
   * @param version null selects version 1, which every release can check, unless its derived files
   *     would contain hidden characters
   * @param gapFreeFromIndex the first index of the range, ending before {@code gapFreeToIndex}, in
   *     which no entry is omitted
   * @param files the genesis, the proofs and the evidence
   * @throws IllegalArgumentException if the files do not form a bundle
   */
  public static SortedMap<String, byte[]> addDerivedFilesAndIndex(
      @Nullable BundleVersion version,
      StatementId incident,
      long gapFreeFromIndex,
      long gapFreeToIndex,
      SortedMap<String, byte[]> files) {
    Genesis genesis = decodeGenesis(files);
    BundleVersion selectedVersion = version == null ? BundleVersion.ONE : version;
    BundleIndex draft =
        BundleIndex.of(
            selectedVersion, genesis.lineId(), incident, gapFreeFromIndex, gapFreeToIndex, files);
    SortedMap<String, byte[]> derived;
    try {
      derived = DerivedFiles.generate(BundleCheck.readUnverified(draft, genesis, files));
    } catch (InvalidBundleException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
    if (version == null && DerivedFiles.hasHiddenCharacters(derived)) {
      return addDerivedFilesAndIndex(
          BundleVersion.TWO, incident, gapFreeFromIndex, gapFreeToIndex, files);
    }
    SortedMap<String, byte[]> bundleFiles = new TreeMap<>(files);
    bundleFiles.putAll(derived);
    bundleFiles.put(
        BundleFiles.INDEX_FILE_NAME,
        BundleIndex.of(
                selectedVersion,
                genesis.lineId(),
                incident,
                gapFreeFromIndex,
                gapFreeToIndex,
                bundleFiles)
            .encode());
    return bundleFiles;
  }

  private static Genesis decodeGenesis(SortedMap<String, byte[]> files) {
    return switch (Genesis.decode(files.getOrDefault(BundleFiles.GENESIS_FILE_NAME, new byte[0]))) {
      case Decoded.Value<Genesis>(Genesis genesis) -> genesis;
      case Decoded.Fault<Genesis>(String sentence) ->
          throw new IllegalArgumentException(
              "the bundle's genesis is missing or invalid: " + sentence);
    };
  }
}
