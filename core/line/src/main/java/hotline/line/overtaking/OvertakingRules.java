package hotline.line.overtaking;

import hotline.line.agreement.Agreement;
import hotline.line.agreement.ChainEffect;
import hotline.line.base.Correction;
import hotline.line.base.EntityId;
import hotline.line.body.Body;
import hotline.line.body.ChannelState;
import hotline.line.body.NoticeBody;
import hotline.line.body.NoticeState;
import hotline.line.body.Scope;
import hotline.line.body.StatusBody;
import hotline.line.body.WatchBody;
import hotline.line.notice.Notice;
import hotline.line.notice.NoticeEffect;
import hotline.line.rule.Effect;
import hotline.line.rule.OrderedStatement;
import hotline.line.rule.Refusals;
import hotline.line.rule.Ruling;
import hotline.line.status.ChannelStatus;
import hotline.line.status.Offer;
import hotline.line.status.Scopes;
import hotline.line.status.StatusEffect;
import hotline.line.status.Statuses;
import hotline.line.watch.Watch;
import hotline.line.watch.WatchEffect;
import hotline.record.statement.Basis;
import hotline.record.statement.Chain;
import hotline.record.statement.Claim;
import hotline.record.statement.Header;
import hotline.record.statement.Incarnation;
import hotline.record.statement.Mode;
import hotline.record.statement.StatementId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The rule for overtaken statements, and the state that it needs. This class is not thread-safe.
 *
 * <p>A statement is overtaken if its party has changed the same subject, from another chain, at or
 * after the statement's basis. From rules version 3, an overtaken statement is refused if it
 * relaxes anything. Older rules accept it, so this class reports the suspensions that were lifted
 * in this way. Its state is derived from the effects, and is not part of any outcome.
 */
public final class OvertakingRules {
  /** The maximum number of undone suspensions, and of overtaken offers, retained per party. */
  private static final int RETAINED_PER_PARTY_MAX = 128;

  private record Post(String name, Mode mode) {}

  /** The identity, position and origin of a statement. */
  private record Origin(
      StatementId id, String party, Incarnation chain, long basisSize, long index) {
    static Origin of(StatementId id, Header header, long index) {
      Basis basis = header.basis();
      Chain chain = header.chain();
      return new Origin(
          id, chain.party(), chain.incarnation(), basis == null ? 0 : basis.size(), index);
    }
  }

  private static final class PartyChanges {
    final LastChanges<Scope> statuses = new LastChanges<>();
    final LastChanges<EntityId> notices = new LastChanges<>();
    final LastChanges<Post> watches = new LastChanges<>();

    /** The basis size of each overtaken statement that has restored the line, or still can. */
    final SequencedMap<StatementId, Long> overtakenBasisSizes = new LinkedHashMap<>();

    final List<UndoneSuspension> undone = new ArrayList<>();
  }

  private final Map<String, PartyChanges> changesByParty = new TreeMap<>();
  private final Agreement agreement;
  private final Statuses statuses;

  /** The statement whose effects are being applied. */
  private @Nullable Origin current;

  public OvertakingRules(Agreement agreement, Statuses statuses) {
    this.agreement = agreement;
    this.statuses = statuses;
  }

  /**
   * Returns a refusal if the statement relaxes something and is overtaken, and the rules in force
   * refuse such statements.
   *
   * @param effects the effects that the statement would have if it were accepted
   */
  public Optional<Ruling.Refused> check(OrderedStatement ordered, Body body, List<Effect> effects) {
    if (!ordered.rules().has(Correction.OVERTAKEN) || !isRelaxation(body)) {
      return Optional.empty();
    }
    PartyChanges changes = changesByParty.get(ordered.party());
    if (changes == null) {
      return Optional.empty();
    }
    Origin origin = Origin.of(ordered.id(), ordered.statement().header(), ordered.index());
    long index =
        switch (body) {
          case StatusBody.State state -> lastStatusIndex(changes, origin, state.scope());
          case StatusBody.Offer offer -> lastStatusIndex(changes, origin, offer.scope());
          case StatusBody.Accept accept ->
              lastStatusIndex(
                  changes, origin, statuses.offer(accept.offer()).orElseThrow().scope());
          case WatchBody watch ->
              changes.watches.lastIndexOutside(
                  origin.chain(), new Post(watch.post(), ordered.mode()));
          default -> changes.notices.lastIndexOutside(origin.chain(), changedNotice(effects));
        };
    return index >= origin.basisSize()
        ? Optional.of(Refusals.OVERTAKEN.refuse(index))
        : Optional.empty();
  }

  private static boolean isRelaxation(Body body) {
    return switch (body) {
      case StatusBody.State state -> state.state() == ChannelState.IN_FORCE;
      case NoticeBody.ChangeState change -> change.state() == NoticeState.ACTIVATED;
      case StatusBody.Offer _, StatusBody.Accept _, NoticeBody.End _, WatchBody _ -> true;
      default -> false;
    };
  }

