package hotline.line.notice;

import hotline.airspace.Extent;
import hotline.line.agreement.Agreement;
import hotline.line.agreement.TermsInForce;
import hotline.line.base.Correction;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.base.RulesVersion;
import hotline.line.body.NoticeBody;
import hotline.line.body.NoticeState;
import hotline.line.notice.NoticeEffect.Declared;
import hotline.line.notice.NoticeEffect.Disputed;
import hotline.line.notice.NoticeEffect.Ended;
import hotline.line.notice.NoticeEffect.Moved;
import hotline.line.notice.NoticeEffect.NextCounts;
import hotline.line.notice.NoticeEffect.NoticeMeets;
import hotline.line.rule.OrderedStatement;
import hotline.line.rule.Refusals;
import hotline.line.rule.Ruling;
import hotline.line.status.Statuses;
import hotline.line.terms.Terms;
import hotline.record.statement.Mode;
import hotline.text.Sentence;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides on statements about notices, and holds the resulting state.
 *
 * <p><b>Staleness.</b> A declaration or activation is refused as stale if it was signed without
 * knowledge of a relevant entry by another party; see {@link Staleness}. The second attempt is not
 * refused for this reason.
 *
 * <p><b>Limits.</b> A party's live notices may use {@link #LIVE_NOTICE_BYTES_PER_PARTY_MAX} bytes
 * of memory, and only summaries of recently ended notices are retained. Rules version 1 limits the
 * numbers of notices and extents instead.
 *
 * <p>This class is not thread-safe.
 */
public final class NoticeRules implements Notices {
  /**
   * The maximum memory for the live notices of one party, in bytes. It is enough for 40,000
   * ordinary notices.
   */
  static final long LIVE_NOTICE_BYTES_PER_PARTY_MAX = 40L << 20;

  /** The maximum number of live notices per party under rules version 1. */
  static final int LIVE_NOTICES_MAX = 1_000_000;

  /** The maximum number of extents in one party's live notices under rules version 1. */
  static final int LIVE_EXTENTS_MAX = 8_000_000;

  /**
   * The maximum number of other parties' notices that one notice may overlap under rules version 1.
   */
  static final int OVERLAPPING_NOTICES_MAX = 10_000;

  private final SequencedMap<EntityId, Notice> liveNotices = new LinkedHashMap<>();
  private final NoticeIndex spatialIndex = new NoticeIndex();
  private final RecentNoticeChanges recentChanges =
      new RecentNoticeChanges(liveNotices, spatialIndex);
  private final Staleness staleness = new Staleness();
  private final Disputes disputes;
  private final NoticeIds noticeIds;

  private final Map<String, QuotaUsage> quotaUsageByParty = new TreeMap<>();

  /**
   * The number of a party's live notices, the number of their extents, and their estimated memory
   * in bytes.
   */
  private record QuotaUsage(int noticeCount, int extentCount, long bytes) {
    private static final QuotaUsage NONE = new QuotaUsage(0, 0, 0);

    private static QuotaUsage of(@Nullable Notice notice) {
      return notice == null
          ? NONE
          : new QuotaUsage(1, notice.extents().size(), notice.estimateHeapBytes());
    }

    private QuotaUsage plus(QuotaUsage delta) {
      return new QuotaUsage(
          noticeCount + delta.noticeCount, extentCount + delta.extentCount, bytes + delta.bytes);
    }

    private QuotaUsage minus(QuotaUsage delta) {
      return new QuotaUsage(
          noticeCount - delta.noticeCount, extentCount - delta.extentCount, bytes - delta.bytes);
    }
  }

  public NoticeRules(Agreement agreement) {
    this.disputes = new Disputes(agreement, liveNotices);
    this.noticeIds = new NoticeIds(agreement, liveNotices);
  }

  /** Decides whether to accept a statement, without changing any state. */
  public Ruling decide(
      OrderedStatement ordered, NoticeBody body, TermsInForce terms, Statuses statuses) {
    return switch (body) {
      case NoticeBody.Declare declare -> decideDeclaration(ordered, declare, terms, statuses);
      case NoticeBody.ChangeState change -> decideStateChange(ordered, change, terms, statuses);
      case NoticeBody.End end -> decideEnd(ordered, end, terms.terms());
      case NoticeBody.Dispute dispute -> decideDispute(ordered, dispute, terms.terms());
    };
  }

