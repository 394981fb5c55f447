package hotline.node.web.routes;

import hotline.api.query.IfRecordOpen;
import hotline.api.query.LineApi;
import hotline.api.view.casefile.CaseViews;
import hotline.node.account.AuditLog;
import hotline.node.web.http.WebRequest;
import hotline.node.web.http.WebResponse;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Writes each download of sealed evidence or of a bundle to the audit log, whether a page or the
 * API has served it. This class is thread-safe.
 */
public final class DownloadAudit {
  private final LineApi line;
  private final AuditLog auditLog;

  public DownloadAudit(LineApi line, AuditLog auditLog) {
    this.line = line;
    this.auditLog = auditLog;
  }

  /**
   * Logs a response if it carries such a file, before any of it is sent.
   *
   * @param path the segments of the page's path, or those below {@code /line/v1}
   * @param user supplies the name of the account or the token
   */
  public WebResponse logged(
      WebRequest request, List<String> path, Supplier<String> user, WebResponse response) {
    if (response.status() != 200 || path.size() < 2) {
      return response;
    }
    String id = path.get(1);
    if (path.getFirst().equals("evidence")
        && response.mediaType().equals("application/octet-stream")) {
      append(
          "evidence-downloaded",
          user.get(),
          request,
          describeEvidence(id.strip().toLowerCase(Locale.ROOT)));
    } else if (path.getFirst().equals("incidents")
        && response.mediaType().equals("application/zip")) {
      String name =
          IfRecordOpen.queryOrEmpty(() -> line.incidents().incident(id))
              .map(each -> each.reference() + " " + each.title())
              .orElse(id);
      append("bundle-downloaded", user.get(), request, name);
    }
    return response;
  }

  /** Returns the id of an exhibit, followed by its incident and its title where they are known. */
  private String describeEvidence(String id) {
    return IfRecordOpen.queryOrEmpty(
            () -> {
              Optional<String> incident =
                  line.incidents().filed(id).map(CaseViews.Filed::reference);
              return incident
                  .flatMap(line.incidents()::incident)
                  .map(CaseViews.Incident::exhibits)
                  .orElseGet(line.incidents()::unattachedExhibits)
                  .stream()
                  .filter(each -> each.by().id().equals(id))
                  .findFirst()
                  .map(each -> id + " " + incident.orElse("-") + " " + each.what());
            })
        .orElse(id);
  }

  private void append(String event, String user, WebRequest request, String detail) {
    auditLog.append(InstantSource.system().instant(), event, user, request.clientAddress(), detail);
  }
}
