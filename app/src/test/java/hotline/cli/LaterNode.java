package hotline.cli;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import hotline.api.Reply;
import hotline.api.query.Features;
import hotline.api.query.LineApi;
import hotline.api.query.Query;
import hotline.api.view.Content;
import hotline.text.Sentence;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A server that answers every query and request of the API with sample values. It can imitate a
 * later release, in which every enum value is new and every object has an additional member.
 */
final class LaterNode implements AutoCloseable {
  static final String NEW_VALUE = "NEW_VALUE";

  /** Every query, with fixed paths before those that have parameters. */
  static final List<Method> QUERIES =
      Stream.concat(
              Stream.of(LineApi.class),
              Features.findFeatureAccessors(LineApi.class).stream().map(Method::getReturnType))
          .flatMap(feature -> Stream.of(feature.getMethods()))
          .filter(method -> method.isAnnotationPresent(Query.class))
          .sorted(Comparator.comparing(method -> pathOf(method).contains("{")))
          .toList();

  /** Whether the responses contain values and members that this release does not know. */
  volatile boolean isLater = true;

  /** The value of every string, so that a command finds the item that it looks for. */
  volatile String text = "ab".repeat(32);

  volatile JsonNode lastResponse = JsonMapper.shared().nullNode();

  private final HttpServer server;

  LaterNode() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    server.createContext("/line/v1", this::answer);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  private static String pathOf(Method query) {
    return "/line/v1" + query.getAnnotation(Query.class).value();
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      exchange.getRequestBody().readAllBytes();
      String path = exchange.getRequestURI().getRawPath();
      Optional<Type> type =
          exchange.getRequestMethod().equals("POST") && !isPostedQuery(path)
              ? Optional.of(Reply.class)
              : QUERIES.stream()
                  .filter(each -> path.matches(pathOf(each).replaceAll("\\{\\w+}", "[^/]+")))
                  .findFirst()
                  .map(Method::getGenericReturnType);
      lastResponse = JsonMapper.shared().valueToTree(type.map(this::sample).orElse(Map.of()));
      if (path.endsWith("/tickets")) {
        lastResponse = ((ObjectNode) lastResponse).put("url", url());
      }
      byte[] body = JsonMapper.shared().writeValueAsBytes(lastResponse);
      exchange.getResponseHeaders().add("Connection", "close");
      exchange.sendResponseHeaders(type.isPresent() ? 200 : 404, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private static boolean isPostedQuery(String path) {
    return QUERIES.stream()
        .filter(each -> pathOf(each).equals(path))
        .flatMap(each -> Stream.of(each.getParameterTypes()))
        .anyMatch(each -> each.isRecord() || each == byte[].class);
  }

  /** Returns a sample of a type. Fails for a type with subtypes, which no response may contain. */
  Object sample(Type type) {
    if (type instanceof ParameterizedType generic) {
      Object element = sample(generic.getActualTypeArguments()[0]);
      return generic.getRawType() == Optional.class ? element : List.of(element);
    }
    Class<?> raw = (Class<?>) type;
    if (raw.isEnum()) {
      return isLater ? NEW_VALUE : List.of(raw.getEnumConstants()).getLast();
    } else if (raw == String.class || raw == Sentence.class) {
      return text;
    } else if (raw == Instant.class) {
      return Instant.parse("2030-01-01T00:00:00Z");
    } else if (raw == boolean.class || raw == Boolean.class) {
      return true;
    } else if (raw.isPrimitive() || Number.class.isAssignableFrom(raw)) {
      return 1;
    } else if (raw == byte[].class || raw == Content.class) {
      return new byte[3];
    } else if (!raw.isRecord()) {
      throw new AssertionError("the command line could not read a new subtype of " + raw);
    }
    Map<String, Object> object = new HashMap<>();
    for (RecordComponent each : raw.getRecordComponents()) {
      object.put(each.getName(), sample(each.getGenericType()));
    }
    if (isLater) {
      object.put("newMember", Map.of("type", "new-subtype", "values", List.of(1, 2)));
    }
    return object;
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