  private Ruling decideDeclaration(
      OrderedStatement ordered, NoticeBody.Declare body, TermsInForce terms, Statuses statuses) {
    EntityId entity = noticeIds.resolveStoredNoticeId(ordered, body.entity());
    Notice current = liveNotices.get(entity);
    Notice notice =
        Notice.fromDeclaration(
                body,
                ordered.party(),
                ordered.mode(),
                ordered.signedAtUs(),
                ordered.index(),
                current)
            .withIdAndInternedNames(
                entity,
                intern(terms.terms().partyNames(), ordered.party()),
                intern(terms.terms().categories(), body.category()));
    Optional<Ruling.Refused> refused =
        current == null
            ? checkFirstVersion(ordered, body, entity, terms.terms())
            : checkOwnerAndMode(ordered, current)
                .or(() -> checkNextVersion(body, current.version() + 1));
    refused =
        refused
            .or(() -> ExtentRules.check(ordered, body, terms.terms()))
            .or(() -> checkLiveNoticeQuota(ordered, current, notice));
    if (refused.isPresent()) {
      return refused.get();
    }
    return ordered.rules().has(Correction.MEETINGS)
        ? Ruling.refusalOrElse(
            checkNotStale(ordered, notice, terms, statuses),
            () -> Ruling.grant(new Declared(notice)))
        : decideDeclarationUnderRulesV1(ordered, notice, terms, statuses);
  }

  /**
   * Returns the element of {@code sharedInstances} that equals {@code text}, or else {@code text}
   * itself. This lets all notices share one copy of each party and category name.
   */
  private static String intern(Collection<String> sharedInstances, String text) {
    return sharedInstances.stream().filter(text::equals).findFirst().orElse(text);
  }

  /**
   * Decides on a declaration under rules version 1. That version lists all overlapping notices in
   * the outcome, and refuses a notice that overlaps too many others.
   */
  private Ruling decideDeclarationUnderRulesV1(
      OrderedStatement ordered, Notice notice, TermsInForce terms, Statuses statuses) {
    List<Notice> overlapping = findOverlapping(notice, datumMarginFt(terms.terms()));
    return overlapping.size() > OVERLAPPING_NOTICES_MAX
        ? Refusals.MEETS_TOO_MANY.refuse(OVERLAPPING_NOTICES_MAX)
        : Ruling.refusalOrElse(
            staleness.check(
                ordered,
                notice,
                terms,
                statuses,
                basisSize -> findNoticeDeclaredAfterBasis(overlapping, basisSize)),
            () ->
                Ruling.grant(
                    new Declared(notice),
                    new NoticeMeets(
                        notice.versionRef(),
                        overlapping.stream().map(Notice::versionRef).toList())));
  }

  private Optional<Ruling.Refused> checkNotStale(
      OrderedStatement ordered, Notice notice, TermsInForce terms, Statuses statuses) {
    long marginFt = datumMarginFt(terms.terms());
    return staleness.check(
        ordered,
        notice,
        terms,
        statuses,
        ordered.rules().has(Correction.STALE)
            ? basisSize -> recentChanges.findOverlapChangedAfterBasis(notice, basisSize, marginFt)
            : basisSize ->
                findNoticeDeclaredAfterBasis(findOverlapping(notice, marginFt), basisSize));
  }

  private static Optional<Notice> findNoticeDeclaredAfterBasis(
      List<Notice> overlapping, long basisSize) {
    return overlapping.stream().filter(other -> other.index() >= basisSize).findFirst();
  }

  /**
   * Returns a refusal if the declaration is not a valid first version of a notice. {@code entity}
   * is the id under which the notice would be stored.
   */
  private Optional<Ruling.Refused> checkFirstVersion(
      OrderedStatement ordered, NoticeBody.Declare body, EntityId entity, Terms terms) {
    Optional<String> owner = noticeIds.partyUsingId(entity);
    if (owner.filter(ordered.party()::equals).isPresent()) {
      return Optional.of(Refusals.NOTICE_ENDED.refuse());
    }
    return owner
        .or(() -> NoticeIds.findReservingParty(ordered, body.entity(), terms))
        .or(() -> body.version() == 1 ? Optional.empty() : noticeIds.partyUsingId(body.entity()))
        .map(Refusals.NOT_OWNER::refuse)
        .or(() -> checkNextVersion(body, 1));
  }

  private static Optional<Ruling.Refused> checkNextVersion(
      NoticeBody.Declare body, long expectedVersion) {
    return body.version() == expectedVersion
        ? Optional.empty()
        : Optional.of(Refusals.VERSION_NOT_NEXT.refuse(expectedVersion));
  }

