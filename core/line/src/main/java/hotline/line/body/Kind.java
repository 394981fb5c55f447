package hotline.line.body;

import static hotline.line.body.KindSpec.forBody;
import static hotline.line.body.KindSpec.forMessage;

import hotline.line.base.Coded;
import hotline.line.base.RulesVersion;
import hotline.record.cbor.CborMap;
import hotline.record.cbor.Decoded;
import hotline.record.cbor.Defect;
import hotline.record.cbor.Fields;
import hotline.record.cbor.RecordCodec;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** The kinds of statement (spec/format.md §5), in the order of their numbers. */
public enum Kind implements Coded {
  BEGIN(1, forBody(ChainBody.Begin.class, ChainBody.Begin.CODEC)),
  WITHDRAW(2, forBody(ChainBody.Withdraw.class, ChainBody.Withdraw.CODEC)),

  TERMS_PROPOSE(10, forBody(TermsBody.Propose.class, TermsBody.Propose.CODEC)),
  TERMS_SIGN(11, forBody(TermsBody.Sign.class, TermsBody.Sign.CODEC)),
  TERMS_REFUSE(12, forBody(TermsBody.Refuse.class, TermsBody.Refuse.CODEC)),
  TERMS_BEGIN(13, forBody(TermsBody.Begin.class, TermsBody.Begin.CODEC)),
  TERMS_WITHDRAW(14, forBody(TermsBody.Withdraw.class, TermsBody.Withdraw.CODEC)),

  // Key statements use the urgent lane, so that each peer rejects a stolen key as soon as it
  // receives the revocation, even while the host is down.
  KEY_ENROL(15, forBody(KeyBody.Enrol.class, KeyBody.Enrol.CODEC).inUrgentLane()),
  KEY_REVOKE(16, forBody(KeyBody.Revoke.class, KeyBody.Revoke.CODEC).inUrgentLane()),
  OFFICER_ENROL(17, forBody(KeyBody.EnrolOfficer.class, KeyBody.EnrolOfficer.CODEC).inUrgentLane()),
  RULES_KNOWN(
      18,
      forBody(TermsBody.KnowRules.class, TermsBody.KnowRules.CODEC)
          .withFirstRulesVersion(RulesVersion.TWO)),
  TERMS_JOIN(
      19,
      forBody(TermsBody.Join.class, TermsBody.Join.CODEC).withFirstRulesVersion(RulesVersion.TWO)),

  STATUS(20, forBody(StatusBody.State.class, StatusBody.State.CODEC)),
  OFFER(21, forBody(StatusBody.Offer.class, StatusBody.Offer.CODEC)),
  OFFER_ACCEPT(22, forBody(StatusBody.Accept.class, StatusBody.Accept.CODEC)),
  OFFER_REFUSE(23, forBody(StatusBody.Refuse.class, StatusBody.Refuse.CODEC)),
  OFFER_WITHDRAW(24, forBody(StatusBody.Withdraw.class, StatusBody.Withdraw.CODEC)),

  NOTICE(30, forBody(NoticeBody.Declare.class, NoticeBody.Declare.CODEC).asSuspendable()),
  NOTICE_STATE(
      31, forBody(NoticeBody.ChangeState.class, NoticeBody.ChangeState.CODEC).asSuspendable()),
  NOTICE_END(32, forBody(NoticeBody.End.class, NoticeBody.End.CODEC)),
  DISPUTE(33, forBody(NoticeBody.Dispute.class, NoticeBody.Dispute.CODEC).asSuspendable()),

  STOP(40, forMessage().inUrgentLane()),
  DISTRESS(41, forMessage().inUrgentLane()),
  WARNING(42, forMessage().inUrgentLane()),
  QUERY(43, forMessage().asSuspendable()),
  LINE_CHECK(44, forMessage().inUrgentLane()),
  CONFLICT(45, forMessage().asSuspendable()),
  TEXT(46, forMessage().asSuspendable()),

  DELIVERED(50, forBody(MessageBody.Delivered.class, MessageBody.Delivered.CODEC).asReply()),
  DISPLAYED(51, forBody(MessageBody.Displayed.class, MessageBody.Displayed.CODEC).asReply()),
  ACCEPTED(52, forBody(MessageBody.Accepted.class, MessageBody.Accepted.CODEC).asReply()),
  ANSWER(53, forBody(MessageBody.Answer.class, MessageBody.Answer.CODEC).asReply()),

