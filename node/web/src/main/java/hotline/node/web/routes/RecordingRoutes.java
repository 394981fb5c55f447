package hotline.node.web.routes;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.query.LineApi;
import hotline.node.web.http.Problem;
import hotline.node.web.http.Route;
import hotline.node.web.http.WebResponse;
import hotline.voice.stream.StreamContents;
import java.io.IOException;
import java.util.List;

/**
 * Defines the routes that export the recording of a call. Unlike other queries, they depend on who
 * is asking, so they cannot be generated from an annotation.
 */
final class RecordingRoutes {
  private static final String AUDIO_MEDIA_TYPE = "audio/ogg";
  private static final String PROOF_MEDIA_TYPE = "application/octet-stream";
  private static final String ZIP_MEDIA_TYPE = "application/zip";

  private RecordingRoutes() {}

  private interface Export {
    byte[] run() throws IOException;
  }

  static List<Route> of(LineApi line) {
    return List.of(
        new Route(
            "GET",
            "/calls/{id}/audio",
            "The recording of a call in Ogg Opus format; the access is audited",
            List.of(
                new Route.Parameter(
                    "channel", "integer", "The index of one channel, from 0; if left out, all")),
            new Route.Body.NoBody(),
            new Route.ResponseType.Bytes(AUDIO_MEDIA_TYPE),
            call -> {
              Integer channel =
                  call.request().queryParameter("channel").isEmpty()
                      ? null
                      : (int)
                          call.integerParameter("channel", 0, 0, 2 * StreamContents.TRACKS_MAX - 1);
              return respond(
                  AUDIO_MEDIA_TYPE,
                  () ->
                      line.calls()
                          .exportCallAudio(call.pathParameter("id"), channel, call.visitor()));
            }),
        new Route(
            "GET",
            "/calls/{id}/proof",
            "The signed streams of a call, which a third party can verify; the access is audited",
            List.of(),
            new Route.Body.NoBody(),
            new Route.ResponseType.Bytes(PROOF_MEDIA_TYPE),
            call ->
                respond(
                    PROOF_MEDIA_TYPE,
                    () -> line.calls().exportCallProof(call.pathParameter("id"), call.visitor()))),
        new Route(
            "GET",
            "/calls/{id}/proof-package",
            "The proof of a call with the keys that verify it, as a ZIP archive; the access is audited",
            List.of(),
            new Route.Body.NoBody(),
            new Route.ResponseType.Bytes(ZIP_MEDIA_TYPE),
            call ->
                respond(
                    ZIP_MEDIA_TYPE,
                    () ->
                        line.calls()
                            .exportCallProofPackage(call.pathParameter("id"), call.visitor()))));
  }

  private static WebResponse respond(String mediaType, Export export) {
    try {
      return WebResponse.of(200, mediaType, export.run());
    } catch (RefusedException e) {
      int status =
          Problem.memoryStatus(e).orElse(e.code().equals(RefusalCodes.NOT_YOUR_CALL) ? 403 : 404);
      throw Problem.newException(status, e.code(), e.reply().sentence());
    } catch (IOException e) {
      throw Problem.newException(
          503, RefusalCodes.DISK, "The recording cannot be read: " + e.getMessage());
    }
  }
}
