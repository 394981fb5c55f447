package hotline.line;

import static hotline.line.fixture.AirspaceSamples.entityId;
import static hotline.line.fixture.AirspaceSamples.noticeDeclaration;
import static java.util.Optional.empty;

import hotline.airspace.Cells;
import hotline.airspace.Extent;
import hotline.airspace.Position;
import hotline.line.body.Address;
import hotline.line.body.Body;
import hotline.line.body.ChainBody;
import hotline.line.body.ChannelState;
import hotline.line.body.IncidentBody;
import hotline.line.body.KeyBody;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.NoticeBody;
import hotline.line.body.NoticeState;
import hotline.line.body.Scope;
import hotline.line.body.StatusBody;
import hotline.line.body.TermsBody;
import hotline.line.body.ThirdPartyBody;
import hotline.line.body.WatchBody;
import hotline.line.body.Word;
import hotline.line.body.WorkingGroupBody;
import hotline.line.fixture.AirspaceSamples;
import hotline.line.fixture.DisputeSamples;
import hotline.line.fixture.TestKeys;
import hotline.line.fixture.TestLine;
import hotline.line.fixture.TestSigner;
import hotline.line.party.Observer;
import hotline.line.party.PartyTerms;
import hotline.line.party.WitnessParty;
import hotline.line.terms.Area;
import hotline.line.terms.Clauses;
import hotline.line.terms.ConsentSubject;
import hotline.line.terms.Granularity;
import hotline.line.terms.Membership;
import hotline.line.terms.PartyClauses;
import hotline.line.terms.RequiredSigners;
import hotline.line.terms.Terms;
import hotline.line.terms.Zone;
import hotline.line.terms.ZoneLevels;
import hotline.line.terms.ZoneMinima;
import hotline.record.cbor.CborBytes;
import hotline.record.cbor.CborMap;
import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.record.signature.SigningKey;
import hotline.record.statement.Basis;
import hotline.record.statement.Lane;
import hotline.record.statement.LineId;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/**
 * Builds the published record that reaches every code under the newest rules. Each step names the
 * code that spec/rules.md gives it. Cells are hard-coded, because two machines may compute
 * different cells for the same outline.
 */
final class RulesRecord extends CaseFileSteps {
  RulesRecord() {
    found();
    admission();
    chains();
    keys();
    proposals();
    membership();
    watches();
    notices();
    messages();
    statuses();
    incidents(breaches());
    cases();
    laterTerms();
    smallLimits();
  }

  private void found() {
    Terms first = firstTerms();
    expect("not-founded", north, TestLine.beginChainBody());
    line.recordGenesis();
    expect("unknown-key", north, TestLine.beginChainBody());
    expect("no-terms", northRoot, TEXT);
    expect(
        "genesis-again",
        signer("north", "root"),
        new ChainBody.Begin(List.of(), Optional.of(line.genesis)));
    expect("terms-invalid", northRoot, new TermsBody.Propose(new CborBytes(new byte[] {0})));
    expect("terms-not-next", northRoot, propose(first.draftSuccessor().build()));
    expect("terms-parties", northRoot, propose(Membership.withoutParty(first, "east")));
    line.agreeOnTerms(first);
    line.nodeSigners.values().forEach(each -> ok(each, TestLine.beginChainBody()));
  }

  private Terms firstTerms() {
    List<Position> outline =
        List.of(
            AirspaceSamples.position(45, 7),
            AirspaceSamples.position(45, 9),
            AirspaceSamples.position(47, 8));
    var minima = new ZoneMinima(926_000, 250, new ZoneLevels(empty(), Optional.of(5_000L)));
    List<String> deciding = List.of("north", "south");
    return line.firstTerms()
        .toDraft()
        .set(Clauses.HOST, "north")
        .set(
            Zone.CLAUSE,
            List.of(new Zone("low", "Low", Cells.of(0x4784000000000000L), outline, minima)))
        .set(Area.CLAUSE, Optional.of(new Area(Cells.of(0x4790000000000000L), outline)))
        .set(Granularity.CLAUSE, new Granularity(10, 128, 60_000_000, 300_000, 1_000))
        .set(
            RequiredSigners.CLAUSE,
            List.of(
                new RequiredSigners(ConsentSubject.OFFER, deciding),
                new RequiredSigners(ConsentSubject.PROPOSAL, deciding)))
        .set(
            PartyClauses.OBSERVERS,
            List.of(new Observer("observer", "Observer", key("observer/one"))))
        .set(
            PartyClauses.WITNESSES,
            List.of(new WitnessParty("witness", "Witness", key("witness/one"))))
        .build();
  }