  WATCH_TAKE(60, forBody(WatchBody.Take.class, WatchBody.Take.CODEC)),
  WATCH_HANDOVER(61, forBody(WatchBody.Handover.class, WatchBody.Handover.CODEC)),

  // Parties in a dispute must be able to communicate, so all the following kinds of statement are
  // accepted while the line is suspended.
  BREACH(70, forBody(BreachBody.Claim.class, BreachBody.Claim.CODEC)),
  BREACH_ANSWER(71, forBody(BreachBody.Answer.class, BreachBody.Answer.CODEC)),
  BREACH_FOLLOW_UP(72, forBody(BreachBody.FollowUp.class, BreachBody.FollowUp.CODEC)),

  INCIDENT(80, forBody(IncidentBody.Open.class, IncidentBody.Open.CODEC)),
  ACCOUNT(81, forBody(IncidentBody.Account.class, IncidentBody.Account.CODEC)),
  EVIDENCE(82, forBody(IncidentBody.Evidence.class, IncidentBody.Evidence.CODEC)),
  DISCLOSURE(83, forBody(IncidentBody.Disclosure.class, IncidentBody.Disclosure.CODEC)),
  CLAIM(84, forBody(IncidentBody.Claim.class, IncidentBody.Claim.CODEC)),
  ATTACH(85, forBody(IncidentBody.Attach.class, IncidentBody.Attach.CODEC)),
  ASSESS(86, forBody(IncidentBody.Assess.class, IncidentBody.Assess.CODEC)),
  FACT(87, forBody(FileBody.Fact.class, FileBody.Fact.CODEC)),
  FINDING(88, forBody(IncidentBody.Finding.class, IncidentBody.Finding.CODEC)),
  DUE(89, forBody(FileBody.Due.class, FileBody.Due.CODEC)),
  DUE_DONE(90, forBody(FileBody.DueDone.class, FileBody.DueDone.CODEC)),

  CASE(91, forBody(WorkingGroupBody.Open.class, WorkingGroupBody.Open.CODEC)),
  POSITION(92, forBody(WorkingGroupBody.Position.class, WorkingGroupBody.Position.CODEC)),
  PROPOSAL(93, forBody(WorkingGroupBody.Proposal.class, WorkingGroupBody.Proposal.CODEC)),
  MINUTES(94, forBody(WorkingGroupBody.Minutes.class, WorkingGroupBody.Minutes.CODEC)),
  AGREE(95, forBody(FileBody.Agree.class, FileBody.Agree.CODEC)),
  VETO(96, forBody(FileBody.Veto.class, FileBody.Veto.CODEC)),
  RETRACT(97, forBody(FileBody.Retract.class, FileBody.Retract.CODEC)),
  HAND_OFF(98, forBody(WorkingGroupBody.HandOff.class, WorkingGroupBody.HandOff.CODEC)),

  REACH(100, forBody(ThirdPartyBody.Reach.class, ThirdPartyBody.Reach.CODEC)),
  RELAY(101, forBody(ThirdPartyBody.Relay.class, ThirdPartyBody.Relay.CODEC)),

  CLOSE(110, forBody(FileBody.Close.class, FileBody.Close.CODEC)),
  REOPEN(111, forBody(FileBody.Reopen.class, FileBody.Reopen.CODEC));

  /** The lanes in which a kind of statement may be sent. */
  public enum Lanes {
    URGENT,
    ROUTINE,
    /** A reply uses the same lane as the message that it replies to. */
    AS_THE_MESSAGE
  }

  /** Whether a kind of statement is accepted while the line is suspended. */
  public enum Survival {
    ALWAYS,
    /**
     * This kind of statement is accepted during a suspension only if the terms allow it; see {@code
     * Terms.isAllowedWhileSuspended}.
     */
    BY_TERMS
  }

  private static final Kind[] KINDS_BY_CODE = buildKindsByCodeTable();
  private static final Map<Class<?>, Kind> KINDS_BY_BODY_TYPE =
      Arrays.stream(values())
          .filter(kind -> !kind.isMessage())
          .collect(Collectors.toMap(kind -> kind.bodyType, kind -> kind));

