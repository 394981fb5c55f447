package hotline.simulator.sky;

import hotline.simulator.sky.SimulatedSky.Disturbance;
import hotline.simulator.sky.Sortie.Flaw;
import hotline.simulator.sky.Sortie.Script;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares what North's node shows of one sortie with the truth, second by second. */
final class SortieCheck {
  /** How long the node may take to notice a change in the sky, or to recover from a restart. */
  private static final int REACTION_S = 10;

  private static final int LOST_AFTER_S = 60;
  private static final Pattern HELD_TRACK = Pattern.compile("MAINTAIN TRACK (\\d+)");

  /** What the node shows of one sortie in one second. A danger is the set of its addresses. */
  static final class View {
    final Set<Set<Integer>> open = new HashSet<>();
    final Set<Set<Integer>> lost = new HashSet<>();

    /** The dangers whose items sound, or share the sound of another. */
    final Set<Set<Integer>> sounding = new HashSet<>();

    /** The aircraft that a sounding item names as lost, unchecked or off their plan. */
    final Set<Integer> named = new HashSet<>();

    final Set<Integer> doubtful = new HashSet<>();
    boolean hasSelfAlert;
    @Nullable String advice;
    @Nullable String cancelled;
  }

  private final Sortie sortie;
  private final Disturbance disturbance;
  private final int disturbedS;
  private final Map<String, Integer> violations = new LinkedHashMap<>();
  private final Map<Object, Integer> trueSinceS = new HashMap<>();
  private final Map<Set<Integer>, Integer> lastSoundS = new HashMap<>();
  private final Set<Integer> named = new HashSet<>();
  private final Set<Set<Integer>> acknowledgedAsLost = new HashSet<>();
  private final StringBuilder history = new StringBuilder();
  private View previous = new View();
  private @Nullable String manoeuvre;
  private int second;

  SortieCheck(Sortie sortie, Disturbance disturbance, int disturbedS) {
    this.sortie = sortie;
    this.disturbance = disturbance;
    this.disturbedS = disturbedS;
  }

  void observe(int nowS, View view) {
    second = nowS;
    history.append(
        !view.sounding.isEmpty()
            ? '!'
            : !view.open.isEmpty() ? 'a' : view.lost.isEmpty() ? '.' : '?');
    view.sounding.forEach(each -> lastSoundS.put(each, second));
    named.addAll(view.named);
    for (SkyAircraft own : sortie.ours) {
      sortie.strangers.forEach(other -> checkPair(own, other, view));
      boolean enters =
          sortie.script == Script.KEEP_OUT
              && own.truthAt(second)
                  .comesWithin(sortie.keepOutCentre().withVelocity(0, 0), 4.5, 1e6, 40);
      checkShown(Set.of(own.address), enters, view);
    }
    checkOwnAircraft();
    checkSilence(view);
    checkMemory(view);
    checkAdvice(view);
    previous = view;
  }

  /** Returns for how many seconds a condition has held, or −1 if it does not hold. */
  private int durationS(Object condition, boolean holds) {
    if (!holds) {
      trueSinceS.remove(condition);
      return -1;
    }
    return second - trueSinceS.computeIfAbsent(condition, _ -> second);
  }

  private boolean hasRestarted() {
    return disturbance == Disturbance.RESTART && second >= disturbedS;
  }

  private boolean isRestarting() {
    return hasRestarted() && second < disturbedS + REACTION_S;
  }

  /**
   * Checks rules 1 and 2: a true danger is open, or at worst a lost contact, and it has sounded.
   */
  private void checkShown(Set<Integer> danger, boolean isTrue, View view) {
    boolean isHidden =
        sortie.flaw.hidesVictim()
            && second >= sortie.flawS
            && danger.contains(sortie.victim.address);
    if (view.lost.contains(danger) && view.sounding.contains(danger)) {
      acknowledgedAsLost.add(danger);
    } else if (view.open.contains(danger)) {
      acknowledgedAsLost.remove(danger);
    }
    boolean isSettled = isHidden && hasRestarted() && acknowledgedAsLost.contains(danger);
    if (durationS(danger, isTrue && second > 20) >= REACTION_S && !isSettled) {
      require(
          "a danger is not shown",
          view.open.contains(danger)
              || ((isHidden || isRestarting()) && view.lost.contains(danger)));
      require("a danger has never sounded", lastSoundS.containsKey(danger));
    }
  }

