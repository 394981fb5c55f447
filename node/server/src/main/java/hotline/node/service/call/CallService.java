package hotline.node.service.call;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.access.Rights;
import hotline.api.auth.Role;
import hotline.api.auth.Visitor;
import hotline.api.query.CallApi;
import hotline.api.query.CallConnection;
import hotline.api.query.LineApi;
import hotline.api.request.CallRequest;
import hotline.api.request.IncidentRequest;
import hotline.api.request.MessageRequest;
import hotline.api.view.CallViews;
import hotline.api.view.CallViews.VoiceCall;
import hotline.api.view.MessageKind;
import hotline.api.view.MessagingViews;
import hotline.api.view.casefile.CaseViews;
import hotline.api.view.casefile.SealedSort;
import hotline.line.body.MessageBody;
import hotline.line.party.PartyTerms;
import hotline.node.account.Accounts;
import hotline.node.account.AuditLog;
import hotline.node.base.RequestMemory;
import hotline.node.clock.SettledClock;
import hotline.node.message.StatementText;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.peer.PeerTransport;
import hotline.node.service.common.ServiceContext;
import hotline.node.service.common.SigningKeyCheck;
import hotline.node.service.message.CallSummaries;
import hotline.node.service.message.WatchService;
import hotline.node.urgent.UrgentLane;
import hotline.record.merkle.Merkle;
import hotline.record.signature.Signer;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import hotline.text.VisibleText;
import hotline.voice.CallArchive;
import hotline.voice.CallHost;
import hotline.voice.Switchboard;
import hotline.voice.recording.RecordingStore;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements {@link CallApi} on top of the {@link Switchboard}. It checks the user's input and
 * rights, and audits every access to a recording. One instance serves for the life of the node.
 *
 * <p>This class is thread-safe.
 */
public final class CallService implements CallApi {
  /** The memory for a byte of a recording while it is parsed and copied into an export. */
  private static final int HEAP_BYTES_PER_RECORDED_BYTE = 6;

  private static final Logger LOG = LoggerFactory.getLogger(CallService.class);
  private static final String RECORDINGS_FOLDER_NAME = "calls";
  private static final Pattern PAGE_ID_PATTERN = Pattern.compile("[A-Za-z0-9_-]{8,64}");

  private final Supplier<ServiceContext> context;
  private final Supplier<LineApi> api;
  private final Switchboard switchboard;

  /** Serialises attachments, so that a call is not sealed twice for one incident. */
  private final Object attachmentLock = new Object();

  /**
   * Creates the service, and restores earlier calls from the stored urgent statements and
   * recordings.
   *
   * @param context supplies the current context, which is replaced when the record opens or closes
   */
  public CallService(
      Supplier<ServiceContext> context,
      Supplier<LineApi> api,
      SettledClock settledClock,
      PeerTransport transport,
      Signer nodeKey) {
    this.context = context;
    this.api = api;
    switchboard =
        new Switchboard(
            new NodeCallHost(context, api, settledClock, transport, nodeKey),
            new RecordingStore(
                context.get().config().data().resolve(RECORDINGS_FOLDER_NAME),
                RecordingStore.Quota.DEFAULT));
    UrgentLane urgent = context.get().urgent();
    switchboard.restore(
        Stream.concat(
                urgent.ownStatements().stream(),
                urgent.findReceived(_ -> true).stream().map(UrgentLane.ArrivedStatement::statement))
            .toList());
  }

  /** Returns the switchboard, which the node starts and stops. */
  public Switchboard switchboard() {
    return switchboard;
  }

  /**
   * Passes an urgent statement to the switchboard. Exceptions are logged instead of thrown, so that
   * they cannot disrupt the delivery of urgent messages.
   */
  public void onUrgentStatement(Statement statement) {
    try {
      switchboard.onStatement(
          statement,
          () ->
              context
                  .get()
                  .urgent()
                  .findReceived(statement.id())
                  .filter(UrgentLane.ArrivedStatement::late)
                  .isPresent());
    } catch (RuntimeException e) {
      LOG.atError().setCause(e).log("a statement could not be applied to its call");
    }
  }

  /** Handles {@code POST /peer/v1/voice}. */
  public PeerReply receiveBatch(byte[] body) {
    CallHost.Response response = switchboard.receive(body);
    return new PeerReply(response.status(), "application/octet-stream", response.body());
  }

