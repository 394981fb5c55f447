package hotline.node.service.incident;

import hotline.api.query.LineQueries;
import hotline.api.view.casefile.StatisticViews;
import hotline.line.statistics.CountedPlace;
import hotline.line.statistics.PartyCounts;
import hotline.line.statistics.Report;
import hotline.line.statistics.Week;
import hotline.node.record.LocalRecord;
import hotline.node.service.common.RecordView;
import hotline.text.Sentence;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Builds the line's statistics, which are derived solely from the record. */
public final class StatisticsViews implements LineQueries.StatisticsQueries {
  private final RecordView view;

  public StatisticsViews(RecordView view) {
    this.view = view;
  }

  @Override
  public StatisticViews.Statistics statistics() {
    LocalRecord.JointStatistics jointStatistics = view.statistics();
    return toStatisticsView(jointStatistics.entries(), jointStatistics.report());
  }

  private static StatisticViews.Statistics toStatisticsView(long entryCount, Report report) {
    return new StatisticViews.Statistics(
        entryCount,
        report.answers().stream().map(StatisticsViews::toAnswerTimesView).toList(),
        countsByWeek(report),
        countsByPlace(report));
  }

  private static StatisticViews.AnswerTimes toAnswerTimesView(Report.Answers counts) {
    boolean hasAnswers = counts.answered() > 0;
    return new StatisticViews.AnswerTimes(
        counts.party(),
        counts.kind().displayName(),
        counts.answered(),
        counts.asked() - counts.answered(),
        hasAnswers ? counts.medianMs() : null,
        hasAnswers ? counts.ninetyMs() : null);
  }

  private record WeekAndParty(Week week, String party) implements Comparable<WeekAndParty> {
    @Override
    public int compareTo(WeekAndParty other) {
      int weeks = week.compareTo(other.week);
      return weeks != 0 ? weeks : party.compareTo(other.party);
    }
  }

  private static List<StatisticViews.WeekCount> countsByWeek(Report report) {
    SortedMap<WeekAndParty, PartyCounts> countsByKey = new TreeMap<>();
    SortedMap<WeekAndParty, Long> missedLineChecks = new TreeMap<>();
    for (Report.Activity each : report.activities()) {
      countsByKey.merge(
          new WeekAndParty(each.week(), each.party()), each.figures(), PartyCounts::plus);
    }
    for (Report.Checks each : report.checks()) {
      WeekAndParty key = new WeekAndParty(each.week(), each.party());
      missedLineChecks.merge(key, each.missed(), Long::sum);
      countsByKey.putIfAbsent(key, PartyCounts.NONE);
    }
    SortedMap<WeekAndParty, Report.Conflicts> conflicts = new TreeMap<>();
    report
        .conflicts()
        .forEach(each -> conflicts.put(new WeekAndParty(each.week(), each.party()), each));
    return countsByKey.entrySet().stream()
        .map(each ->
            new StatisticViews.WeekCount(
                each.getKey().week().toString(),
                each.getKey().party(),
                each.getValue().notices(),
                each.getValue().late(),
                each.getValue().crossings(),
                each.getValue().lateCrossings(),
                missedLineChecks.getOrDefault(each.getKey(), 0L),
                each.getValue().claimed(),
                each.getValue().accepted(),
                each.getValue().disputed(),
                each.getValue().withdrawn(),
                toOutcomes(each.getValue().flights(), conflicts.get(each.getKey()))))
        .toList();
  }

  private static StatisticViews.FlightOutcomes toOutcomes(
      long activated, Report.@Nullable Conflicts counts) {
    return counts == null
        ? new StatisticViews.FlightOutcomes(activated, 0, 0, 0, 0, 0)
        : new StatisticViews.FlightOutcomes(
            activated,
            counts.wilco(),
            counts.unable(),
            counts.arranged(),
            counts.overtaken(),
            counts.disputes());
  }

  private record PlaceAndParty(CountedPlace place, String party)
      implements Comparable<PlaceAndParty> {
    @Override
    public int compareTo(PlaceAndParty other) {
      int places = place.compareTo(other.place);
      return places != 0 ? places : party.compareTo(other.party);
    }
  }

  private static List<StatisticViews.PlaceCount> countsByPlace(Report report) {
    SortedMap<PlaceAndParty, PartyCounts> countsByKey = new TreeMap<>();
    for (Report.Activity each : report.activities()) {
      countsByKey.merge(
          new PlaceAndParty(each.place(), each.party()), each.figures(), PartyCounts::plus);
    }
    return countsByKey.entrySet().stream()
        .map(each ->
            new StatisticViews.PlaceCount(
                placeName(each.getKey().place()),
                each.getKey().party(),
                each.getValue().notices(),
                each.getValue().claimed()))
        .toList();
  }

  private static Sentence placeName(CountedPlace place) {
    return switch (place.sort()) {
      case ZONE -> Sentence.verbatim(place.name());
      case NEAR -> Sentence.of("exhibit-text.near", place.name());
      case NOWHERE -> Sentence.of("exhibit-text.elsewhere");
    };
  }
}
