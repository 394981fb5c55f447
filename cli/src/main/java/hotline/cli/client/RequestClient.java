package hotline.cli.client;

import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.auth.Visitor;
import hotline.api.query.Past;
import hotline.api.request.InQuery;
import hotline.api.request.KeepOutRequest;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.Operation;
import hotline.api.request.Operations;
import hotline.api.request.Request;
import hotline.api.view.BundleFile;
import hotline.api.view.FlightMoves;
import hotline.api.view.Views;
import hotline.cli.client.UnreachableException.ConnectionLostException;
import java.lang.reflect.RecordComponent;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Implements the methods of {@link LineClient} that have no {@code @Query}. {@link QueryClient}
 * finds them by name and parameter types.
 */
public final class RequestClient {
  private static final int URGENT_ATTEMPTS_MAX = 3;

  private final ApiConnection connection;

  RequestClient(ApiConnection connection) {
    this.connection = connection;
  }

  /**
   * Sends a request to the path that its {@link Operation} annotation specifies. A STOP or DISTRESS
   * is sent again if the connection breaks, because a duplicate is safer than a lost alarm.
   */
  public Reply submit(Request request) {
    for (int attempt = 1; ; attempt++) {
      try {
        return submitOnce(request);
      } catch (ConnectionLostException e) {
        if (attempt == URGENT_ATTEMPTS_MAX || !isNewStopOrDistress(request)) {
          throw e;
        }
      }
    }
  }

  private static boolean isNewStopOrDistress(Request request) {
    return request instanceof MessageRequest.Stop
        || request instanceof KeepOutRequest.SendKeepOut
        || (request instanceof MessageRequest.Send message
            && message.kind().isInEffectUntilLifted()
            && message.passed() == null);
  }

  private Reply submitOnce(Request request) {
    Operation operation = request.getClass().getAnnotation(Operation.class);
    List<String> query = new ArrayList<>();
    Map<String, Object> members = new LinkedHashMap<>();
    byte[] bytes = null;
    for (RecordComponent each : request.getClass().getRecordComponents()) {
      Object value = Operations.componentValue((Record) request, each);
      if (value == null || operation.path()[0].contains("{" + each.getName() + "}")) {
        continue;
      }
      if (value instanceof byte[] content) {
        bytes = content;
      } else if (each.isAnnotationPresent(InQuery.class)) {
        query.add(each.getName() + "=" + ApiConnection.urlEncode(value.toString()));
      } else {
        members.put(each.getName(), value);
      }
    }
    String path = Operations.pathOf(request, ApiConnection::urlEncode).substring(1);
    path = query.isEmpty() ? path : path + "?" + String.join("&", query);
    return toReply(
        request,
        bytes == null
            ? connection.post(path, members)
            : connection.postBytes(path, operation.media(), bytes));
  }

  /**
   * Converts a response to a reply. A refusal arrives as an RFC 9457 problem. The status alone
   * decides whether a STOP or DISTRESS has been sent, so that a node of any release can send one.
   */
  private Reply toReply(Request request, HttpResponse<byte[]> response) {
    if (response.statusCode() < 300) {
      try {
        return connection.parseJson(response.body(), Reply.class);
      } catch (RefusedException e) {
        if (!isNewStopOrDistress(request)) {
          throw e;
        }
        return new Reply(
            true,
            Reply.State.QUEUED,
            "ok",
            "The node has accepted the message, but its reply cannot be read. Check the delivery on the page, or telephone.",
            null,
            null);
      }
    }
    ProblemBody problem = ApiConnection.parseProblem(response);
    return new Reply(
        false,
        Reply.State.REFUSED,
        problem.code(),
        problem.detail(),
        problem.id(),
        problem.index());
  }

  public List<Reply> declareAll(List<NoticeRequest.Declare> flights) {
    byte[] replies =
        ApiConnection.requireSuccess(connection.post("notices/batch", Map.of("flights", flights)));
    return List.of(connection.parseJson(replies, Reply[].class));
  }

  public Optional<NoticeRequest.Shift> findShift(String entity) {
    byte[] found =
        ApiConnection.requireSuccess(
            connection.post("notices/" + ApiConnection.urlEncode(entity) + "/find-shift", null));
    return Optional.ofNullable(connection.parseJson(found, FoundShift.class).shift());
  }

  public FlightMoves findMoves(String entity) {
    byte[] found =
        ApiConnection.requireSuccess(
            connection.post("notices/" + ApiConnection.urlEncode(entity) + "/find-moves", null));
    return connection.parseJson(found, FlightMoves.class);
  }

  public BundleFile exportIncident(String incident, boolean includeWithheld) {
    String query = includeWithheld ? "?includeWithheld=true" : "";
    ApiConnection.Download response =
        connection
            .download("incidents/" + ApiConnection.urlEncode(incident) + "/bundle" + query, false)
            .orElseThrow();
    List<String> parts =
        response
            .headers()
            .firstValue("Content-Disposition")
            .map(each -> List.of(each.split("\"", -1)))
            .orElse(List.of());
    return new BundleFile(parts.size() == 3 ? parts.get(1) : "incident.zip", response.content());
  }

  /** Downloads the audio of a call. The node identifies the listener by the token. */
  public byte[] exportCallAudio(String id, @Nullable Integer channel, Visitor listener) {
    return downloadOfCall(id, channel == null ? "audio" : "audio?channel=" + channel);
  }

  /** Downloads the proof file of a call. The node identifies the listener by the token. */
  public byte[] exportCallProof(String id, Visitor listener) {
    return downloadOfCall(id, "proof");
  }

  /** Downloads the proof file of a call together with the keys that verify it. */
  public byte[] exportCallProofPackage(String id, Visitor listener) {
    return downloadOfCall(id, "proof-package");
  }

  private byte[] downloadOfCall(String id, String resource) {
    return ApiConnection.requireSuccess(
        connection.getResponse("calls/" + ApiConnection.urlEncode(id) + "/" + resource));
  }

  public Past viewAsOf(Instant at) {
    return QueryClient.createProxy(
        Past.class, connection, Optional.of(at), new PastLine(connection, at));
  }

  public long awaitChange(long seen, long timeoutMs) throws InterruptedException {
    return connection.awaitChange(seen, timeoutMs);
  }

  public URI pageLink() {
    return connection
        .parseJson(ApiConnection.requireSuccess(connection.post("tickets", null)), Ticket.class)
        .url();
  }

  public void close() {
    connection.close();
  }

  /** The queries about the line as a whole, answered as of a past instant. */
  public record PastLine(ApiConnection connection, Instant at) {
    public Past.Replay replay() {
      return connection.parseJson(
          connection.getRequired("past/replay?at=" + at), Past.Replay.class);
    }

    public long entries() {
      return line().entries();
    }

    public List<Views.PartyStatus> parties() {
      return line().parties();
    }

    private Views.PastLine line() {
      return connection.parseJson(connection.getRequired("past?at=" + at), Views.PastLine.class);
    }
  }

  private record FoundShift(NoticeRequest.@Nullable Shift shift) {}

  private record Ticket(URI url) {}
}