  private void admission() {
    expectBytes("malformed", new byte[] {0});
    expectBytes("too-large", new byte[Statement.BYTES_MAX + 1]);
    byte[] newer = line.draft(north, STOP).sign().bytes().clone();
    // This byte is the first item of the header, which is the version of the format.
    newer[23] = 2;
    expectBytes("format-unknown", newer);
    expect("wrong-line", north, TEXT, draft -> draft.lineId = LineId.of(new byte[LineId.BYTES]));
    expect("observer-silent", signer("observer", "one"), STOP);
    expect("witness-silent", signer("witness", "one"), STOP);
    expect(
        "bad-signature",
        north,
        STOP,
        draft -> draft.signingKey = new TestKeys.ZeroSignatureSigner(key("north/one")));
    expect("unknown-kind", north, TEXT, draft -> draft.kindCode = 999);
    expect("basis-unknown", north, TEXT, draft -> draft.withBasis(new Basis(1, Merkle.EMPTY_ROOT)));
    expect("wrong-lane", north, STOP, draft -> draft.inLane(Lane.ROUTINE));
    expect("bad-content", north, STOP, draft -> draft.content = CborMap.builder().build());
    expect("root-only-terms", northRoot, TEXT);
    expectBytes("duplicate", line.entries.getLast());
  }

  private void chains() {
    expect("not-begun", signer("north", "one"), TEXT);
    expect("begun-again", north, TestLine.beginChainBody());
    expect("gap", north, TEXT, draft -> draft.sequence++);
    expect("wrong-previous", north, TEXT, draft -> draft.predecessorId = NO_ID);
    expect("time-went-back", north, TEXT, draft -> draft.withTime(1));
    expect("sequence-used", north, TEXT, draft -> draft.sequence -= 2);
    expect("double-used", north, TEXT, draft -> draft.sequence--);
    expect(
        "withdraw-names-nothing",
        north,
        new ChainBody.Withdraw(NO_ID),
        draft -> draft.content = CborMap.builder().build());

    Statement withdrawn = line.draft(north, TEXT).sign();
    expect(
        "ok",
        north,
        new ChainBody.Withdraw(withdrawn.id()),
        draft -> draft.withTime(withdrawn.header().timeUs()));
    check("withdrawn", line.appendEntry(withdrawn));
    TestSigner.Draft original = line.draft(north, TEXT);
    TestSigner.Draft late = line.draft(north, new ChainBody.Withdraw(original.sign().id()));
    check("ok", line.submit(north, original));
    check("withdraw-too-late", line.submit(north, late.withTime(original.timeUs)));
  }

  private void keys() {
    var enrol = new KeyBody.Enrol("one", key("north/second"));
    expect("keys-by-root", north, enrol);
    expect("node-unknown", northRoot, new KeyBody.Enrol("two", enrol.key()));
    ok(northRoot, enrol);
    expect("key-known", northRoot, enrol);
    expect("key-by-terms", northRoot, new KeyBody.Revoke(key("north/log"), ""));
    ok(northRoot, new KeyBody.Revoke(enrol.key(), "Stolen."));
    expect("key-spent", northRoot, enrol);
    expect(
        "key-revoked",
        north,
        STOP,
        draft -> draft.signingKey = TestKeys.signingKey("north/second"));

    SigningKey officer = TestKeys.signingKey("north/officer");
    expect("officer-unknown", north, TEXT, draft -> draft.signAsOfficer(officer, 1));
    expect("ok", north, STOP, draft -> draft.signAsOfficer(officer, 1));
    ok(northRoot, new KeyBody.EnrolOfficer("Duty officer", officer.publicKey()));
    expect("ok", north, TEXT, draft -> draft.signAsOfficer(officer, 1));
    expect("officer-replayed", north, TEXT, draft -> draft.signAsOfficer(officer, 1));
    expect(
        "officer-stale",
        north,
        TEXT,
        draft -> draft.signAsOfficer(officer, 2, draft.timeUs - HOUR_US));
    expect(
        "officer-signature",
        north,
        TEXT,
        draft -> draft.signAsOfficer(officer, 3).withMode(Mode.TEST));
    expect(
        "post-unknown",
        north,
        new WatchBody.Take("none", "A"),
        draft -> draft.signAsOfficer(officer, 4));
    ok(northRoot, new KeyBody.Revoke(officer.publicKey(), ""));
    expect("officer-revoked", north, TEXT, draft -> draft.signAsOfficer(officer, 5));
  }

