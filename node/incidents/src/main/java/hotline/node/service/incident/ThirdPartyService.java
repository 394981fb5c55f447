package hotline.node.service.incident;

import hotline.api.Reply;
import hotline.api.query.LineQueries;
import hotline.api.request.ThirdPartyRequest;
import hotline.api.view.casefile.GuestRole;
import hotline.api.view.casefile.GuestViews;
import hotline.api.view.casefile.Reachability;
import hotline.api.view.casefile.RelayState;
import hotline.line.base.NoticeRef;
import hotline.line.body.ThirdPartyBody;
import hotline.line.body.ThirdPartyBody.To;
import hotline.line.body.ThirdPartyBody.What;
import hotline.line.party.ThirdParty;
import hotline.line.party.WitnessParty;
import hotline.line.rule.Refusals;
import hotline.line.terms.Terms;
import hotline.line.thirdparty.Relay;
import hotline.line.thirdparty.ThirdPartyReach;
import hotline.node.base.RuleRefusals;
import hotline.node.record.LocalRecord;
import hotline.node.record.host.Host;
import hotline.node.service.common.AttributionViews;
import hotline.node.service.common.InputParser;
import hotline.node.service.common.NoticeText;
import hotline.node.service.common.SigningContext;
import hotline.node.service.notice.NoticeService;
import hotline.record.note.Checkpoint;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Builds the views of third parties, observers and witnesses, and executes the requests that
 * concern third parties.
 */
public final class ThirdPartyService implements LineQueries.ThirdPartyQueries {
  private static final int LISTED_RELAYS_MAX = 10_000;

  private final SigningContext context;
  private final LocalRecord record;
  private final Optional<Host> host;
  private final NoticeService noticeService;
  private final AttributionViews attributionViews;

  public ThirdPartyService(
      SigningContext context,
      LocalRecord record,
      Optional<Host> host,
      NoticeService noticeService) {
    this.context = context;
    this.record = record;
    this.host = host;
    this.noticeService = noticeService;
    attributionViews = new AttributionViews(context);
  }

  @Override
  public List<GuestViews.ThirdParty> thirdParties() {
    return context.terms().map(Terms::thirdParties).orElse(List.of()).stream()
        .map(each ->
            new GuestViews.ThirdParty(
                each.name(),
                each.title(),
                context.parties().stream().map(party -> toReachabilityView(party, each)).toList()))
        .toList();
  }

  private GuestViews.Reach toReachabilityView(String party, ThirdParty thirdParty) {
    Optional<ThirdPartyReach> latest =
        context.read(state -> state.thirdParties().findReachability(party, thirdParty.name()));
    return new GuestViews.Reach(
        party,
        attributionViews.isOwnParty(party),
        latest
            .map(each -> each.content().can() ? Reachability.CAN : Reachability.CANNOT)
            .orElse(Reachability.UNKNOWN),
        latest.map(each -> each.content().words()).orElse(""),
        latest.map(each -> attributionViews.toView(each.said())).orElse(null));
  }

  @Override
  public List<GuestViews.Guest> observersAndWitnesses() {
    List<GuestViews.Guest> all = new ArrayList<>();
    context
        .terms()
        .ifPresent(terms -> {
          terms
              .observers()
              .forEach(each ->
                  all.add(
                      new GuestViews.Guest(
                          GuestRole.OBSERVER,
                          each.name(),
                          each.title(),
                          each.key().id().toString(),
                          null)));
          terms
              .witnesses()
              .forEach(each ->
                  all.add(
                      new GuestViews.Guest(
                          GuestRole.WITNESS,
                          each.name(),
                          each.title(),
                          each.cosignerKey().id().toString(),
                          entryCountCosignedBy(each))));
        });
    return all;
  }

  /**
   * Returns the number of entries in the latest checkpoint that the witness is known to have
   * cosigned. Returns null if there is no such checkpoint, or if the view shows a past instant.
   */
  private @Nullable Long entryCountCosignedBy(WitnessParty witness) {
    if (context.view().pastInstant().isPresent()) {
      return null;
    }
    if (host.isPresent()) {
      return host.get().sizeCosignedByWitness(witness.name()).orElse(null);
    }
    String name = context.genesis().cosignerName(witness.name());
    return record.entries().published().stream()
        .filter(note -> note.signatures().stream().anyMatch(line -> line.name().equals(name)))
        .map(note -> Checkpoint.of(note).size())
        .findFirst()
        .orElse(null);
  }

  @Override
  public List<GuestViews.Relay> relays(int limit) {
    return context
        .read(state -> state.thirdParties().latestRelays(Math.clamp(limit, 1, LISTED_RELAYS_MAX)))
        .stream()
        .map(this::toRelayView)
        .toList();
  }

  private GuestViews.Relay toRelayView(Relay relay) {
    ThirdPartyBody.Relay content = relay.content();
    return new GuestViews.Relay(
        attributionViews.toView(relay.said()),
        switch (content.what()) {
          case What.Message(StatementId id) -> id.toString();
          case What.Declared(NoticeRef notice) -> NoticeText.shortReference(notice.entity());
        },
        content.what() instanceof What.Declared,
        switch (content.to()) {
          case To.ThirdParty(String name) -> name;
          case To.Unit(String name) -> name;
        },
        RelayState.valueOf(content.step().name()),
        content.words().orElse(""));
  }

  public Reply submit(ThirdPartyRequest request) {
    return InputParser.parseAndSubmit(context, _ -> buildStatementBody(request));
  }

  private ThirdPartyBody buildStatementBody(ThirdPartyRequest request) {
    return switch (request) {
      case ThirdPartyRequest.Reach(String name, boolean can, String words) ->
          new ThirdPartyBody.Reach(name.strip(), can, words.strip());
      case ThirdPartyRequest.Relay relay ->
          new ThirdPartyBody.Relay(
              parseRelaySubject(relay),
              resolveRelayRecipient(relay.to().strip()),
              ThirdPartyBody.Step.valueOf(relay.state().name()),
              InputParser.nonBlankText(relay.words()));
    };
  }

  private What parseRelaySubject(ThirdPartyRequest.Relay request) {
    Optional<String> message = InputParser.nonBlankText(request.message());
    Optional<String> notice = InputParser.nonBlankText(request.notice());
    InputParser.requireExactlyOne(
        Sentence.of("reply.relay-subject"), List.of(message.isPresent(), notice.isPresent()));
    return message.isPresent()
        ? new What.Message(InputParser.parseStatementId(message.get(), Refusals.MESSAGE_UNKNOWN))
        : new What.Declared(
            noticeService
                .findLatestNoticeRef(notice.orElseThrow())
                .orElseThrow(
                    () -> RuleRefusals.toException(Refusals.NOTICE_UNKNOWN, notice.orElseThrow())));
  }

  /**
   * Returns the recipient of a relayed message or notice. If the terms have a third party with this
   * name, that is the recipient. Any other name is taken to be one of this party's own units.
   */
  private To resolveRelayRecipient(String name) {
    return context.terms().filter(terms -> terms.thirdParty(name).isPresent()).isPresent()
        ? new To.ThirdParty(name)
        : new To.Unit(name);
  }
}
