package hotline.node.web.routes;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.auth.Visitor;
import hotline.api.query.CallConnection;
import hotline.api.query.LineApi;
import hotline.api.view.CallViews.EndReason;
import hotline.node.web.auth.AccessGuard;
import hotline.node.web.auth.Sessions;
import hotline.node.web.auth.VisitorLookup;
import hotline.node.web.http.Exchange;
import hotline.node.web.http.Problem;
import hotline.node.web.http.WebRequest;
import hotline.node.web.http.WebSocketConnection;
import hotline.text.Sentence;
import hotline.text.json.JsonMappers;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * Serves {@code /voice/CALL}, the WebSocket on which a page speaks and listens during a call
 * (spec/calls.md). Like a form submission, the request must have a session and come from the node's
 * own origin. The socket is closed within a second when its session ends or its user's role
 * changes.
 */
public final class VoiceSockets {
  private static final Logger LOG = LoggerFactory.getLogger(VoiceSockets.class);
  private static final Duration STATUS_INTERVAL = Duration.ofSeconds(1);
  private static final Duration RECEIVE_TIMEOUT = Duration.ofMillis(200);
  private static final int PACKET_HEADER_BYTES = 10;

  private final LineApi line;
  private final AccessGuard accessGuard;
  private final VisitorLookup visitors;
  private volatile boolean closed;

  record StatusMessage(String type, int track, long unconfirmedMs, long roundTripMs) {}

  record EndedMessage(String type, EndReason reason) {}

  record RefusedMessage(String type, String code, String sentence) {}

  public VoiceSockets(LineApi line, AccessGuard accessGuard, VisitorLookup visitors) {
    this.line = line;
    this.accessGuard = accessGuard;
    this.visitors = visitors;
  }

  public static boolean matches(WebRequest request) {
    return request.segments().size() == 2 && request.segments().getFirst().equals("voice");
  }

  /** Upgrades the request's connection, and joins the call on another thread. */
  public void serve(WebRequest request, Exchange exchange) {
    accessGuard.rejectCrossSiteWrite(request);
    Sessions.Session session =
        accessGuard.findSession(request).orElseThrow(VoiceSockets::noSessionException);
    Visitor visitor = visitors.findVisitor(session).orElseThrow(VoiceSockets::noSessionException);
    CallConnection.Joiner joiner =
        new CallConnection.Joiner(
            visitor,
            request.queryParameter("page").orElse(""),
            request.queryParameter("post").orElse(""),
            request.queryParameter("officer").orElse(""),
            parseFrom(request));
    WebSocketConnection.accept(
        exchange, socket -> joinAndRelayAudio(session, socket, request.segments().get(1), joiner));
  }

  private static Problem.ProblemException noSessionException() {
    return Problem.newException(401, RefusalCodes.SESSION, Sentence.of("access.no-session"));
  }

  private static @Nullable Long parseFrom(WebRequest request) {
    Optional<String> from = request.queryParameter("from");
    if (from.filter(text -> !text.matches("[0-9]{1,10}")).isPresent()) {
      throw Problem.newException(400, RefusalCodes.QUERY_MALFORMED, "from must be a whole number.");
    }
    return from.map(Long::valueOf).orElse(null);
  }

  private void joinAndRelayAudio(
      Sessions.Session session,
      WebSocketConnection socket,
      String callId,
      CallConnection.Joiner joiner)
      throws IOException {
    try (CallConnection call = line.calls().joinCall(callId, joiner)) {
      Thread.ofPlatform()
          .daemon()
          .name("voice to a page")
          .start(() -> sendUntilClosed(session, socket, call, joiner.visitor()));
      receiveUntilClosed(session, socket, call, joiner.visitor());
    } catch (RefusedException e) {
      sendRefusal(socket, e);
    }
  }