  private void proposals() {
    expect("wrong-mode", north, new TermsBody.KnowRules(4), draft -> draft.withMode(Mode.TEST));
    ok(north, new TermsBody.KnowRules(4));
    expect("terms-host", north, propose(successor().set(Clauses.EPOCH, 2L).build()));
    Terms revoked =
        successor()
            .set(
                PartyClauses.OBSERVERS,
                List.of(new Observer("observer", "Observer", key("north/second"))))
            .build();
    expect("needs-root", north, propose(revoked));
    expect("terms-key-revoked", northRoot, propose(revoked));

    Terms next = successor().build();
    Hash hash = next.hash();
    expect("terms-unknown", south, new TermsBody.Sign(hash));
    ok(
        north,
        new TermsBody.Propose(
            new CborBytes(next.encode()), Optional.of(line.nowUs + 5 * TestLine.SECOND_US)));
    expect("terms-signed", north, new TermsBody.Sign(hash));
    expect("others-terms", south, new TermsBody.Withdraw(hash, ""));
    expect("terms-not-agreed", south, new TermsBody.Begin(hash));
    line.nowUs += HOUR_US;
    expect("terms-lapsed", south, new TermsBody.Sign(hash));
    ok(north, propose(next));
    ok(south, new TermsBody.Refuse(hash, "Not now.", "all"));
    ok(south, propose(next));
    ok(south, new TermsBody.Withdraw(hash, "A mistake."));
  }

  private void membership() {
    List<PartyTerms> parties = new ArrayList<>(line.terms().parties());
    parties.add(TestLine.partyTerms("west"));
    Terms joined = successor().set(PartyClauses.PARTIES, parties).build();
    line.agreeOnTerms(joined);
    expect("terms-join", north, new TermsBody.Join(new CborBytes(new byte[] {0})));
    Statement signature =
        signer("west", "root").draft(new TermsBody.Sign(joined.hash()), line.nowUs).sign();
    ok(north, new TermsBody.Join(new CborBytes(signature.bytes())));

    TestSigner west = signer("west", "root");
    Terms left = Membership.withoutParty(successor().build(), "west");
    ok(west, TestLine.beginChainBody());
    line.agreeOnTerms(left);
    ok(west, new TermsBody.Sign(left.hash()));
    expect("party-left", west, new TermsBody.KnowRules(4));
  }

  private void watches() {
    expect("no-watch", north, new WatchBody.Handover("watch", "B", List.of()));
    Basis before = line.currentBasis();
    StatementId taken = ok(north, new WatchBody.Take("watch", "A"));
    ok(north, new WatchBody.Handover("watch", "B", List.of(taken)));
    ok(north, new WatchBody.Take("watch", "B"));
    TestSigner restarted = signer("north", "one");
    ok(restarted, TestLine.beginChainBody());
    expect(
        "overtaken", restarted, new WatchBody.Take("watch", "C"), draft -> draft.withBasis(before));
  }

