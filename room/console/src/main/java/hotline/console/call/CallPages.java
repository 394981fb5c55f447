package hotline.console.call;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.query.CallApi;
import hotline.console.page.FormResult;
import hotline.console.page.PageContext;
import hotline.console.page.RouteResult;
import hotline.console.page.Template;
import hotline.text.Sentence;
import java.io.IOException;

/** Serves a call's page, and the downloads of its recording as audio or as a proof file. */
public final class CallPages {
  private CallPages() {}

  public static RouteResult.Page callPage(CallDescription text) {
    return new RouteResult.Page(
        text.headline(), "/calls", Template.of("call/page", text.page(), "text", text));
  }

  /** Returns the recording in Ogg Opus format. The node checks and audits the access. */
  public static RouteResult downloadAudio(CallDescription text) {
    return download(
        text,
        "audio/ogg",
        calls -> calls.exportCallAudio(text.call().id(), null, text.page().visitor()));
  }

  /** Returns the file for {@code hotline proof verify}. The node checks and audits the access. */
  public static RouteResult downloadProof(CallDescription text) {
    return download(
        text,
        "application/octet-stream",
        calls -> calls.exportCallProof(text.call().id(), text.page().visitor()));
  }

  /** Returns the proof file with the keys that verify it. The node checks and audits the access. */
  public static RouteResult downloadProofPackage(CallDescription text) {
    return download(
        text,
        "application/zip",
        calls -> calls.exportCallProofPackage(text.call().id(), text.page().visitor()));
  }

  private interface Export {
    byte[] readFrom(CallApi calls) throws IOException;
  }

  private static RouteResult download(CallDescription text, String mediaType, Export export) {
    PageContext page = text.page();
    String callPage = "/calls/" + text.call().id();
    try {
      return new RouteResult.Download(mediaType, export.readFrom(page.api().calls()));
    } catch (RefusedException refused) {
      return new RouteResult.RefusedDownload(callPage, FormResult.of(refused.reply()));
    } catch (IOException e) {
      return new RouteResult.RefusedDownload(
          callPage,
          FormResult.refused(RefusalCodes.DISK, Sentence.of("call.recording.unreadable")));
    }
  }
}
