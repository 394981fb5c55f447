package hotline.traffic.watch;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The quality of the alerts in a replay, measured against the actual losses of separation.
 *
 * <p>A loss is <b>judged</b> if both aircraft had been tracked for at least {@link #HISTORY_S} when
 * it began. It is <b>foreseen</b> if an alert for its pair was raised at least {@link #LEAD_S}
 * before it, and was still active within the look-ahead before it. An alert is a <b>nuisance</b> if
 * no loss of its pair begins between its raising and one look-ahead after its end. Alerts raised
 * during a loss, or within a minute after it, are counted separately.
 *
 * @param losses the total number of losses
 * @param atFirstSight the losses that already existed when both aircraft were first tracked
 * @param judged the losses with enough history
 * @param foreseen the judged losses that were alerted at least {@link #LEAD_S} in advance
 * @param missed the judged losses without any prior alert
 * @param leadsS the seconds from alert to loss for each alerted, judged loss, in ascending order
 * @param alerts the total number of alerts
 * @param current the alerts that were raised when the loss had already begun
 * @param nuisance the other alerts that no loss followed
 */
public record Score(
    int losses,
    int atFirstSight,
    int judged,
    int foreseen,
    int missed,
    List<Long> leadsS,
    int alerts,
    int current,
    int nuisance) {
  /** The warning time that a person needs in order to act, in seconds. */
  public static final int LEAD_S = 60;

  /** How long both aircraft must have been tracked for a loss to be judged, in seconds. */
  public static final int HISTORY_S = 120;

  private static final long SECOND_US = 1_000_000;

  /** Makes an unmodifiable copy. */
  public Score {
    leadsS = List.copyOf(leadsS);
  }

  /**
   * Returns the percentage of judged losses that were foreseen, to the nearest tenth; 100 if there
   * were none.
   */
  public double foreseenPercent() {
    return judged == 0 ? 100 : Math.round(1000.0 * foreseen / judged) / 10.0;
  }

  /**
   * Returns the percentage of predictive alerts that were a nuisance, to the nearest tenth; 0 if
   * there were none.
   */
  public double nuisancePercent() {
    int warned = alerts - current;
    return warned == 0 ? 0 : Math.round(1000.0 * nuisance / warned) / 10.0;
  }

  /** Returns the median lead time in seconds, or 0 if there is none. */
  public long medianLeadS() {
    return leadsS.isEmpty() ? 0 : leadsS.get(leadsS.size() / 2);
  }

  static Score ofAlerts(List<PairLoss> losses, List<Alert> alerts, int lookAheadS) {
    long aheadUs = lookAheadS * SECOND_US;
    SortedMap<String, List<PairLoss>> lossesOf = new TreeMap<>();
    losses.forEach(loss ->
        lossesOf
            .computeIfAbsent(pairKey(loss.first(), loss.second()), any -> new ArrayList<>())
            .add(loss));
    SortedMap<String, List<Alert>> alertsOf = new TreeMap<>();
    alerts.forEach(alert ->
        alertsOf
            .computeIfAbsent(pairKey(alert.first(), alert.second()), any -> new ArrayList<>())
            .add(alert));
    int current = 0;
    int nuisance = 0;
    for (Alert alert : alerts) {
      List<PairLoss> own = entriesForPair(lossesOf, alert.first(), alert.second());
      if (own.stream().anyMatch(loss -> wasRaisedDuringLoss(alert, loss))) {
        current++;
      } else if (own.stream().noneMatch(loss -> isFollowedByLoss(alert, loss, aheadUs))) {
        nuisance++;
      }
    }
    return scoreLosses(losses, alertsOf, aheadUs, alerts.size(), current, nuisance);
  }

  private static Score scoreLosses(
      List<PairLoss> losses,
      SortedMap<String, List<Alert>> alertsOf,
      long aheadUs,
      int alerts,
      int current,
      int nuisance) {
    int atFirstSight = 0;
    int judged = 0;
    int foreseen = 0;
    int missed = 0;
    List<Long> leadsS = new ArrayList<>();
    for (PairLoss loss : losses) {
      long sinceUs = Math.max(loss.first().timeUs(0), loss.second().timeUs(0));
      if (loss.firstUs() <= sinceUs) {
        atFirstSight++;
      }
      if (loss.firstUs() - sinceUs < HISTORY_S * SECOND_US) {
        continue;
      }
      judged++;
      long leadUs =
          entriesForPair(alertsOf, loss.first(), loss.second()).stream()
              .filter(alert ->
                  alert.firstUs() <= loss.firstUs() && alert.lastUs() >= loss.firstUs() - aheadUs)
              .mapToLong(alert -> loss.firstUs() - alert.firstUs())
              .max()
              .orElse(-1);
      if (leadUs < 0) {
        missed++;
      } else {
        leadsS.add(leadUs / SECOND_US);
      }
      foreseen += leadUs >= LEAD_S * SECOND_US ? 1 : 0;
    }
    leadsS.sort(Long::compare);
    return new Score(
        losses.size(), atFirstSight, judged, foreseen, missed, leadsS, alerts, current, nuisance);
  }

  static boolean wasRaisedDuringLoss(Alert alert, PairLoss loss) {
    return loss.firstUs() <= alert.firstUs() && loss.lastUs() >= alert.firstUs() - PairLoss.GAP_US;
  }

  private static boolean isFollowedByLoss(Alert alert, PairLoss loss, long aheadUs) {
    return loss.firstUs() > alert.firstUs() && loss.firstUs() <= alert.lastUs() + aheadUs;
  }

  private static String pairKey(Flight first, Flight second) {
    return first.name() + " " + second.name();
  }

  private static <T> List<T> entriesForPair(Map<String, List<T>> all, Flight first, Flight second) {
    return all.getOrDefault(pairKey(first, second), List.of());
  }
}
