package hotline.bench.outcome;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An aircraft in flight, whose pilot flies the words that the officer has read from the card. */
final class Aircraft {
  /** What the officer passes on if an earlier manoeuvre must be cancelled without a new one. */
  static final String CANCEL = "cancel";

  private static final Pattern NUMBER = Pattern.compile("\\d[\\d,]*");

  private record Call(long arrivesS, String words) {}

  final StudiedFlight sortie;
  private final boolean followsAdvice;
  private final Queue<Call> calls = new ArrayDeque<>();
  private FlownPath path;
  private boolean isTurning;
  private boolean isChangingLevel;
  private long firstCallS = FlownPath.NEVER;

  Aircraft(StudiedFlight sortie, boolean followsAdvice) {
    this.sortie = sortie;
    this.followsAdvice = followsAdvice;
    path = sortie.flown();
  }

  FlownPath path() {
    return path;
  }

  /** Returns when the first phrase reached the pilot, or would have if it had been followed. */
  long firstCallS() {
    return firstCallS;
  }

  boolean followsAdvice() {
    return followsAdvice;
  }

  void call(String words, long arrivesS) {
    firstCallS = Math.min(firstCallS, arrivesS);
    if (followsAdvice) {
      calls.add(new Call(arrivesS, words));
    }
  }

  /** Begins the manoeuvres that have reached the pilot. Each cancels the previous one. */
  void flyUntil(long nowS) {
    while (!calls.isEmpty() && calls.peek().arrivesS <= nowS) {
      Call call = calls.remove();
      if (path.isFlying(call.arrivesS)) {
        path = isTurning ? path.turned(0, call.arrivesS) : path;
        path = isChangingLevel ? path.toLevel(path.feetAt(call.arrivesS), call.arrivesS) : path;
        isTurning = call.words.startsWith("turn") || call.words.endsWith("track");
        isChangingLevel = !isTurning && !call.words.equals(CANCEL);
        path = call.words.equals(CANCEL) ? path : follow(call.words, call.arrivesS);
      }
    }
  }

  private FlownPath follow(String words, long atS) {
    Matcher number = NUMBER.matcher(words);
    int amount = number.find() ? Integer.parseInt(number.group().replace(",", "")) : 0;
    if (isTurning) {
      return path.turned(words.contains("left") ? -amount : amount, atS);
    }
    double presentFt = path.feetAt(atS);
    double levelFt;
    if (words.contains("flight level")) {
      levelFt = 100 * amount;
    } else if (words.contains("within")) {
      levelFt = presentFt + amount * Math.signum(path.feetAt(atS + 1) - presentFt);
    } else if (words.endsWith("present level")) {
      levelFt = presentFt + (words.contains("lose") ? -amount : amount);
    } else {
      throw new IllegalArgumentException("the simulated pilot does not understand: " + words);
    }
    return path.toLevel(levelFt, atS);
  }
}
