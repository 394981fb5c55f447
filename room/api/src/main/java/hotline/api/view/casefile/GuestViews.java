package hotline.api.view.casefile;

import hotline.api.view.Views;
import hotline.api.view.casefile.CaseViews.By;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Query results that describe observers, witnesses and third parties, and the messages relayed to
 * third parties. See {@link Views} for the units.
 */
public final class GuestViews {
  private GuestViews() {}

  /**
   * A third party that the terms name, and which parties are able to contact it.
   *
   * @param reach each party's report on whether it can contact the third party
   */
  public record ThirdParty(String name, String title, List<Reach> reach) {}

  /**
   * An observer or a witness, which is an organisation that is admitted to the line without being a
   * party.
   *
   * @param key the short id of the organisation's key
   * @param cosigned for a witness, the number of entries in the latest checkpoint that it is known
   *     to have cosigned; null for an observer, or if no cosignature is known
   */
  public record Guest(
      GuestRole role, String name, String title, String key, @Nullable Long cosigned) {}

  /** One party's report on whether it can reach a third party. */
  public record Reach(
      String party, boolean own, Reachability word, String words, @Nullable By by) {}

  /**
   * A message or notice that was relayed to a third party.
   *
   * @param what the message's id or the notice's reference
   */
  public record Relay(
      By by, String what, boolean notice, String to, RelayState state, String words) {}
}