  private void notices() {
    Extent extent = extent(10_000, FIRST_CELL);
    NoticeBody.Declare first = noticeDeclaration(1, 1, extent);
    expect("stale-terms", north, first, draft -> draft.withTermsHash(null));
    expect("unknown-category", north, noticeDeclaration(1, 1, "none", extent));
    expect("too-many-volumes", north, declaration(3, List.of()));
    expect("bad-extents", north, noticeDeclaration(1, 1, extent(10_500, FIRST_CELL)));
    expect("outside-area", north, noticeDeclaration(1, 1, extent(10_000, 0x1000010000000000L)));
    expect("third-party-unknown", north, declaration(4, List.of("none")));
    expect("basis-missing", north, first, draft -> draft.withBasis(null));
    Basis before = line.currentBasis();
    ok(north, first);
    expect("stale", south, noticeDeclaration(2, 1, extent), draft -> draft.withBasis(before));
    ok(south, noticeDeclaration(2, 1, extent));
    expect("version-not-next", north, noticeDeclaration(1, 3, extent));
    expect("not-owner", south, new NoticeBody.End(entityId(1), 1));
    expect("notice-unknown", south, new NoticeBody.End(entityId(9), 1));
    ok(east, first);

    var dispute = new NoticeBody.Dispute(entityId(1), 1, NoticeBody.Ground.TIME, "Too late.");
    expect(
        "own-notice", south, new NoticeBody.Dispute(entityId(2), 1, NoticeBody.Ground.OTHER, ""));
    ok(south, dispute);
    var activation = new NoticeBody.ChangeState(entityId(1), 1, NoticeState.ACTIVATED);
    ok(north, activation);
    expect("wrong-transition", north, activation);
    expect("conflict-needs-two", south, message(Kind.CONFLICT, List.of(), notice(1, 1)));
    ok(south, message(Kind.CONFLICT, List.of(), notice(1, 1), notice(2, 1)));
    ok(north, noticeDeclaration(1, 2, extent));
    expect("version-old", north, new NoticeBody.End(entityId(1), 1));
    ok(south, new NoticeBody.End(entityId(2), 1));
    expect("notice-ended", south, noticeDeclaration(2, 2, extent));
  }

  private void messages() {
    List<Address> unknown = List.of(new Address("none", empty()));
    expect("addressee-unknown", south, message(Kind.QUERY, unknown));
    ok(south, message(Kind.DISTRESS, unknown));
    ok(south, message(Kind.WARNING, List.of(new Address("north", Optional.of("duty")))));
    StatementId query = ok(south, message(Kind.QUERY, List.of(new Address("north", empty()))));
    expect("not-addressed", east, new MessageBody.Delivered(query));
    ok(north, new MessageBody.Delivered(query));
    expect("already-said", north, new MessageBody.Delivered(query));
    ok(north, new MessageBody.Displayed(query, "duty"));
    ok(north, new MessageBody.Accepted(query, "duty", "A"));
    ok(north, new MessageBody.Answer(query, Word.STANDBY, empty(), empty()));
    ok(
        north,
        new MessageBody.Answer(query, Word.AFFIRM, Optional.of("Yes."), Optional.of(notice(1, 2))));
    expect("message-unknown", north, new MessageBody.Displayed(NO_ID, "none"));
    ok(north, new MessageBody.Delivered(NO_ID));

    // Two parties' replies to a line check are recorded before the check itself.
    TestSigner.Draft check = line.draft(south, message(Kind.LINE_CHECK, List.of()));
    StatementId id = check.sign().id();
    Consumer<TestSigner.Draft> urgent = draft -> draft.inLane(Lane.URGENT);
    expect("ok", north, new MessageBody.Delivered(id), urgent);
    expect("ok", north, new MessageBody.Answer(id, Word.ROGER, empty(), empty()), urgent);
    expect("ok", east, new MessageBody.Delivered(id), urgent);
    check("ok", line.submit(south, check));
    expect("ok", east, new MessageBody.Answer(id, Word.ROGER, empty(), empty()), urgent);

    expect("urgent-stays", north, new WorkingGroupBody.HandOff(id, empty(), ""));
    ok(north, new WorkingGroupBody.HandOff(query, empty(), ""));
    ok(north, new ThirdPartyBody.Reach("rescue", true, "By telephone."));
    var civil = new ThirdPartyBody.To.ThirdParty("civil");
    ok(
        north,
        new ThirdPartyBody.Relay(
            new ThirdPartyBody.What.Message(query), civil, ThirdPartyBody.Step.HANDED_ON, empty()));
    expect("not-released", south, relayOfNotice(2, civil));
  }