  private void receiveUntilClosed(
      Sessions.Session session, WebSocketConnection socket, CallConnection call, Visitor visitor)
      throws IOException {
    long sessionCheckDueNs = System.nanoTime() + STATUS_INTERVAL.toNanos();
    try {
      for (var message = socket.read(); message.isPresent(); message = socket.read()) {
        // The sending thread checks the session too, but a page that stops reading blocks it.
        if (System.nanoTime() - sessionCheckDueNs >= 0) {
          if (!isSessionValid(session, visitor)) {
            return;
          }
          sessionCheckDueNs = System.nanoTime() + STATUS_INTERVAL.toNanos();
        }
        if (message.get().text()) {
          reportPlayed(call, message.get().bytes());
        } else {
          sendSpeech(call, message.get().bytes());
        }
      }
    } catch (RefusedException e) {
      // Send the refusal before leaving the call, because leaving makes the sending thread close
      // the socket.
      sendRefusal(socket, e);
    }
  }

  private static void sendRefusal(WebSocketConnection socket, RefusedException refusal)
      throws IOException {
    socket.sendJson(
        new RefusedMessage("refused", refusal.code(), refusal.reply().sentence().toString()));
  }

  private static void sendSpeech(CallConnection call, byte[] message) {
    if (message.length < Integer.BYTES) {
      throw new RefusedException(RefusalCodes.MALFORMED, Sentence.of("voice.refused.packet"));
    }
    call.send(
        Integer.toUnsignedLong(ByteBuffer.wrap(message).getInt()),
        Arrays.copyOfRange(message, Integer.BYTES, message.length));
  }

  /** Handles a text message from the page. Any type other than {@code played} is ignored. */
  private static void reportPlayed(CallConnection call, byte[] message) {
    try {
      JsonNode report = JsonMappers.shared().readTree(message);
      if (report.path("type").asString("").equals("played")) {
        call.reportPlayed(
            report.path("track").asInt(-1),
            report.path("played").asLong(0),
            report.path("skipped").asLong(0));
      }
    } catch (JacksonException e) {
      throw new RefusedException(RefusalCodes.MALFORMED, Sentence.of("voice.refused.packet"));
    }
  }

  private void sendUntilClosed(
      Sessions.Session session, WebSocketConnection socket, CallConnection call, Visitor visitor) {
    long statusDueNs = System.nanoTime();
    try {
      while (!socket.isClosed() && !closed) {
        CallConnection.Status status = call.status();
        if (status.replaced()) {
          return;
        }
        if (System.nanoTime() - statusDueNs >= 0) {
          if (!isSessionValid(session, visitor)) {
            return;
          }
          statusDueNs = System.nanoTime() + STATUS_INTERVAL.toNanos();
          socket.sendJson(
              new StatusMessage(
                  "status", status.track(), status.unconfirmedMs(), status.roundTripMs()));
        }
        socket.sendBinary(
            call.receive(RECEIVE_TIMEOUT).stream().map(VoiceSockets::encodePacket).toList());
        EndReason ended = status.ended();
        if (ended != null) {
          socket.sendJson(new EndedMessage("ended", ended));
          return;
        }
      }
    } catch (IOException e) {
      LOG.debug("a page has lost its connection to a call", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      socket.close();
    }
  }

  /**
   * Returns whether the browser is still signed in, and the account that joined still has the same
   * role. A call is interrupted neither by a lapse nor by another sign-in in the same browser.
   */
  private boolean isSessionValid(Sessions.Session session, Visitor joined) {
    return accessGuard.findCurrentSession(session).flatMap(visitors::findVisitor).isPresent()
        && visitors
            .findVisitor(session)
            .filter(now ->
                Objects.equals(now.officer(), joined.officer()) && now.role() == joined.role())
            .isPresent();
  }

  private static byte[] encodePacket(CallConnection.Packet packet) {
    return ByteBuffer.allocate(PACKET_HEADER_BYTES + packet.opus().length)
        .put((byte) (packet.own() ? 1 : 0))
        .put((byte) packet.track())
        .putInt((int) packet.timeMs())
        .putInt((int) packet.sequence())
        .put(packet.opus())
        .array();
  }

  /** Closes all sockets, because the server is stopping. */
  public void close() {
    closed = true;
  }
}
