package hotline.api.query;

import hotline.api.request.KeepOutRequest;
import hotline.api.view.KeepOutViews;
import java.util.List;

/** Queries for keep-outs. They work while the record is closed, and send nothing. */
public interface KeepOutApi {
  /**
   * Returns the keep-outs of the node's mode that have been neither lifted nor replaced, newest
   * first. Of each party, it returns those that are checked and at most 100 others.
   */
  @Query(
      value = "/keep-outs",
      summary = "The keep-outs in effect, each with this party's affected flights",
      urgent = true)
  List<KeepOutViews.KeepOut> keepOutsInEffect();

  /**
   * Returns what a request would send.
   *
   * @throws hotline.text.BadInput if the volume is invalid
   */
  @Query(
      value = "/keep-out/preview",
      summary = "Read a keep-out back, with the aircraft inside it; nothing is sent",
      urgent = true)
  KeepOutViews.KeepOutPreview previewKeepOut(KeepOutRequest.SendKeepOut keepOut);
}
