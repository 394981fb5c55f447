package hotline.node.service.report;

import hotline.api.view.DayReportViews.ReportedRestriction;
import hotline.api.view.DayReportViews.RestrictionKind;
import hotline.api.view.KeepOutViews;
import hotline.api.view.MessagingViews.Message;
import hotline.line.body.ChannelState;
import hotline.line.body.Kind;
import hotline.line.message.LiftText;
import hotline.line.status.ChannelStatus;
import hotline.line.status.Statuses;
import hotline.node.base.Micros;
import hotline.node.record.LocalRecord;
import hotline.node.service.common.ViewContext;
import hotline.node.service.message.MessageViews;
import hotline.text.Sentence;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Finds the STOPs, keep-outs and suspensions that were issued or in effect on a day. */
record DayRestrictions(ViewContext context, LocalRecord record, MessageViews messages, Day day) {
  /**
   * Returns the restrictions in no order. The day's entries are searched too, because a flood of
   * messages can push a lifted STOP out of the state.
   */
  Stream<ReportedRestriction> find(long entriesMax) throws IOException {
    List<Message> retained = messages.stopsBefore(day.end());
    Set<String> ids = retained.stream().map(Message::id).collect(Collectors.toSet());
    Map<String, List<Message>> details =
        retained.reversed().stream()
            .collect(Collectors.groupingBy(it -> Objects.toString(it.understood().detailsOf())));
    Stream<Message> evicted =
        LongStream.range(record.sizeAt(day.start()), record.sizeAt(day.end()))
            .limit(entriesMax)
            .boxed()
            .flatMap(index -> record.statement(index).stream())
            .filter(each ->
                Kind.ofCode(each.header().kind())
                    .filter(LiftText::staysInEffectUntilLifted)
                    .isPresent())
            .map(each -> each.id().toString())
            .filter(id -> !ids.contains(id))
            .flatMap(id -> messages.message(id).stream());

    return Stream.concat(
        context.currentAndFormerParties().stream()
            .flatMap(it -> context.read(state -> suspensionsOf(it, state.statuses())).stream()),
        Stream.concat(retained.stream(), evicted)
            .filter(each -> each.mode().name().equals(context.config().mode().name()))
            .filter(each -> !ids.contains(each.understood().detailsOf()))
            .flatMap(it -> toView(it, details.getOrDefault(it.id(), List.of())).stream()));
  }

  /** Describes a message together with those that add details to it. */
  private Optional<ReportedRestriction> toView(Message stop, List<Message> details) {
    KeepOutViews.KeepOutArea area = stop.understood().keepOut();
    Instant end =
        Optional.ofNullable(stop.understood().replacedBy())
            .flatMap(messages::message)
            .map(Message::signed)
            .orElse(stop.understood().lifted());
    boolean wasInEffect =
        day.overlaps(stop.signed(), end)
            && (area == null || day.overlaps(area.start(), area.end()));
    if (!wasInEffect && !Day.of(stop.signed()).equals(day)) {
      return Optional.empty();
    }
    List<String> texts =
        Stream.concat(Stream.of(stop), details.stream())
            .map(each -> Objects.toString(each.textWithoutDetailsNote(), ""))
            .toList();
    return Optional.of(
        new ReportedRestriction(
            area == null ? RestrictionKind.valueOf(stop.kind().name()) : RestrictionKind.KEEP_OUT,
            stop.from(),
            stop.signed(),
            end,
            area == null ? Sentence.join(" ", texts) : area.words(),
            stop.answers()));
  }

  /** A suspension ends with the first status of its party that displaces it. */
  private List<ReportedRestriction> suspensionsOf(String party, Statuses statuses) {
    List<ChannelStatus> all = statuses.statusesDeclaredBy(party);
    List<ReportedRestriction> found = new ArrayList<>();
    for (ChannelStatus each : all) {
      LongPredicate isInEffect = atUs -> statuses.statusesInEffectAt(party, atUs).contains(each);
      if (each.state() != ChannelState.SUSPENDED || !isInEffect.test(each.effectiveUs())) {
        continue;
      }
      Instant start = Micros.toInstant(each.effectiveUs());
      Instant end =
          all.stream()
              .map(ChannelStatus::effectiveUs)
              .filter(atUs -> atUs > each.effectiveUs() && !isInEffect.test(atUs))
              .min(Comparator.naturalOrder())
              .map(Micros::toInstant)
              .orElse(null);
      if (day.overlaps(start, end)) {
        found.add(
            new ReportedRestriction(
                RestrictionKind.SUSPENSION, party, start, end, describe(each), List.of()));
      }
    }
    return found;
  }

  private static Sentence describe(ChannelStatus status) {
    Object scope =
        status.scope().isWholeLine()
            ? Sentence.of("condition.whole-line")
            : Stream.concat(status.scope().zone().stream(), status.scope().category().stream())
                .toList();
    return Sentence.join(" · ", List.of(scope, status.words()));
  }
}
