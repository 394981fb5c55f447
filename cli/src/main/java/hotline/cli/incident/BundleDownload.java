package hotline.cli.incident;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.query.LineApi;
import hotline.api.view.BundleFile;
import hotline.api.view.casefile.EvidenceViews.WithheldFiles;
import hotline.cli.command.NodeOptions;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Requests a bundle, and warns if it includes files that this party has not handed over, or if
 * older releases cannot verify it.
 */
final class BundleDownload {
  private BundleDownload() {}

  static BundleFile begin(
      NodeOptions node,
      LineApi line,
      String incident,
      @Nullable Integer version,
      boolean handedOverOnly)
      throws IOException {
    Optional<WithheldFiles> withheld = line.casework().withheldFiles(incident);
    // An older node knows neither this query nor the option, and would export every file.
    if (handedOverOnly && withheld.isEmpty() && line.incidents().incident(incident).isPresent()) {
      throw new RefusedException(
          RefusalCodes.NOT_UNDERSTOOD,
          "This node cannot leave files out of a bundle. Upgrade it to use --handed-over-only.");
    }
    BundleFile bundle = line.bundles().exportIncident(incident, version, handedOverOnly);
    String titles =
        withheld.stream()
            .flatMap(each -> each.files().stream())
            .map(each -> '"' + each.title() + '"')
            .collect(Collectors.joining(", "));
    if (!handedOverOnly && !titles.isEmpty()) {
      node.printProgress(
          "The bundle includes files that this party has not handed over: "
              + titles
              + ". To leave them out, export it with --handed-over-only.");
    }
    if (bundle.requiredRelease() != null) {
      node.printProgress(
          "Only Hotline "
              + bundle.requiredRelease()
              + " or later can verify this bundle. An older release reports that it fails, so tell"
              + " whoever receives it.");
    }
    return bundle;
  }
}
