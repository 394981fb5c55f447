package hotline.node.service.common;

import hotline.line.base.EntityId;
import hotline.line.base.Reference;
import hotline.line.notice.Notice;
import hotline.node.api.Reply;
import hotline.text.Sentence;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Notices in words. */
public final class NoticeText {
  private NoticeText() {}

  /** The refusal of a request that names another version than the notice has; null names none. */
  public static Optional<Reply> outdated(Notice notice, @Nullable Integer version) {
    return version == null || version == notice.version()
        ? Optional.empty()
        : Optional.of(
            Reply.refused(
                "version-outdated",
                Sentence.of(
                    "notice.outdated", reference(notice.entity()), version, notice.version())));
  }

  /**
   * The short name of a notice for talk, the same at every node: five letters and digits from its
   * id. The declaring node chooses an id whose short name is free.
   */
  public static String reference(EntityId entity) {
    return Reference.notice(entity);
  }
}
