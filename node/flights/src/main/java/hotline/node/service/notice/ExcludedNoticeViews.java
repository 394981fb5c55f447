package hotline.node.service.notice;

import hotline.api.alarm.WarningKind;
import hotline.api.query.LineQueries;
import hotline.api.view.NoticeStatus;
import hotline.api.view.TermsViews;
import hotline.api.view.Views;
import hotline.line.body.NoticeState;
import hotline.line.notice.ExcludedNotices;
import hotline.line.notice.Notice;
import hotline.node.base.Micros;
import hotline.node.service.common.NoticeText;
import hotline.node.service.common.ViewContext;
import hotline.text.Sentence;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Lists the notices that are active or about to begin, but that a party's status does not allow,
 * because of a suspension or a condition.
 */
public final class ExcludedNoticeViews implements LineQueries.ExcludedNoticeQueries {
  /** The maximum number of notices that the warning about excluded notices names. */
  private static final int NOTICES_NAMED_IN_WARNING_MAX = 5;

  private final ViewContext context;

  public ExcludedNoticeViews(ViewContext context) {
    this.context = context;
  }

  private ExcludedNotices excludedNoticesAt(long nowUs) {
    return context.read(state ->
        state
            .terms()
            .map(terms ->
                ExcludedNotices.computeAt(
                    nowUs,
                    state.notices(),
                    state.statuses(),
                    terms,
                    state.agreement().mode().orElseThrow()))
            .orElse(new ExcludedNotices(OptionalLong.empty(), List.of(), 0, List.of())));
  }

  @Override
  public TermsViews.Outside excludedNotices() {
    long nowUs = Micros.fromInstant(context.view().instant());
    ExcludedNotices found = excludedNoticesAt(nowUs);
    return new TermsViews.Outside(
        found.sinceUs().isEmpty() ? null : Micros.toInstant(found.sinceUs().getAsLong()),
        toViews(found.outside(), nowUs),
        found.unlistedCount(),
        toViews(found.again(), nowUs));
  }

  private List<TermsViews.OutsideNotice> toViews(List<ExcludedNotices.Item> items, long nowUs) {
    return items.stream().map(each -> toView(each, nowUs)).toList();
  }

  private TermsViews.OutsideNotice toView(ExcludedNotices.Item item, long nowUs) {
    Notice notice = item.notice();
    return new TermsViews.OutsideNotice(
        notice.entity().hex(),
        NoticeText.shortReference(notice.entity()),
        notice.party(),
        notice.party().equals(context.party()),
        Math.toIntExact(notice.version()),
        NoticeStatus.valueOf(notice.state().name()),
        Micros.toInstant(notice.startUs()),
        Micros.toInstant(notice.endUs()),
        notice.state() != NoticeState.ACCEPTED || notice.startUs() <= nowUs,
        item.reasons().stream().map(this::toView).toList());
  }

  private TermsViews.OutsideReason toView(ExcludedNotices.Reason reason) {
    return new TermsViews.OutsideReason(
        reason.status().party(),
        reason.status().party().equals(context.party()),
        reason.status().statement().toString(),
        Micros.toInstant(reason.status().effectiveUs()),
        reason.explanation());
  }

  /**
   * Returns the warning that every page shows while a party's suspension or condition excludes an
   * active or imminent notice.
   */
  Optional<Views.Trouble> excludedNoticesWarning() {
    ExcludedNotices found = excludedNoticesAt(Micros.fromInstant(context.view().instant()));
    if (found.outside().isEmpty()) {
      return Optional.empty();
    }
    long excludedCount = found.outside().size() + found.unlistedCount();
    List<Sentence> namedNotices =
        found.outside().stream()
            .limit(NOTICES_NAMED_IN_WARNING_MAX)
            .map(ExcludedNotices.Item::notice)
            .map(each ->
                Sentence.of(
                    "notice.of-party", NoticeText.shortReference(each.entity()), each.party()))
            .toList();
    long sinceUs =
        found.outside().stream()
            .flatMap(each -> each.reasons().stream())
            .mapToLong(each -> each.status().effectiveUs())
            .max()
            .orElseThrow();
    return Optional.of(
        new Views.Trouble(
            Micros.toInstant(sinceUs),
            WarningKind.NOTICES_OUTSIDE,
            Sentence.of("notice.outside", excludedCount, namedNotices)));
  }

  /**
   * Returns the given warnings, plus a warning if a party's suspension or condition excludes an
   * active or imminent notice.
   */
  public List<Views.Trouble> withExcludedNoticeWarning(List<Views.Trouble> warnings) {
    return Stream.concat(warnings.stream(), excludedNoticesWarning().stream()).toList();
  }
}
