package hotline.cli.incident;

import hotline.api.query.LineApi;
import hotline.api.view.BundleFile;
import hotline.api.view.casefile.EvidenceViews.WithheldFiles;
import hotline.cli.command.NodeOptions;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.Collectors;

/** Requests a bundle, and names the files that this party has not handed over. */
final class BundleDownload {
  private BundleDownload() {}

  static BundleFile begin(NodeOptions node, LineApi line, String incident, boolean includeWithheld)
      throws IOException {
    Optional<WithheldFiles> withheld = line.casework().withheldFiles(incident);
    BundleFile bundle = line.bundles().exportIncident(incident, includeWithheld);
    String titles =
        withheld.stream()
            .flatMap(each -> each.files().stream())
            .map(each -> '"' + each.title() + '"')
            .collect(Collectors.joining(", "));
    if (!titles.isEmpty()) {
      node.printProgress(
          includeWithheld
              ? "The bundle includes files that this party has not handed over: " + titles + "."
              : "The bundle leaves out the files that this party has not handed over: "
                  + titles
                  + ". To include them, add --include-withheld.");
    }
    return bundle;
  }
}