  public Reply submit(CallRequest request) {
    ServiceContext current = context.get();
    if (!current.isParty()) {
      return SigningKeyCheck.notAPartyRefusal(current.keyring(), current.party());
    }
    try {
      return switch (request) {
        case CallRequest.RingParty(String party, String post, String officer) ->
            switchboard.ring(
                party.strip().toLowerCase(Locale.ROOT), resolveOfficer(resolvePost(post), officer));
        case CallRequest.AnswerCall(String call, String post, String officer) ->
            switchboard.answer(
                parseId(call), resolvePost(post), resolveOfficer(resolvePost(post), officer));
        case CallRequest.DeclineCall(String call) -> switchboard.decline(parseId(call));
        case CallRequest.HangUp(String call) -> switchboard.hangUp(parseId(call));
        case CallRequest.SummariseCall(String call, String text) ->
            summarise(requireCall(call), text.strip());
        case CallRequest.AttachCall(String call, String incident) ->
            attach(requireCall(call), incident);
      };
    } catch (RefusedException e) {
      return e.reply();
    } catch (IOException e) {
      return Reply.refused(
          RefusalCodes.DISK, Sentence.of("voice.refused.disk", String.valueOf(e.getMessage())));
    }
  }

  /** Returns the named post of this party, or its first post if none is named. */
  private String resolvePost(String typed) {
    ServiceContext current = context.get();
    List<String> posts =
        current
            .terms()
            .flatMap(terms -> terms.party(current.party()))
            .map(PartyTerms::posts)
            .orElse(current.config().posts());
    String post = typed.isBlank() ? posts.getFirst() : typed.strip();
    if (!posts.contains(post) && !current.config().posts().contains(post)) {
      throw new RefusedException(
          RefusalCodes.NOT_UNDERSTOOD, Sentence.of("voice.refused.post", post, posts));
    }
    return post;
  }

  private String resolveOfficer(String post, String typed) {
    ServiceContext current = context.get();
    String officer = new WatchService(current, current.record()).resolveOfficer(post, typed);
    if (officer.codePointCount(0, officer.length()) > MessageBody.OFFICER_NAME_LENGTH_MAX) {
      throw new RefusedException(
          RefusalCodes.NOT_UNDERSTOOD,
          Sentence.of(
              "reply.text-too-long", Integer.toString(MessageBody.OFFICER_NAME_LENGTH_MAX)));
    }
    return officer;
  }

  private Reply summarise(VoiceCall call, String words) {
    if (call.answered() == null) {
      return Reply.refused(RefusalCodes.CALL_OVER, Sentence.of("voice.refused.not-answered"));
    }
    if (VisibleText.isBlank(words) || words.length() > CallRequest.SUMMARY_LENGTH_MAX) {
      return Reply.refused(
          RefusalCodes.NOT_UNDERSTOOD,
          Sentence.of("voice.refused.summary", CallRequest.SUMMARY_LENGTH_MAX));
    }
    return api.get()
        .submit(
            new MessageRequest.Send(
                MessageKind.QUERY,
                List.of(call.otherParty()),
                CallViews.summaryText(call.id(), words),
                null,
                null,
                null,
                null,
                List.of(),
                null));
  }

  /**
   * Attaches a call to an incident, and records the hash of its proof file as evidence. The file
   * itself is not added to the sealed files, because every user may download those.
   */
  private Reply attach(VoiceCall call, String incidentName) throws IOException {
    Optional<Sentence> recordClosed = api.get().urgentOnly();
    if (recordClosed.isPresent()) {
      return Reply.refused(RefusalCodes.URGENT_ONLY, recordClosed.get());
    }
    StatementId id = parseId(call.id());
    CallArchive archive = switchboard.archive();
    reserveMemoryFor(call);
    synchronized (attachmentLock) {
      CaseViews.Incident incident = requireIncident(incidentName);
      String reference = incident.reference();
      // Attach the call before exporting its proof file, because attaching freezes the file.
      boolean added = archive.addIncident(id, reference);
      boolean sealed = false;
      try {
        byte[] proof = archive.exportProof(id);
        String digest = Merkle.plain(proof).hex();
        Reply reply =
            incident.exhibits().stream().anyMatch(e -> e.by().own() && digest.equals(e.digest()))
                ? Reply.ok(Sentence.of("voice.reply.attached-already", reference))
                : sealProof(call, digest, proof.length, reference);
        sealed = reply.done();
        return reply;
      } finally {
        if (added && !sealed) {
          archive.removeIncident(id, reference);
        }
      }
    }
  }

  private CaseViews.Incident requireIncident(String name) {
    return api.get()
        .incidents()
        .incident(name.strip())
        .orElseThrow(() ->
            new RefusedException(
                RefusalCodes.INCIDENT_UNKNOWN, Sentence.of("voice.refused.incident", name)));
  }

  private Reply sealProof(VoiceCall call, String digest, long bytes, String incident) {
    Instant rang = call.rang().truncatedTo(ChronoUnit.SECONDS);
    String title =
        "Call %s from %s to %s at %s"
            .formatted(call.id().substring(0, 12), call.from(), call.to(), rang);
    return api.get()
        .submit(
            new IncidentRequest.Seal(
                SealedSort.RECORDING, title, digest, bytes, null, null, incident));
  }

