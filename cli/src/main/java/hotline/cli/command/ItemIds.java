package hotline.cli.command;

import hotline.node.api.CaseViews;
import hotline.node.api.LineApi;
import hotline.node.api.RefusedException;
import hotline.node.api.Views;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds claims, exhibits, facts, proposals and dues by entry number or by id. */
public final class ItemIds {
  /** How such a thing is named, for help texts. */
  public static final String HOW = "Its entry in the record, as the lists show it, or its id.";

  /** Shorter than any beginning of an id that is shown. */
  private static final Pattern ENTRY = Pattern.compile("[0-9]{1,9}");

  private ItemIds() {}

  /** The id of the statement in an entry of the record; any other text is an id already. */
  public static String id(LineApi line, String typed) {
    if (!ENTRY.matcher(typed).matches()) {
      return typed;
    }
    long index = Long.parseLong(typed);
    return line.record().entries(index, 1).stream()
        .filter(each -> each.index() == index)
        .map(Views.Entry::id)
        .findFirst()
        .orElseThrow(() ->
            new RefusedException(
                "not-found", "The record of this node has no entry " + typed + " yet."));
  }

  /** As {@link #id}, for an optional argument. */
  public static @Nullable String idOrNull(LineApi line, @Nullable String typed) {
    return typed == null ? null : id(line, typed);
  }

  /** Turns entry numbers into ids; references stay. */
  static List<String> ids(LineApi line, @Nullable List<String> typed) {
    return typed == null ? List.of() : typed.stream().map(each -> id(line, each)).toList();
  }

  /** Whether the typed text names this item. */
  public static boolean is(CaseViews.By by, String typed) {
    return ENTRY.matcher(typed).matches()
        ? by.index() == Long.parseLong(typed)
        : by.id().equals(typed);
  }

  /** The value, or a refusal that says where to look. */
  public static <T> T found(Optional<T> found, String what, String typed) {
    return found.orElseThrow(() ->
        new RefusedException(
            "not-found", "There is no " + what + " " + typed + ": list them first."));
  }
}