  private void statuses() {
    var nowhere = new Scope(Optional.of("none"), empty());
    expect(
        "unknown-zone",
        north,
        new StatusBody.State(ChannelState.SUSPENDED, 0, empty(), "", nowhere));
    var low = new Scope(Optional.of("low"), empty());
    ok(north, new StatusBody.State(ChannelState.SUSPENDED, line.nowUs, empty(), "Low only.", low));
    expect("suspended", north, noticeDeclaration(3, 1, extent(10_000, FIRST_CELL)));
    ok(north, noticeDeclaration(1, 3, extent(11_000, FIRST_CELL)));
    ok(north, new StatusBody.State(ChannelState.IN_FORCE, 0, empty(), "It always was."));
    ok(south, new StatusBody.State(ChannelState.SUSPENDED, line.nowUs, empty(), ""));

    expect("offer-lapsed", south, new StatusBody.Offer(empty(), "", 1));
    expect("offer-unknown", north, new StatusBody.Accept(NO_ID));
    ok(north, new StatusBody.Refuse(ok(south, offer()), "No."));
    ok(south, new StatusBody.Withdraw(ok(south, offer())));
    ok(north, offer());
    StatementId offer = ok(south, offer());
    expect("own-offer", south, new StatusBody.Accept(offer));
    expect("others-offer", north, new StatusBody.Withdraw(offer));
    expect("not-asked", east, new StatusBody.Refuse(offer, ""));
    ok(east, new StatusBody.Accept(offer));
    expect("offer-accepted", east, new StatusBody.Accept(offer));
    ok(north, new StatusBody.Accept(offer));
    expect("offer-ended", south, new StatusBody.Withdraw(offer));
  }

  /** Puts terms in force that remove a post and a third party, and end an offer and a proposal. */
  private void laterTerms() {
    List<PartyTerms> parties =
        line.terms().parties().stream()
            .map(each ->
                new PartyTerms(
                    each.party(),
                    each.rootKey(),
                    each.nodes(),
                    each.logKey(),
                    each.outcomeKey(),
                    each.cosignerKey(),
                    List.of("duty")))
            .toList();
    Terms later =
        successor()
            .set(PartyClauses.PARTIES, parties)
            .set(PartyClauses.THIRD_PARTIES, line.terms().thirdParties().subList(0, 1))
            .set(Clauses.EFFECTIVE_US, Optional.of(line.nowUs + HOUR_US))
            .build();
    line.agreeOnTerms(later);
    expect("terms-agreed", south, new TermsBody.Refuse(later.hash(), ""));
    expect("terms-too-early", south, new TermsBody.Begin(later.hash()));
    line.nowUs += HOUR_US;
    ok(south, propose(successor().build()));
    ok(south, offer());
    ok(south, new TermsBody.Begin(later.hash()));
    ok(south, new TermsBody.Begin(later.hash()));
    ok(north, new TermsBody.Begin(later.hash()));
  }

  private void smallLimits() {
    Body offer = offer();
    repeat("offers-full", east, "", _ -> offer);
    long laterUs = line.nowUs + 1_000 * HOUR_US;
    repeat(
        "statuses-full",
        east,
        "effectiveUs is n greater",
        n -> new StatusBody.State(ChannelState.IN_FORCE, laterUs + n, empty(), ""));
    StatementId breach = ok(south, DisputeSamples.breachClaim("east"));
    repeat("said-enough", east, "", _ -> breachAnswer(breach));
    repeat(
        "relayed-enough",
        east,
        "the unit is n in decimal",
        n -> relayOfNotice(3, new ThirdPartyBody.To.Unit("" + n)));
  }

  /** Continues the record up to the limits that take hundreds or thousands of entries. */
  void reachLargeLimits() {
    StatementId incident = ok(south, DisputeSamples.openIncidentBody());
    repeat("file-full", east, "", _ -> new IncidentBody.Account(incident, "x"));
    repeat("files-full", east, "", _ -> DisputeSamples.openIncidentBody());
    StatementId opened = ok(south, DisputeSamples.openCaseBody());
    String longest = "—" + "x".repeat(7_999);
    repeat(
        "room-full",
        east,
        "",
        _ -> new WorkingGroupBody.Minutes(opened, longest, empty(), "scribe"));
    repeat(
        "keys-full",
        northRoot,
        "the key has the name spare/n, with n in decimal",
        n -> new KeyBody.Revoke(key("spare/" + n), ""));
    Extent[] extents = new Extent[8];
    Arrays.fill(
        extents,
        extent(20_000, LongStream.range(0, 128).map(i -> FIRST_CELL + (i << 42)).toArray()));
    repeat(
        "too-many-notices",
        south,
        "the entity is 100 + n as 8 big-endian bytes, followed by their complement",
        n -> noticeDeclaration(100 + n, 1, extents));
  }
}