  private Optional<Ruling.Refused> checkLiveNoticeQuota(
      OrderedStatement ordered, @Nullable Notice currentVersion, Notice newVersion) {
    QuotaUsage newUsage =
        quotaUsageByParty
            .getOrDefault(ordered.party(), QuotaUsage.NONE)
            .plus(QuotaUsage.of(newVersion))
            .minus(QuotaUsage.of(currentVersion));
    boolean fits =
        ordered.rules().has(Correction.NOTICE_BYTES)
            ? newUsage.bytes() <= LIVE_NOTICE_BYTES_PER_PARTY_MAX
                || (currentVersion != null
                    && newVersion.estimateHeapBytes() <= currentVersion.estimateHeapBytes())
            : newUsage.noticeCount() <= LIVE_NOTICES_MAX
                && newUsage.extentCount() <= LIVE_EXTENTS_MAX;
    return fits ? Optional.empty() : Optional.of(Refusals.TOO_MANY_NOTICES.refuse());
  }

  private Ruling decideStateChange(
      OrderedStatement ordered,
      NoticeBody.ChangeState body,
      TermsInForce terms,
      Statuses statuses) {
    Notice current = noticeIds.findReferencedNotice(ordered, body, terms.terms());
    if (current == null) {
      return refuseEndedOrUnknownNotice(ordered, body);
    }
    Optional<Ruling.Refused> refused =
        checkOwnerAndMode(ordered, current).or(() -> checkCurrentVersion(body, current));
    if (refused.isPresent()) {
      return refused.get();
    }
    if (!current.state().allowedNextStates().contains(body.state())) {
      return Refusals.WRONG_TRANSITION.refuse(
          Sentence.displayNameOf("refused.notice", current.state()),
          Sentence.displayNameOf("refused.notice", body.state()));
    }
    if (body.state() == NoticeState.ACTIVATED) {
      Optional<Ruling.Refused> staleRefusal = checkNotStale(ordered, current, terms, statuses);
      if (staleRefusal.isPresent()) {
        return staleRefusal.get();
      }
    }
    return Ruling.grant(new Moved(current.entity(), body.state(), ordered.index()));
  }

  private Ruling decideEnd(OrderedStatement ordered, NoticeBody.End body, Terms terms) {
    Notice current = noticeIds.findReferencedNotice(ordered, body, terms);
    if (current == null) {
      return refuseEndedOrUnknownNotice(ordered, body);
    }
    return Ruling.refusalOrElse(
        checkOwnerAndMode(ordered, current).or(() -> checkCurrentVersion(body, current)),
        () -> Ruling.grant(new Ended(current.entity(), ordered.index(), ordered.signedAtUs())));
  }

  private Ruling decideDispute(OrderedStatement ordered, NoticeBody.Dispute body, Terms terms) {
    Notice current = noticeIds.findReferencedNotice(ordered, body, terms);
    if (current == null) {
      return refuseEndedOrUnknownNotice(ordered, body);
    }
    if (current.party().equals(ordered.party())) {
      return Refusals.OWN_NOTICE.refuse();
    }
    Optional<Ruling.Refused> modeRefusal = ordered.checkModeIfRulesRequire(current.mode());
    if (modeRefusal.isPresent()) {
      return modeRefusal.get();
    }
    if (body.version() > current.version()) {
      return Refusals.NOTICE_UNKNOWN.refuse(current.entity());
    }
    Dispute dispute =
        new Dispute(
            ordered.party(),
            body.version(),
            body.ground(),
            body.reason(),
            ordered.id(),
            ordered.signedAtUs(),
            ordered.index(),
            ordered.mode());
    return ordered.rules().has(Correction.OWN_DISPUTES)
            || current.disputes().size() < Notice.DISPUTES_PER_PARTY_MAX
        ? Ruling.grant(new Disputed(current.entity(), dispute))
        : Refusals.TOO_MANY_DISPUTES.refuse();
  }

  private Ruling.Refused refuseEndedOrUnknownNotice(OrderedStatement ordered, NoticeBody body) {
    return noticeIds
        .partyUsingId(noticeIds.resolveStoredNoticeId(ordered, body.entity()))
        .or(() -> noticeIds.partyUsingId(body.entity()))
        .<Ruling.Refused>map(_ -> Refusals.NOTICE_ENDED.refuse())
        .orElseGet(() -> Refusals.NOTICE_UNKNOWN.refuse(body.entity()));
  }

