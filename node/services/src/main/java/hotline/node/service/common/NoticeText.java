package hotline.node.service.common;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.line.base.EntityId;
import hotline.line.base.Reference;
import hotline.line.notice.Notice;
import hotline.text.Sentence;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Formats the short references of notices, and builds the refusal for a request that names an
 * outdated version of a notice.
 */
public final class NoticeText {
  private NoticeText() {}

  /**
   * Returns a refusal if the request names a version other than the notice's current one. A null
   * version is not checked.
   */
  public static Optional<Reply> refusalIfOutdated(
      Notice notice, @Nullable Integer requestedVersion) {
    return requestedVersion == null || requestedVersion == notice.version()
        ? Optional.empty()
        : Optional.of(
            Reply.refused(
                RefusalCodes.VERSION_OUTDATED,
                Sentence.of(
                    "notice.outdated",
                    shortReference(notice.entity()),
                    requestedVersion,
                    notice.version())));
  }

  /**
   * Returns the short reference of a notice for use in conversation: five letters and digits
   * derived from its ID, identical on every node. The declaring node chooses an ID whose reference
   * is not in use.
   */
  public static String shortReference(EntityId entity) {
    return Reference.ofNotice(entity);
  }
}
