package hotline.cli.incident;

import hotline.api.query.LineApi;
import hotline.api.view.BundleFile;
import hotline.api.view.casefile.EvidenceViews.WithheldFiles;
import hotline.cli.command.NodeOptions;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.Collectors;

/** Requests a bundle, and warns if it includes files that this party has not handed over. */
final class BundleDownload {
  private BundleDownload() {}

  static BundleFile begin(NodeOptions node, LineApi line, String incident, boolean handedOverOnly)
      throws IOException {
    Optional<WithheldFiles> withheld = line.casework().withheldFiles(incident);
    BundleFile bundle = line.bundles().exportIncident(incident, handedOverOnly);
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
    return bundle;
  }
}
