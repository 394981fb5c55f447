package hotline.node.api;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Addresses below {@code /act} or {@code /line/v1} that are no {@link Request}, with their rights.
 */
public enum PageAct {
  /** STOP or DISTRESS, by the buttons of every page. */
  URGENT("urgent", Right.URGENT),
  /** The language in which a screen shows the meaning of messages. */
  LANGUAGE("language", Right.SEE),
  /** Which key of an officer a browser holds. */
  OWN_KEY("key", Right.OWN_KEY),
  /** Accepts an item of the list of what to do now. */
  ACCEPT_ITEM("todo/accept", Right.URGENT),
  /** Stands by translated phrases, or no longer. */
  PHRASES("phrases", Right.INTERPRET),
  /** Stands by the words of a message in another language. */
  TRANSLATE("translations/{message}", Right.INTERPRET),
  /** Reads another party's notice back to it. */
  READ_BACK("notices/{notice}/read-back", Right.SPEAK),
  /** Reads a form back while it is typed; never sends it. */
  CHECK("check", Right.SEE),
  /** Looks for a shift that clears a notice. */
  FIND_SHIFT("notices/{notice}/find-shift", Right.SPEAK),
  /** Previews a notice. */
  LOOK_AT_NOTICE("notices/draft", Right.SPEAK),
  /** Checks a flight by an enquiry to the other parties. */
  CHECK_FLIGHT("notices/check", Right.SPEAK),
  /** Previews the changes of a filled sheet of terms. */
  LOOK_AT_TERMS("terms/sheet/check", Right.DECIDE),
  /** Reads notices out of a file, to be looked at. */
  IMPORT("import", Right.SPEAK),
  /** Looks at the items of such a file. */
  REVIEW_IMPORT("import/review", Right.SPEAK),
  /** Takes in a file of another party's node. */
  STICK("stick", Right.SPEAK);

  private final String path;
  private final Right right;

  PageAct(String path, Right right) {
    this.path = path;
    this.right = right;
  }

  /** The right that a person needs. */
  public Right right() {
    return right;
  }

  /** The act at a path. */
  public static Optional<PageAct> at(List<String> segments) {
    return Stream.of(values())
        .filter(each -> PathTemplate.match("/" + each.path, segments).isPresent())
        .findFirst();
  }
}
