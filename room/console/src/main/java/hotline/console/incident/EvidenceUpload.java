package hotline.console.incident;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.page.Pages;
import hotline.api.query.LineApi;
import hotline.api.request.IncidentRequest;
import hotline.api.request.Request;
import hotline.api.view.casefile.CaseViews;
import hotline.text.Sentence;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/** Seals an uploaded evidence file under its computed digest and length, and stores the file. */
public final class EvidenceUpload {
  /** The largest file. The server's limit for the whole form is slightly higher. */
  public static final int FILE_BYTES_MAX = 64_000_000;

  private EvidenceUpload() {}

  /** Returns the form with the digest and length of its file, or unchanged if it has no file. */
  public static Pages.Request withDigestFields(Pages.Request form) {
    byte[] file = form.upload();
    if (file == null) {
      return form;
    }
    Map<String, List<String>> fields = new HashMap<>(form.form());
    fields.put("sha256", List.of(sha256Hex(file)));
    fields.put("bytes", List.of(Integer.toString(file.length)));
    return form.forPage(form.path(), fields, file);
  }

  /** Submits a request. A seal that comes with its file also stores that file on the node. */
  public static Reply submit(LineApi api, Request request, Pages.Request form) {
    byte[] file = form.upload();
    if (file == null || !(request instanceof IncidentRequest.Seal seal)) {
      return api.submit(request);
    }
    if (file.length == 0 || file.length > FILE_BYTES_MAX) {
      return Reply.refused(
          RefusalCodes.NOT_UNDERSTOOD,
          file.length == 0 ? Sentence.of("evidence.empty") : Sentence.of("script.evidence.large"));
    }
    if (isSealedAlready(api, seal)) {
      return api.submit(new IncidentRequest.KeepSealed(file));
    }
    Reply sealed = api.submit(seal);
    if (!sealed.done()) {
      return sealed;
    }
    Reply stored = api.submit(new IncidentRequest.KeepSealed(file));
    return stored.done()
        ? sealed.withState(sealed.state(), sealed.sentence().followedBy(stored.sentence()))
        : Reply.refused(stored.code(), Sentence.of("evidence.not-stored", stored.sentence()));
  }

  /** Returns whether this party has sealed the same file in the same place before. */
  private static boolean isSealedAlready(LineApi api, IncidentRequest.Seal seal) {
    String incident = seal.incident();
    List<CaseViews.Exhibit> exhibits =
        incident == null
            ? api.incidents().unattachedExhibits()
            : api.incidents().incident(incident).map(each -> each.exhibits()).orElse(List.of());
    return exhibits.stream()
        .anyMatch(each -> each.by().own() && seal.sha256().equals(each.digest()));
  }

  private static String sha256Hex(byte[] file) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(file));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-256 is not available", e);
    }
  }
}
