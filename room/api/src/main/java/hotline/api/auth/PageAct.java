package hotline.api.auth;

import hotline.api.request.PathTemplate;
import hotline.api.request.Request;
import hotline.api.request.Right;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The actions under {@code /act} (web forms) or {@code /line/v1} (the HTTP API) that are not
 * represented by a {@link Request} record. Each constant gives the action's path and the right that
 * a user needs to perform it.
 */
public enum PageAct {
  /** Sends a STOP or DISTRESS from the buttons on every page. */
  URGENT("urgent", Right.URGENT),
  /** Selects the display language. */
  LANGUAGE("language", Right.SEE),
  /** Reports to the node which of the officer's personal signing keys is stored in the browser. */
  OWN_KEY("key", Right.OWN_KEY),
  /** Acknowledges an item in the to-do list. */
  ACCEPT_ITEM("todo/accept", Right.URGENT),
  /** Approves the translations of standard message phrases, or withdraws that approval. */
  PHRASES("phrases", Right.INTERPRET),
  /** Signs the translation of a message. */
  TRANSLATE("translations/{message}", Right.INTERPRET),
  /**
   * Sends the details of another party's notice back to that party, so that it can confirm that
   * they were understood correctly.
   */
  READ_BACK("notices/{notice}/read-back", Right.SPEAK),
  /** Validates a form while it is being typed, without submitting it. */
  CHECK("check", Right.SEE),
  /** Searches for a change of level or time that resolves all conflicts of a notice. */
  FIND_SHIFT("notices/{notice}/find-shift", Right.SPEAK, "notices/{notice}/find-moves"),
  /** Declares many flights in one request. Only the API offers this. */
  DECLARE_BATCH("notices/batch", Right.SPEAK),
  /** Shows a preview of a keep-out without sending it. */
  LOOK_AT_KEEP_OUT("keep-out/preview", Right.SEE),
  /** Shows a preview of a notice without declaring it. */
  LOOK_AT_NOTICE("notices/draft", Right.SPEAK),
  /**
   * Checks a planned flight for conflicts before it is declared, by asking the other parties for
   * their exact volumes nearby.
   */
  CHECK_FLIGHT("notices/check", Right.SPEAK),
  /**
   * Shows how an edited draft of the terms differs from the terms in force, without proposing it.
   */
  LOOK_AT_TERMS("terms/sheet/check", Right.DECIDE),
  /** Reads draft notices from a file for review. */
  IMPORT("import", Right.SPEAK),
  /**
   * Shows the items of an imported airspace file as draft notices, so that the user can review
   * them.
   */
  REVIEW_IMPORT("import/review", Right.SPEAK, "import/repeat"),
  /** Imports an offline transfer file from another party's node. */
  STICK("stick", Right.SPEAK);

  @SuppressWarnings("ImmutableEnumChecker") // The list is unmodifiable.
  private final List<String> paths;

  private final Right right;

  PageAct(String path, Right right, String... otherPaths) {
    this.paths = Stream.concat(Stream.of(path), Stream.of(otherPaths)).toList();
    this.right = right;
  }

  /** Returns the right that a signed-in user needs. */
  public Right right() {
    return right;
  }

  /** Returns the action at the given path, if there is one. */
  public static Optional<PageAct> forPath(List<String> segments) {
    return Stream.of(values())
        .filter(each ->
            each.paths.stream()
                .anyMatch(path -> PathTemplate.match("/" + path, segments).isPresent()))
        .findFirst();
  }
}
