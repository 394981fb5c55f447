package hotline.node.watch.feed;

import hotline.text.Sentence;
import hotline.traffic.modes.ModeS;
import hotline.traffic.report.Reason;
import hotline.traffic.report.TargetReport;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Finds the aircraft whose records one feed rejects again and again. {@link RejectionRate} cannot
 * show them, because one aircraft is a small share of a busy feed.
 *
 * <p>An aircraft is dropped once several of its records have been rejected over some time, and no
 * position of it has been accepted in between. Noise therefore does not count: it damages a few
 * records of an aircraft whose others arrive, or invents an address that does not recur. Records
 * that name no aircraft are counted together.
 *
 * <p>The number of remembered aircraft is bounded. This class is not thread-safe.
 */
public final class DroppedAircraft {
  private static final int REMEMBERED_MAX = 10_000;
  private static final int LISTED_MAX = 1_000;
  private static final int NAMED_IN_WARNING_MAX = 5;
  private static final int NAME_LENGTH_MAX = 16;
  private static final long DURATION_MIN_US = 10_000_000;
  private static final int REJECTS_MIN = 4;

  /** The minimum for records without a name, whose count no accepted position can reset. */
  private static final int UNNAMED_REJECTS_MIN = 10;

  /** The minimum for wrong parity, which is usual for an aircraft at the edge of radio range. */
  private static final int PARITY_REJECTS_MIN = 40;

  private static final Pattern ADDRESS = Pattern.compile("~?[0-9a-fA-F]{1,6}");
  private static final Pattern UNPRINTABLE = Pattern.compile("[^!-~]");

  /**
   * The rejected records of one aircraft since its last accepted position.
   *
   * @param name its address, or {@code #} and its track number; empty if the records name none
   * @param reason the reason for the latest reject
   */
  public record Drop(String name, Reason reason, long count, long firstUs, long lastUs) {
    /** Returns the aircraft with the reason, for display. */
    public Sentence describe() {
      return Sentence.of(
          "format.remark",
          name.isEmpty() ? Sentence.of("feed.dropped.unnamed") : name,
          Sentence.displayNameOf("feed.reason", reason.name()));
    }

    private boolean isPersistent() {
      int countMin =
          reason == ModeS.Reject.PARITY
              ? PARITY_REJECTS_MIN
              : name.isEmpty() ? UNNAMED_REJECTS_MIN : REJECTS_MIN;
      return count >= countMin && lastUs - firstUs >= DURATION_MIN_US;
    }
  }

  private final long silenceMaxUs;

  /** The rejects by aircraft, in the order of the latest reject. */
  private final LinkedHashMap<String, Drop> dropsByName = new LinkedHashMap<>();

  /** Creates an empty set, which forgets an aircraft after the given time without a reject. */
  DroppedAircraft(long silenceMaxUs) {
    this.silenceMaxUs = silenceMaxUs;
  }

  /** Returns the warning for the dropped aircraft of one feed. */
  static Sentence warningOf(List<Drop> drops) {
    Sentence named =
        Sentence.of(
            "feed.dropped",
            drops.stream().limit(NAMED_IN_WARNING_MAX).map(Drop::describe).toList());
    return drops.size() > NAMED_IN_WARNING_MAX
        ? named.followedBy(Sentence.of("feed.dropped.more"))
        : named;
  }

  /** Notes a rejected record. Its aircraft may be given as untrusted text. */
  void noteRejected(Reason reason, String aircraft, long nowUs) {
    forgetSilent(nowUs);
    String name = normalise(aircraft.strip());
    Drop before = dropsByName.get(name);
    dropsByName.putLast(
        name,
        before == null
            ? new Drop(name, reason, 1, nowUs, nowUs)
            : new Drop(name, reason, before.count() + 1, before.firstUs(), nowUs));
    if (dropsByName.size() > REMEMBERED_MAX) {
      dropsByName.pollFirstEntry();
    }
  }

  void noteAccepted(TargetReport report) {
    if (report.place() != null && !dropsByName.isEmpty()) {
      dropsByName.remove(report.aircraft());
      if (report.trackNumber() != null) {
        dropsByName.remove("#" + report.trackNumber());
      }
    }
  }

  /** Returns the aircraft that are being dropped, beginning with the earliest. */
  List<Drop> list(long nowUs) {
    forgetSilent(nowUs);
    return dropsByName.values().stream()
        .filter(Drop::isPersistent)
        .sorted(Comparator.comparingLong(Drop::firstUs).thenComparing(Drop::name))
        .limit(LISTED_MAX)
        .toList();
  }

  private void forgetSilent(long nowUs) {
    while (!dropsByName.isEmpty()
        && nowUs - dropsByName.firstEntry().getValue().lastUs() > silenceMaxUs) {
      dropsByName.pollFirstEntry();
    }
  }

  private static String normalise(String text) {
    return ADDRESS.matcher(text).matches()
        ? String.valueOf(new TargetReport.Builder(0).aircraft(text).build().aircraft())
        : UNPRINTABLE
            .matcher(text.substring(0, Math.min(text.length(), NAME_LENGTH_MAX)))
            .replaceAll("?");
  }
}
