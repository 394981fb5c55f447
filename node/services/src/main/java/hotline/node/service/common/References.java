package hotline.node.service.common;

import hotline.line.body.Body;
import hotline.line.body.NoticeBody;
import hotline.record.statement.StatementId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Converts between items, such as notices, and the short references by which officers name them.
 */
public final class References {
  private References() {}

  /**
   * Returns the short reference if the statement declares a notice, and otherwise the statement's
   * ID.
   */
  public static String displayName(ViewContext context, StatementId id) {
    return context
        .view()
        .statement(id)
        .flatMap(each -> Body.of(each, NoticeBody.Declare.class))
        .map(declare -> NoticeText.shortReference(declare.entity()))
        .orElse(id.toString());
  }

  /**
   * Returns the item whose short reference is {@code name}. Returns empty if there is no such item,
   * or if several items share the reference, in which case the user must give the full ID.
   */
  public static <T> Optional<T> findUnique(
      List<T> items, Function<T, String> referenceOf, String name) {
    List<T> matches = items.stream().filter(each -> referenceOf.apply(each).equals(name)).toList();
    return matches.size() == 1 ? Optional.of(matches.getFirst()) : Optional.empty();
  }
}