  /** Checks rule 3: each loss of separation, and each turn onto a collision course, sounds. */
  private void checkPair(SkyAircraft own, SkyAircraft other, View view) {
    Set<Integer> pair = Set.of(own.address, other.address);
    Fix one = own.truthAt(second);
    Fix two = other.truthAt(second);
    checkShown(pair, one.comesWithin(two, 4.5, 600, 30), view);
    int silentS = second - lastSoundS.getOrDefault(pair, -1_000);
    if (sortie.flaw == Flaw.NONE || sortie.flaw == Flaw.SHORT_DOUBT) {
      int lostS = durationS(List.of("lost", pair), one.comesWithin(two, 5, 800, 0));
      require(
          "a loss of separation is silent",
          lostS != REACTION_S || !one.comesWithin(two, 4.7, 700, 0) || silentS <= 2 * REACTION_S);
      int collidingS =
          durationS(
              List.of("colliding", pair),
              sortie.script == Script.TURNING_IN && one.comesWithin(two, 0.8, 400, 90));
      require(
          "a collision course is silent",
          collidingS != REACTION_S || silentS <= second - sortie.climaxS);
    }
  }

  private void checkOwnAircraft() {
    if (second < Sortie.DURATION_S) {
      return;
    }
    boolean isOursHidden = sortie.flaw.hidesVictim() && sortie.ours.contains(sortie.victim);
    require(
        "our unchecked aircraft is silent",
        !isOursHidden
            || named.contains(sortie.victim.address)
            || (hasRestarted() && second < disturbedS + LOST_AFTER_S + REACTION_S));
    require(
        "a wingman outside the plan is silent",
        sortie.script != Script.HIGH_WINGMAN || !named.isEmpty());
  }

  private void checkSilence(View view) {
    require("an alert against itself", !view.hasSelfAlert);
    if (sortie.flaw == Flaw.NONE) {
      require(
          "separated traffic sounds",
          sortie.script != Script.SEPARATED || (view.sounding.isEmpty() && view.named.isEmpty()));
      require(
          "an unchanged danger sounds again",
          sortie.script != Script.TURNING_IN
              || second < 20
              || second >= sortie.climaxS
              || isRestarting()
              || view.sounding.isEmpty());
      require(
          "a contact that is seen counts as lost",
          view.lost.isEmpty() || (hasRestarted() && second < disturbedS + 2 * REACTION_S));
    }
  }

  /** Checks rule 4. The dangers that are open are covered by {@link #checkShown}. */
  private void checkMemory(View view) {
    int victim = sortie.victim.address;
    if (sortie.flaw == Flaw.JUMPING_AWAY && second > sortie.flawS + REACTION_S && !isRestarting()) {
      require("a doubt is forgotten", view.doubtful.contains(victim));
    }
    // The officer has acknowledged a lost contact, so a restart need not bring it back.
    if (sortie.flaw == Flaw.VANISHING && second > sortie.flawS && !hasRestarted()) {
      require(
          "a lost contact is forgotten",
          previous.lost.stream()
              .filter(each -> each.contains(victim))
              .allMatch(each -> view.lost.contains(each) || view.open.contains(each)));
    }
  }

  private void checkAdvice(View view) {
    String words = view.advice;
    if (isRestarting() || view.open.isEmpty()) {
      manoeuvre = null;
    }
    if (words == null) {
      return;
    }
    require("a card cancels what it advises", !words.equals(view.cancelled));
    String target = words.replaceFirst(".*(TRACK \\d+|FL\\d+).*", "$1");
    require(
        "advice changes without a cancellation",
        manoeuvre == null || manoeuvre.equals(target) || view.cancelled != null);
    manoeuvre = target;
    Matcher held = HELD_TRACK.matcher(words);
    require(
        "the track to maintain is not the one flown",
        !held.find()
            || Math.abs(
                    Math.IEEEremainder(
                        Integer.parseInt(held.group(1))
                            - sortie.ours.getFirst().truthAt(second).track(),
                        360))
                < 30);
  }

  private void require(String violation, boolean holds) {
    if (!holds) {
      violations.putIfAbsent(violation, second);
    }
  }

  /**
   * Returns one line for each violated property. It ends with a character for each second: an
   * exclamation mark for a sound, an "a" for an open danger, a question mark for a lost contact, or
   * a dot.
   */
  Stream<String> violations() {
    return violations.entrySet().stream()
        .map(each ->
            "%s at %d s: %s, %s at %d s |%s|"
                .formatted(
                    each.getKey(), each.getValue(), sortie, disturbance, disturbedS, history));
  }
}
