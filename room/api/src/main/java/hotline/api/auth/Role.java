package hotline.api.auth;

import hotline.api.request.Right;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** A person's role at a node, with its rights. */
public enum Role {
  /** A duty officer, who takes the watch, sends messages and declares flights. */
  OFFICER(
      Right.URGENT, Right.RESPOND, Right.WATCH, Right.TEST_CONNECTORS, Right.SPEAK, Right.REPORT),
  /**
   * A supervisor, who has an officer's rights, also decides on the party's status and terms, and
   * works on incidents and cases.
   */
  SUPERVISOR(
      Right.URGENT,
      Right.RESPOND,
      Right.WATCH,
      Right.TEST_CONNECTORS,
      Right.MANAGE_LAYERS,
      Right.SPEAK,
      Right.REPORT,
      Right.DECIDE,
      Right.LISTEN,
      Right.INVESTIGATE,
      Right.GROUP),
  /** An interpreter, who signs translations of messages. */
  INTERPRETER(Right.INTERPRET),
  /** A member of the working group, who works on its cases and on incidents. */
  WORKING_GROUP(Right.REPORT, Right.LISTEN, Right.INVESTIGATE, Right.GROUP),
  /** An investigator, who works on incidents and breach claims. */
  INVESTIGATOR(Right.REPORT, Right.LISTEN, Right.INVESTIGATE),
  /** An administrator, who operates the node but cannot make statements for the party. */
  ADMINISTRATOR(Right.TEST_CONNECTORS, Right.MANAGE_LAYERS),
  /** A viewer, who has read-only access. */
  VIEWER;

  @SuppressWarnings("ImmutableEnumChecker") // The set is never modified or exposed.
  private final Set<Right> rights;

  Role(Right... rights) {
    EnumSet<Right> all = EnumSet.of(Right.SEE, Right.OWN_KEY);
    all.addAll(Arrays.asList(rights));
    this.rights = all;
  }

  /** Returns whether this role has the given right. */
  public boolean hasRight(Right right) {
    return rights.contains(right);
  }

  /** Returns the name of this role as users type and see it, such as {@code working-group}. */
  public String displayName() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns the role with the given name, if there is one. */
  public static Optional<Role> of(String displayName) {
    return Arrays.stream(values())
        .filter(each -> each.displayName().equals(displayName))
        .findFirst();
  }
}