  @Override
  public List<VoiceCall> currentCalls() {
    return switchboard.currentCalls();
  }

  @Override
  public List<VoiceCall> latestCalls(int limit) {
    return switchboard.archive().latest(Math.clamp(limit, 1, 1_000));
  }

  @Override
  public Optional<VoiceCall> call(String id) {
    return StatementText.parseId(id).flatMap(switchboard.archive()::find);
  }

  @Override
  public List<MessagingViews.Message> callSummaries(String id) {
    return call(id).stream()
        .flatMap(call -> CallSummaries.findIds(context.get(), call).stream())
        .flatMap(each -> api.get().messages().message(each.toString()).stream())
        .toList();
  }

  @Override
  public byte[] exportCallAudio(String id, @Nullable Integer channel, Visitor listener)
      throws IOException {
    StatementId call = admitExport(id, listener);
    byte[] audio = switchboard.archive().exportAudio(call, channel);
    audit("recording-played", id, listener);
    return audio;
  }

  @Override
  public byte[] exportCallProof(String id, Visitor listener) throws IOException {
    byte[] proof = switchboard.archive().exportProof(admitExport(id, listener));
    audit("recording-exported", id, listener);
    return proof;
  }

  @Override
  public byte[] exportCallProofPackage(String id, Visitor listener) throws IOException {
    StatementId call = admitExport(id, listener);
    Optional<Sentence> recordClosed = api.get().urgentOnly();
    if (recordClosed.isPresent()) {
      throw new RefusedException(RefusalCodes.URGENT_ONLY, recordClosed.get());
    }
    byte[] archive = new ProofPackage(context.get()).pack(switchboard.archive().exportProof(call));
    audit("recording-exported", id, listener);
    return archive;
  }

  @Override
  public List<CallViews.CallReception> callReception(String id) {
    return StatementText.parseId(id).map(switchboard.archive()::reception).orElse(List.of());
  }

  /** Checks the right to listen, and waits for the memory in which the export is built. */
  private StatementId admitExport(String id, Visitor listener) {
    VoiceCall call = requireCall(id);
    if (!Rights.mayListen(listener, call)) {
      audit("recording-refused", id, listener);
      throw new RefusedException(RefusalCodes.NOT_YOUR_CALL, Sentence.of("voice.refused.listen"));
    }
    reserveMemoryFor(call);
    return parseId(id);
  }

  private static void reserveMemoryFor(VoiceCall call) {
    CallViews.CallRecording recording = call.recording();
    RequestMemory.reserveInTurn(
        recording == null ? 0 : HEAP_BYTES_PER_RECORDED_BYTE * recording.bytes());
  }

  private void audit(String event, String id, Visitor listener) {
    ServiceContext current = context.get();
    AuditLog.of(Accounts.inDataFolder(current.config().data()))
        .append(
            current.clock().instant(), event, "?", "?", "call " + id + " by " + nameOf(listener));
  }

  private static String nameOf(Visitor listener) {
    Role role = listener.role();
    if (listener.officer() != null && role != null) {
      return listener.officer() + " (" + role.displayName() + ")";
    }
    return role == null ? "the node's token or a one-time link" : "a named token";
  }

  @Override
  public CallConnection joinCall(String id, CallConnection.Joiner joiner) {
    VoiceCall call = requireCall(id);
    Visitor visitor = joiner.visitor();
    if (!PAGE_ID_PATTERN.matcher(joiner.page()).matches()) {
      throw new RefusedException(RefusalCodes.MALFORMED, Sentence.of("voice.refused.page"));
    }
    if (call.state() == CallViews.CallState.CONNECTED && !Rights.mayJoin(visitor, call)) {
      throw new RefusedException(RefusalCodes.NOT_YOUR_CALL, Sentence.of("voice.refused.join"));
    }
    String post = resolvePost(joiner.post());
    return switchboard.join(
        parseId(id),
        post,
        Objects.requireNonNullElse(visitor.role(), Role.OFFICER).displayName(),
        resolveOfficer(post, Objects.requireNonNullElse(visitor.officer(), joiner.officer())),
        joiner.page(),
        joiner.from());
  }

  private VoiceCall requireCall(String id) {
    return call(id).orElseThrow(CallService::unknownCall);
  }

  private static StatementId parseId(String id) {
    return StatementText.parseId(id).orElseThrow(CallService::unknownCall);
  }

  private static RefusedException unknownCall() {
    return new RefusedException(RefusalCodes.CALL_UNKNOWN, Sentence.of("voice.refused.unknown"));
  }
}