  private static Optional<Ruling.Refused> checkOwnerAndMode(
      OrderedStatement ordered, Notice current) {
    if (!current.party().equals(ordered.party())) {
      return Optional.of(Refusals.NOT_OWNER.refuse(current.party()));
    }
    return ordered.checkMode(current.mode());
  }

  private static Optional<Ruling.Refused> checkCurrentVersion(NoticeBody body, Notice current) {
    return body.version() == current.version()
        ? Optional.empty()
        : Optional.of(Refusals.VERSION_OLD.refuse(current.version()));
  }

  private static long datumMarginFt(Terms terms) {
    return terms.separation().datumMarginFt();
  }

  /**
   * Returns the live notice that a statement refers to. If several parties have used the same id, a
   * dispute is taken to refer to another party's notice, and any other statement to the signing
   * party's own.
   */
  public Optional<Notice> findReferencedNotice(
      OrderedStatement ordered, NoticeBody body, Terms terms) {
    return Optional.ofNullable(noticeIds.findReferencedNotice(ordered, body, terms));
  }

  /** Updates the notices according to the given effect. */
  public void applyEffect(NoticeEffect effect) {
    switch (effect) {
      case Declared(Notice notice) -> {
        Notice before = liveNotices.put(notice.entity(), notice);
        spatialIndex.put(notice);
        recentChanges.onDeclared(notice, before);
        staleness.forgetRefusal(notice.party(), notice.entity());
        addQuotaUsage(notice.party(), QuotaUsage.of(notice).minus(QuotaUsage.of(before)));
      }
      case NoticeMeets _ -> {
        // This effect changes no state, because overlapping notices are recomputed on demand.
      }
      case NoticeEffect.MovedWhileSuspended _ -> {
        // The rule for moves during a suspension holds the state that this effect changes.
      }
      case NextCounts refused -> staleness.rememberRefusal(refused);
      case Moved(EntityId entity, NoticeState state, long entryIndex) ->
          liveNotices.computeIfPresent(
              entity,
              (_, notice) -> {
                if (state == NoticeState.ACTIVATED) {
                  staleness.forgetRefusal(notice.party(), entity);
                }
                return notice.withState(state, entryIndex);
              });
      case Ended(EntityId entity, long entryIndex, long timeUs) -> {
        Notice removed = liveNotices.remove(entity);
        if (removed != null) {
          spatialIndex.remove(removed);
          recentChanges.onEnded(entity);
          staleness.forgetRefusal(removed.party(), entity);
          addQuotaUsage(removed.party(), QuotaUsage.NONE.minus(QuotaUsage.of(removed)));
          noticeIds.addEndedNotice(
              new EndedNotice(
                  entity,
                  removed.party(),
                  removed.version(),
                  removed.index(),
                  entryIndex,
                  timeUs,
                  removed.mode()));
        }
      }
      case Disputed(EntityId entity, Dispute dispute) -> disputes.add(entity, dispute);
    }
  }

  private void addQuotaUsage(String party, QuotaUsage delta) {
    quotaUsageByParty.merge(party, delta, QuotaUsage::plus);
  }

  @Override
  public Optional<Notice> findLive(EntityId entity) {
    return Optional.ofNullable(liveNotices.get(entity));
  }

  @Override
  public Optional<EndedNotice> findEnded(EntityId entity) {
    return noticeIds.findEnded(entity);
  }

  @Override
  public Collection<Notice> liveNotices() {
    return Collections.unmodifiableCollection(liveNotices.values());
  }

  @Override
  public long quotaUsedPercent(String party, RulesVersion rules) {
    QuotaUsage usage = quotaUsageByParty.getOrDefault(party, QuotaUsage.NONE);
    return rules.has(Correction.NOTICE_BYTES)
        ? 100 * usage.bytes() / LIVE_NOTICE_BYTES_PER_PARTY_MAX
        : Math.max(
            100L * usage.noticeCount() / LIVE_NOTICES_MAX,
            100L * usage.extentCount() / LIVE_EXTENTS_MAX);
  }

  @Override
  public List<EndedNotice> recentlyEndedBy(String party, int limit) {
    return noticeIds.recentlyEndedBy(party, limit);
  }

  @Override
  public Optional<String> findOwningParty(NoticeRef notice) {
    return noticeIds.findOwningParty(notice);
  }

  @Override
  public List<Notice> findOverlapping(
      String party, Mode mode, List<Extent> extents, long datumMarginFeet) {
    return spatialIndex.findOverlappingNoticeIds(party, mode, extents, datumMarginFeet).stream()
        .map(entity -> Objects.requireNonNull(liveNotices.get(entity)))
        .toList();
  }
}
