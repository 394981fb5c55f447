package hotline.node.officer;

import java.security.SecureRandom;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds the most recent actions of one officer's session. The browser gives each action a unique
 * name. Submitting the same name again returns the same action, so it is executed only once. At
 * most {@value #RETAINED_ACTIONS_MAX} actions are retained, and an evicted action no longer waits
 * for signatures.
 *
 * @param <T> an action's result
 */
public final class SignedActions<T> {
  static final int RETAINED_ACTIONS_MAX = 4;

  private final SecureRandom random = new SecureRandom();

  /** The retained actions by name, oldest first. Guarded by this object's lock. */
  private final Map<String, SignedAction<T>> actionsByName = new LinkedHashMap<>();

  /** Returns whether the text is a valid action name. */
  public static boolean isValidActionName(String name) {
    return name.matches("[A-Za-z0-9_-]{22}");
  }

  /**
   * Returns the action with this name, starting it if it is new.
   *
   * @param formUrl the URL of the submitted form
   * @param key the key whose signature is requested, or null if none is
   */
  public SignedAction<T> startIfAbsent(
      String name, String formUrl, SignedAction.@Nullable OfficerKey key, Supplier<T> action) {
    SignedAction<T> created;
    synchronized (this) {
      SignedAction<T> existing = actionsByName.get(name);
      if (existing != null) {
        return existing;
      }
      if (actionsByName.size() >= RETAINED_ACTIONS_MAX) {
        String oldest = actionsByName.keySet().iterator().next();
        SignedAction<T> evicted = actionsByName.remove(oldest);
        if (evicted != null) {
          evicted.stopRequestingSignatures();
        }
      }
      created = new SignedAction<>(formUrl, key, random);
      actionsByName.put(name, created);
    }
    created.start(action);
    return created;
  }

  /** Returns the action with this name, if it is still retained. */
  public synchronized Optional<SignedAction<T>> find(String name) {
    return Optional.ofNullable(actionsByName.get(name));
  }
}