  private final int code;
  private final Lanes allowedLanes;
  private final Survival suspensionPolicy;
  private final RulesVersion firstRulesVersion;
  private final Class<? extends Body> bodyType;

  // The codec is effectively immutable, because it holds only stateless functions.
  @SuppressWarnings("ImmutableEnumChecker")
  private final RecordCodec<? extends Body> codec;

  Kind(int code, KindSpec spec) {
    this.code = code;
    this.allowedLanes = spec.lanes();
    this.suspensionPolicy = spec.survival();
    this.firstRulesVersion = spec.since();
    this.bodyType = spec.type();
    this.codec = spec.codec().apply(this);
  }

  /** Returns the number that identifies this kind in a statement's header. */
  @Override
  public int code() {
    return code;
  }

  /** Returns the display name, such as {@code TERMS-SIGN}. */
  public String displayName() {
    return name().replace('_', '-');
  }

  /** Returns the lanes in which this kind of statement may be sent. */
  public Lanes allowedLanes() {
    return allowedLanes;
  }

  /**
   * Returns the policy that determines whether this kind of statement is accepted while the line is
   * suspended.
   */
  public Survival suspensionPolicy() {
    return suspensionPolicy;
  }

  /**
   * Returns the first rules version that supports this kind of statement. Earlier versions refuse
   * it as unknown.
   */
  public RulesVersion firstRulesVersion() {
    return firstRulesVersion;
  }

  /**
   * Returns whether statements of this kind are messages, that is, have a {@link
   * MessageBody.Message} as their body.
   */
  public boolean isMessage() {
    return bodyType == MessageBody.Message.class;
  }

  /**
   * Returns whether statements of this kind concern terms or keys. A verifier needs only these
   * statements to determine which keys are valid on the line.
   */
  public boolean isAboutTermsOrKeys() {
    return code >= TERMS_PROPOSE.code && code < STATUS.code;
  }

  /**
   * Returns whether statements of this kind enrol or revoke a party's keys, and are therefore
   * signed with its root key.
   */
  public boolean isAboutKeys() {
    return this == KEY_ENROL || this == KEY_REVOKE || this == OFFICER_ENROL;
  }

  /**
   * Returns whether statements of this kind concern breaches, incidents, cases or third parties.
   */
  public boolean isAboutBreachesIncidentsCasesOrThirdParties() {
    return code >= BREACH.code;
  }

  /** Decodes the untrusted content of a statement of this kind. */
  public Decoded<Body> decode(CborMap content) {
    return Fields.decode(content, codec::in);
  }

  /**
   * Returns the reason why {@link #decode} would reject the content, or empty if the content is
   * valid.
   */
  public Optional<Defect> findDefect(CborMap content) {
    return Fields.findDefect(content, codec::in);
  }

  /** Returns the canonical encoding of a statement body, which must be of this kind. */
  public CborMap encode(Body body) {
    return encode(body, codec);
  }

  // The cast is safe because each statement kind has the codec for its own type of body.
  @SuppressWarnings("unchecked")
  private static <B extends Body> CborMap encode(Body body, RecordCodec<B> codec) {
    return codec.encode((B) body);
  }

  /**
   * Returns a description of this kind's content format, in the notation of the format
   * specification (spec/format.md); see {@link RecordCodec#form}.
   */
  public String contentFormatNotation() {
    return codec.form();
  }

  /**
   * Returns the statement kind that corresponds to a body class. Must not be called for {@link
   * MessageBody.Message}, which is shared by several kinds.
   */
  public static Kind of(Class<? extends Body> bodyType) {
    return Objects.requireNonNull(
        KINDS_BY_BODY_TYPE.get(bodyType), () -> bodyType + " has no kind");
  }

  /**
   * Returns the kind of statement that has the given code, or empty if this program does not know
   * the code.
   */
  public static Optional<Kind> ofCode(long code) {
    return code < 0 || code >= KINDS_BY_CODE.length
        ? Optional.empty()
        : Optional.ofNullable(KINDS_BY_CODE[(int) code]);
  }

  private static Kind[] buildKindsByCodeTable() {
    Kind[] kinds = values();
    Kind[] table = new Kind[kinds[kinds.length - 1].code + 1];
    for (Kind kind : kinds) {
      table[kind.code] = kind;
    }
    return table;
  }
}