  /** Returns the id under which the notice is stored, which can differ from that in the body. */
  private static EntityId changedNotice(List<Effect> effects) {
    return effects.getFirst() instanceof NoticeEffect.Moved moved
        ? moved.entity()
        : ((NoticeEffect.Ended) effects.getFirst()).entity();
  }

  private long lastStatusIndex(PartyChanges changes, Origin origin, Scope scope) {
    return changes.statuses.lastIndexOfAnyOutside(origin.chain(), each -> overlap(each, scope));
  }

  private boolean overlap(Scope one, Scope other) {
    return Scopes.mayOverlap(one, other, agreement.termsInForce().orElseThrow().terms());
  }

  /** Takes note of an effect. It must be called before the effect is applied to the statuses. */
  public void beforeEffect(Effect effect) {
    if (effect instanceof ChainEffect.Advanced(Claim claim, long index)) {
      current = Origin.of(claim.id(), claim.header(), index);
      return;
    }
    Origin origin = current;
    if (origin == null) {
      return;
    }
    switch (effect) {
      case NoticeEffect.Declared(Notice notice) ->
          changesOf(origin.party()).notices.add(notice.entity(), origin.chain(), origin.index());
      case NoticeEffect.Moved moved ->
          changesOf(origin.party()).notices.add(moved.entity(), origin.chain(), origin.index());
      case NoticeEffect.Ended ended -> changesOf(origin.party()).notices.remove(ended.entity());
      case WatchEffect.WatchChanged(Watch watch) ->
          changesOf(origin.party())
              .watches
              .add(new Post(watch.post(), watch.mode()), origin.chain(), origin.index());
      case StatusEffect.OfferChanged(Offer offer)
          when offer.id().equals(origin.id())
              || offer.acceptances().stream()
                  .anyMatch(each -> each.statement().equals(origin.id())) ->
          rememberIfOvertaken(origin, offer.scope());
      case StatusEffect.StatusChanged(ChannelStatus status) -> onStatusChanged(origin, status);
      default -> {}
    }
  }

  private PartyChanges changesOf(String party) {
    return changesByParty.computeIfAbsent(party, _ -> new PartyChanges());
  }

  private void rememberIfOvertaken(Origin origin, Scope scope) {
    PartyChanges changes = changesOf(origin.party());
    if (lastStatusIndex(changes, origin, scope) >= origin.basisSize()) {
      changes.overtakenBasisSizes.put(origin.id(), origin.basisSize());
      if (changes.overtakenBasisSizes.size() > RETAINED_PER_PARTY_MAX) {
        changes.overtakenBasisSizes.pollFirstEntry();
      }
    }
  }

  private void onStatusChanged(Origin origin, ChannelStatus status) {
    PartyChanges changes = changesOf(status.party());
    boolean isRestoration = status.state() == ChannelState.IN_FORCE;
    if (status.statement().equals(origin.id())) {
      if (isRestoration) {
        rememberIfOvertaken(origin, status.scope());
      }
      changes.statuses.add(status.scope(), origin.chain(), origin.index());
    }
    Long overtakenBasisSize = changes.overtakenBasisSizes.remove(status.statement());
    if (overtakenBasisSize == null) {
      changes.undone.removeIf(each -> status.scope().includes(each.suspension().scope()));
      return;
    }
    for (ChannelStatus suspension : standingSuspensions(status.party())) {
      if (suspension.index() >= overtakenBasisSize && overlap(suspension.scope(), status.scope())) {
        changes.undone.removeIf(each -> each.suspension().scope().equals(suspension.scope()));
        changes.undone.add(new UndoneSuspension(suspension, status));
      }
    }
    while (changes.undone.size() > RETAINED_PER_PARTY_MAX) {
      changes.undone.removeFirst();
    }
  }

  /** Returns a party's suspensions that no later status with immediate effect has replaced. */
  private List<ChannelStatus> standingSuspensions(String party) {
    List<ChannelStatus> standing = new ArrayList<>();
    for (ChannelStatus status : statuses.statusesDeclaredBy(party)) {
      if (!status.isAnnouncedInAdvance()) {
        standing.removeIf(earlier -> status.scope().includes(earlier.scope()));
      }
      if (status.state() == ChannelState.SUSPENDED) {
        standing.add(status);
      }
    }
    return standing;
  }

  /**
   * Returns the suspensions that an overtaken statement has lifted, and whose party has not set the
   * status of that scope since.
   */
  public List<UndoneSuspension> undoneSuspensions() {
    return changesByParty.values().stream().flatMap(each -> each.undone.stream()).toList();
  }
}
