package hotline.safetynet.danger;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The answer that a danger is present. It sounds for each {@link Aspect} that it gains, and a new
 * danger needs at least one. This class is not thread-safe.
 */
public final class Finding implements Answer {
  final DangerFacts facts;

  final Map<Aspect, Treatment> treatments = new LinkedHashMap<>();

  /** Whether a new aspect joins the danger's latest sound while that is unacknowledged. */
  boolean joinsSound;

  private boolean isUnchanged;

  public Finding(DangerFacts facts) {
    this.facts = facts;
  }

  /** Returns the finding that an open danger is as it was, while newer reports are awaited. */
  public static Finding unchanged(Danger danger) {
    return unchanged(danger.facts());
  }

  static Finding unchanged(DangerFacts facts) {
    var finding = new Finding(facts);
    finding.isUnchanged = true;
    return finding;
  }

  /** Adds an aspect that sounds at once if it is new. */
  public Finding with(Aspect aspect) {
    return with(aspect, Ration.NONE);
  }

  /** Adds an aspect whose sound waits for a ration. */
  public Finding with(Aspect aspect, Ration ration) {
    return with(aspect, new Treatment.Sound(ration));
  }

  Finding with(Aspect aspect, Treatment treatment) {
    treatments.put(aspect, treatment);
    return this;
  }

  /** Adds an aspect that is silent for as long as {@code sounds} is false. */
  void withIf(boolean sounds, Aspect aspect, Ration ration) {
    with(aspect, sounds ? new Treatment.Sound(ration) : Treatment.Quiet.SILENT);
  }

  /** Keeps an aspect that the danger has already, unless this finding treats it otherwise. */
  public Finding withUnrefuted(Aspect aspect) {
    treatments.putIfAbsent(aspect, Treatment.Quiet.UNREFUTED);
    return this;
  }

  List<Aspect> soundingAspects() {
    return treatments.entrySet().stream()
        .filter(each -> each.getValue() instanceof Treatment.Sound)
        .map(Map.Entry::getKey)
        .toList();
  }

  boolean hasPresentAspect() {
    return treatments.values().stream().anyMatch(Treatment::isPresent);
  }

  boolean keeps(Aspect aspect) {
    return isUnchanged || treatments.containsKey(aspect);
  }
}
