package hotline.node.details;

import hotline.airspace.Extent;
import hotline.line.LineState;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.DisclosureSecret;
import hotline.line.commitment.ExactVolume;
import hotline.line.disclosure.DetailAnswer;
import hotline.line.disclosure.DetailRequest;
import hotline.line.disclosure.Disclosure;
import hotline.line.disclosure.Document;
import hotline.line.disclosure.DocumentType;
import hotline.line.disclosure.Extents;
import hotline.line.disclosure.Nonce;
import hotline.line.disclosure.RecordedNotice;
import hotline.line.disclosure.Telemetry;
import hotline.line.disclosure.Unanswered;
import hotline.line.notice.Notice;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.base.Threads;
import hotline.node.config.NodeConfig;
import hotline.node.details.PrivateStore.Exchange;
import hotline.node.keys.PartyKeys;
import hotline.node.peer.PeerAnswers;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.peer.PeerTransport;
import hotline.node.record.Evidence;
import hotline.node.record.Keyring;
import hotline.node.record.LocalRecord;
import hotline.node.store.NodeDatabase;
import hotline.record.cbor.CborMap;
import hotline.record.cbor.Decoded;
import hotline.record.statement.LineId;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The exchange of details with other parties' nodes: asking, and answering. */
public final class DetailExchange implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(DetailExchange.class);

  /** A request signed longer ago or further ahead than this is not answered. */
  private static final Duration FRESH = Duration.ofMinutes(5);

  private final DetailsSetup parts;
  private final PrivateStore store;
  private final DisclosureSecret secret;
  private final RecentDigests seen = new RecentDigests();
  private final EnquiryRate rate;
  private final FalseDetails lies;
  private final TelemetryBook telemetry = new TelemetryBook();

  /** A party answered with bytes that do not answer the request. */
  static final class BadAnswer extends IOException {
    private static final long serialVersionUID = 1;

    BadAnswer(String sentence) {
      super(sentence);
    }
  }

  public record DetailsSetup(
      LineId line,
      NodeConfig config,
      PartyKeys keys,
      Keyring keyring,
      LocalRecord record,
      PeerTransport transport,
      InstantSource clock,
      SecureRandom random,
      Threads threads,
      NodeDatabase.Opener database,
      Runnable changed) {}

  private DetailExchange(Path data, DetailsSetup parts, PrivateStore store) {
    Evidence evidence = new Evidence(data.resolve("evidence"), parts.line());
    this.lies = new FalseDetails(evidence, parts.record(), parts.keyring(), parts.transport());
    this.parts = parts;
    this.store = store;
    this.rate = new EnquiryRate(parts.threads()::nanoTime);
    this.secret = new DisclosureSecret(parts.keys().disclosureSecret());
  }

  /** With the private database in {@code data}. */
  public static DetailExchange open(Path data, DetailsSetup parts) throws IOException {
    return new DetailExchange(
        data, parts, PrivateStore.open(data.resolve("private.db"), parts.database()));
  }

  /** The private database. */
  public PrivateStore store() {
    return store;
  }

  /** A journal of conflicts beside it; closed by the caller, before this. */
  public ConflictJournal journal() {
    return store.journal(parts.clock(), parts.threads());
  }

  /** Tries again to make accusations of false answers; whether any still waits. */
  boolean accuse() {
    return lies.accuse();
  }

  /** The secret from which commitments are made. */
  public DisclosureSecret secret() {
    return secret;
  }

  /** A notice as the record has it, if this is its newest version and it has not ended. */
  public Optional<RecordedNotice> recorded(NoticeRef notice) {
    long nowUs = Micros.of(parts.clock().instant());
    return parts
        .record()
        .read(state -> state.notices().live(notice.entity()))
        .filter(live -> live.version() == notice.version())
        .map(live -> recorded(live, nowUs));
  }

  /** A live notice as the record has it, by a clock that says {@code nowUs}. */
  public static RecordedNotice recorded(Notice notice, long nowUs) {
    return new RecordedNotice(
        notice.ref(),
        notice.party(),
        new Extents(notice.extents()),
        notice.commitment(),
        notice.leaves(),
        notice.endUs() >= nowUs);
  }

  /**
   * Asks a party for volumes. The answer is checked against the record, kept and logged.
   *
   * @param record the wanted notices as the record had them when this was decided: a version that
   *     is overtaken while the answer is on its way is still held to its own commitment
   * @return the answer for each notice wanted
   * @throws IOException if there is no good answer; then nothing is known
   */
  public SortedMap<NoticeRef, DetailAnswer.Told> ask(
      String party, DetailRequest request, Map<NoticeRef, RecordedNotice> record)
      throws IOException {
    List<Extent> asked = extents(request.onBehalfOf());
    long marginFt =
        parts.record().read(LineState::terms).orElseThrow().separation().datumMarginFt();
    Document question = sign(party, DocumentType.DETAIL_REQUEST, request.content());
    PeerReply answer = parts.transport().post(party, PeerEndpoints.Call.DETAILS, question.bytes());
    if (answer.status() == 429) {
      throw new RateLimited(party);
    }
    if (answer.status() != 200) {
      throw new IOException(
          party
              + " gave no details: "
              + PeerAnswers.code(answer)
              + ": "
              + PeerAnswers.sentence(answer));
    }
    DetailAnswer read = open(party, answer.body());
    return switch (read.check(
        question.digest(),
        request,
        parts.line(),
        party,
        wanted -> Optional.ofNullable(record.get(wanted)))) {
      case Decoded.Fault<SortedMap<NoticeRef, DetailAnswer.Told>>(String sentence) ->
          throw new BadAnswer(party + " gave no good details: " + sentence);
      case Decoded.Value<SortedMap<NoticeRef, DetailAnswer.Told>>(var told) -> {
        for (var each : told.entrySet()) {
          if (each.getValue() instanceof DetailAnswer.Told.Volumes(var volumes)) {
            store.keepOpened(each.getKey(), volumes, asked, marginFt, parts.clock().instant());
          } else if (each.getValue() instanceof DetailAnswer.Told.False) {
            lies.found(party, each.getKey(), answer.body());
          }
        }
        log(Exchange.RECEIVED, party, request, read, question, answer.body());
        yield told;
      }
    };
  }

  /** Returns the parts of {@code wanted} that no stored answer about the notice covers. */
  public List<Extent> unanswered(Extents wanted, RecordedNotice other, Terms terms)
      throws IOException {
    long marginFt = terms.separation().datumMarginFt();
    return Unanswered.of(
        wanted, other.extents(), store.answered(other.notice(), marginFt), marginFt);
  }

  private DetailAnswer open(String party, byte[] body) throws IOException {
    if (Document.parse(body) instanceof Decoded.Value<Document>(Document document)
        && isFrom(document, party, DocumentType.DETAIL_ANSWER)
        && DetailAnswer.decode(document.payload())
            instanceof Decoded.Value<DetailAnswer>(DetailAnswer answer)) {
      return answer;
    }
    throw new BadAnswer(party + " answered with something that is no signed answer");
  }

  private boolean isFrom(Document document, String party, DocumentType type) {
    Document.Header header = document.header();
    return header.type() == type
        && header.line().equals(parts.line())
        && header.from().equals(party)
        && header.to().equals(parts.config().party())
        && parts
            .keyring()
            .speaking(party, header.node(), document.keyId())
            .filter(document::signedBy)
            .isPresent();
  }

  private List<Extent> extents(DetailRequest.OnBehalfOf onBehalfOf) {
    return switch (onBehalfOf) {
      case DetailRequest.OnBehalfOf.Own(NoticeRef own) ->
          recorded(own).map(notice -> notice.extents().list()).orElse(List.of());
      case DetailRequest.OnBehalfOf.Enquiry(Extents extents) -> extents.list();
    };
  }

  private Document sign(String to, DocumentType type, CborMap payload) {
    byte[] nonce = new byte[Nonce.LENGTH];
    parts.random().nextBytes(nonce);
    Document.Header header =
        new Document.Header(
            parts.line(),
            parts.config().party(),
            parts.config().node(),
            to,
            type,
            Nonce.of(nonce),
            Micros.of(parts.clock().instant()));
    return Document.sign(parts.keys().node(), header, payload);
  }

  /** Answers another party's node. */
  public PeerReply answer(byte[] body) {
    if (!(Document.parse(body) instanceof Decoded.Value<Document>(Document document))) {
      return PeerAnswers.problem(422, "malformed", "This is not a signed request.");
    }
    String asker = document.header().from();
    if (asker.equals(parts.config().party())
        || !isFrom(document, asker, DocumentType.DETAIL_REQUEST)) {
      return PeerAnswers.problem(
          403, "signature", "No key in force signed this request to this party on this line.");
    }
    Optional<Terms> terms = parts.record().read(LineState::terms);
    if (terms.isEmpty()) {
      return PeerAnswers.problem(409, "no-terms", "No terms are in force on this line yet.");
    }
    if (!isFresh(document)) {
      return PeerAnswers.problem(
          409, "replayed", "This request is old or was answered before. Sign a new one.");
    }
    return switch (DetailRequest.decode(document.payload())) {
      case Decoded.Fault<DetailRequest>(String sentence) ->
          PeerAnswers.problem(422, "malformed", sentence);
      case Decoded.Value<DetailRequest>(DetailRequest request) ->
          rate.take(asker, request.onBehalfOf(), terms.get().limits())
              ? answer(asker, document, request, terms.get())
              : PeerAnswers.problem(
                  429,
                  "too-many-enquiries",
                  "The terms allow no more requests now. Wait a minute.");
    };
  }

  /**
   * Tells a party where an own aircraft is that does not fly as declared.
   *
   * @return whether its node took it; it does not as long as it has not heard that the notice
   *     deviates
   * @throws IOException if the node cannot be reached
   */
  public boolean tell(String party, Telemetry where) throws IOException {
    Document said = sign(party, DocumentType.TELEMETRY, where.content());
    return parts.transport().post(party, PeerEndpoints.Call.TELEMETRY, said.bytes()).status()
        == 204;
  }

  /** Another party's node tells the same of one of its own. */
  public PeerReply told(byte[] body) {
    if (!(Document.parse(body) instanceof Decoded.Value<Document>(Document document))
        || !(Telemetry.decode(document.payload())
            instanceof Decoded.Value<Telemetry>(Telemetry where))) {
      return PeerAnswers.problem(422, "malformed", "This is no signed telemetry.");
    }
    String party = document.header().from();
    if (party.equals(parts.config().party()) || !isFrom(document, party, DocumentType.TELEMETRY)) {
      return PeerAnswers.problem(
          403, "signature", "No key in force signed this telemetry to this party on this line.");
    }
    boolean deviates =
        parts
            .record()
            .read(state -> state.notices().live(where.notice().entity()))
            .filter(notice -> notice.party().equals(party) && notice.state().deviates())
            .isPresent();
    if (!deviates) {
      return PeerAnswers.problem(
          409, "not-deviating", "No notice of yours is nonconforming or contingent by that id.");
    }
    telemetry.keep(party, where, parts.clock().instant());
    parts.changed().run();
    return PeerReply.empty(204);
  }

  /** Where an aircraft was last, as far as known at that instant, if its notice deviates. */
  public Optional<Telemetry> telemetry(Notice notice, Instant at) {
    return notice.state().deviates()
        ? telemetry.of(notice.party(), notice.entity(), at)
        : Optional.empty();
  }

  private boolean isFresh(Document document) {
    long ageUs = Micros.of(parts.clock().instant()) - document.header().timeUs();
    return Math.abs(ageUs) <= FRESH.toNanos() / 1_000 && seen.add(document.digest());
  }

  private PeerReply answer(String asker, Document question, DetailRequest request, Terms terms) {
    Disclosure disclosure =
        new Disclosure(
            parts.line(),
            parts.config().party(),
            secret,
            new Disclosure.Rules(
                terms.granularity(), terms.limits(), terms.separation().datumMarginFt()));
    try {
      DetailAnswer answer = disclosure.answer(asker, question.digest(), request, new FromHere());
      Document signed = sign(asker, DocumentType.DETAIL_ANSWER, answer.content());
      // No volume leaves before it is logged.
      log(Exchange.GIVEN, asker, request, answer, question, signed.bytes());
      return PeerReply.cose(200, signed.bytes());
    } catch (IOException | UncheckedIOException failed) {
      LOG.atError().setCause(failed).log("a request for details could not be answered");
      return PeerAnswers.problem(503, "disk", "The other node cannot use its disk. Ask again.");
    }
  }

  private final class FromHere implements Disclosure.Known {
    @Override
    public Optional<RecordedNotice> recorded(NoticeRef notice) {
      return DetailExchange.this.recorded(notice);
    }

    @Override
    public Optional<List<ExactVolume>> ownVolumes(NoticeRef notice) {
      try {
        return store.own(notice);
      } catch (IOException failed) {
        throw new UncheckedIOException(failed);
      }
    }
  }

  private void log(
      String direction,
      String peer,
      DetailRequest request,
      DetailAnswer answer,
      Document question,
      byte[] signedAnswer)
      throws IOException {
    Instant now = parts.clock().instant();
    store.log(Exchange.of(now, direction, peer, request, answer, question, signedAnswer));
    parts.changed().run();
  }

  @Override
  public void close() throws IOException {
    store.close();
  }
}
