package hotline.safetynet.danger;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * The answer that a danger is present. It sounds for each {@link Aspect} that it gains, and a new
 * danger needs at least one. This class is not thread-safe.
 */
public final class Finding implements Answer {
  final DangerFacts facts;

  /** The aspects that are present, each with the name of its ration, or an empty one. */
  final Map<Aspect, String> rations = new LinkedHashMap<>();

  /** The aspects that are present and are logged, but do not sound now. */
  final Set<Aspect> silent = new LinkedHashSet<>();

  /** Those of the silent aspects of which another danger's sound has told the officer. */
  final Set<Aspect> covered = new HashSet<>();

  /** The aspects that are about to be present, and that a sound in this update announces too. */
  final Set<Aspect> foreseen = new LinkedHashSet<>();

  private final Set<Aspect> unrefuted = new HashSet<>();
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
    return with(aspect, "");
  }

  /** Adds an aspect whose sound waits for a {@linkplain SoundRations ration}, if one is named. */
  public Finding with(Aspect aspect, String ration) {
    rations.put(aspect, ration);
    return this;
  }

  /** Adds an aspect that is silent for as long as {@code sounds} is false. */
  void withIf(boolean sounds, Aspect aspect, String ration) {
    if (sounds) {
      with(aspect, ration);
    } else {
      silent.add(aspect);
    }
  }

  void withCovered(Aspect aspect) {
    silent.add(aspect);
    covered.add(aspect);
  }

  void withForeseen(Aspect aspect) {
    foreseen.add(aspect);
    unrefuted.add(aspect);
  }

  /** Adds an aspect that remains if the danger has it already, but is not gained otherwise. */
  public Finding withUnrefuted(Aspect aspect) {
    unrefuted.add(aspect);
    return this;
  }

  boolean keeps(Aspect aspect) {
    return isUnchanged
        || rations.containsKey(aspect)
        || silent.contains(aspect)
        || unrefuted.contains(aspect);
  }
}
