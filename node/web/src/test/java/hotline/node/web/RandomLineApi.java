package hotline.node.web;

import hotline.api.Reply;
import hotline.api.query.Features;
import hotline.api.query.KeyApi;
import hotline.api.query.LineApi;
import hotline.api.query.Past;
import hotline.api.view.BundleFile;
import hotline.api.view.Content;
import hotline.api.view.casefile.CaseViews;
import hotline.api.view.casefile.FileSort;
import hotline.node.peer.PeerEndpoints;
import hotline.testkit.Chance;
import hotline.text.Sentence;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Proxy;
import java.lang.reflect.RecordComponent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A fake node that answers every query with a random value of the right type, in which nullable
 * components are sometimes null. It records the calls that it receives.
 */
public final class RandomLineApi {
  /** Texts that need careful escaping in JSON. */
  private static final List<String> SAMPLE_TEXTS =
      List.of("", "a", "\"quoted\" \\ back", "line\nline", "<b>&amp;", "Привет", "\u202e", "😀");

  /**
   * An item id, such as that of a fact or an exhibit, that this fake node reports as belonging to
   * an incident.
   */
  static final String INCIDENT_ITEM_ID = "7";

  /** An item id that this fake node reports as belonging to a working group case. */
  static final String CASE_ITEM_ID = "8";

  /** The calls received so far, with their arguments, oldest first. */
  public final List<String> receivedCalls = Collections.synchronizedList(new ArrayList<>());

  /** The reply to every submitted request. */
  volatile Reply cannedReply = new Reply(true, Reply.State.RECORDED, "ok", "Recorded.", "00", 7L);

  /** The result of the query for the parties' keys, or null to return random keys. */
  volatile @Nullable List<KeyApi.Key> cannedKeys;

  volatile boolean recordUnavailable;

  private final Chance chance;
  private volatile long changeCounter = 1;

  public RandomLineApi(long seed) {
    chance = Chance.of(seed);
  }

  public LineApi api() {
    return newProxy(
        LineApi.class,
        (proxy, method, arguments) ->
            method.isDefault() && method.getDeclaringClass() == LineApi.class
                ? InvocationHandler.invokeDefault(proxy, method, arguments)
                : answerCall(method, arguments));
  }

  private static <T> T newProxy(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  private @Nullable Object answerHistoricalQuery(Method method) {
    if (Features.isFeatureAccessor(method)) {
      return newProxy(method.getReturnType(), (_, query, _) -> answerHistoricalQuery(query));
    }
    return method.getName().equals("entries") ? 7L : randomValue(method.getAnnotatedReturnType());
  }

  private synchronized @Nullable Object answerCall(Method method, Object @Nullable [] arguments) {
    if (Features.isFeatureAccessor(method)) {
      return newProxy(method.getReturnType(), (_, query, values) -> answerCall(query, values));
    }
    if (method.getName().equals("awaitChange")) {
      return changeCounter++;
    }
    // The server calls urgentOnly before every request, so that call is not added to receivedCalls.
    if (method.getName().equals("urgentOnly")) {
      return Optional.ofNullable(recordUnavailable ? Sentence.verbatim("Away.") : null);
    }
    receivedCalls.add(method.getName() + (arguments == null ? "" : Arrays.deepToString(arguments)));
    if (method.getName().equals("filed") && arguments != null) {
      String sort = CASE_ITEM_ID.equals(arguments[0]) ? "CASE" : "INCIDENT";
      return Optional.of(new CaseViews.Filed(FileSort.valueOf(sort), "F-" + arguments[0]));
    }
    if (method.getReturnType() == Reply.class) {
      return cannedReply;
    }
    if (method.getName().equals("entries")) {
      return List.of();
    }
    if (method.getName().equals("keys") && cannedKeys != null) {
      return cannedKeys;
    }
    if (method.getReturnType() == BundleFile.class) {
      return new BundleFile("incident \"I\".zip", Content.of(chance.bytes(9)));
    }

    if (method.getReturnType() == Past.class) {
      return newProxy(Past.class, (_, inner, _) -> answerHistoricalQuery(inner));
    }
    return randomValue(method.getAnnotatedReturnType());
  }

  private @Nullable Object randomValue(AnnotatedType annotatedType) {
    if (annotatedType.isAnnotationPresent(Nullable.class) && chance.oneIn(2)) {
      return null;
    }
    if (annotatedType.getType() instanceof ParameterizedType generic) {
      AnnotatedType inner =
          ((AnnotatedParameterizedType) annotatedType).getAnnotatedActualTypeArguments()[0];
      if (generic.getRawType() == Optional.class) {
        return chance.oneIn(3) ? Optional.empty() : Optional.of(randomNonNullValue(inner));
      }
      List<Object> list = new ArrayList<>();
      for (long i = chance.between(0, 3); i > 0; i--) {
        list.add(randomNonNullValue(inner));
      }
      return list;
    }
    return randomNonNullValue(annotatedType);
  }

  private Object randomNonNullValue(AnnotatedType annotatedType) {
    if (annotatedType.getType() instanceof ParameterizedType) {
      return java.util.Objects.requireNonNull(randomValue(annotatedType));
    }
    Class<?> type = (Class<?>) annotatedType.getType();
    if (type == Sentence.class) {
      return Sentence.verbatim("A \"sentence\".");
    }
    if (type == String.class) {
      return chance.pick(SAMPLE_TEXTS);
    }
    if (type.isEnum()) {
      return chance.pick(List.of(type.getEnumConstants()));
    }
    if (type == Instant.class) {
      return Instant.EPOCH.plusMillis(chance.between(0, 4_000_000_000_000L));
    }
    if (type == boolean.class || type == Boolean.class) {
      return chance.oneIn(2);
    }
    if (type == int.class || type == Integer.class) {
      return (int) chance.between(0, 1_000);
    }
    if (type == long.class || type == Long.class) {
      return chance.between(-180_000_000_000L, 180_000_000_000L);
    }
    if (type == Content.class) {
      return Content.of(chance.bytes(9));
    }
    if (type == byte[].class) {
      return chance.bytes(9);
    }
    return randomRecord(type);
  }

  private Object randomRecord(Class<?> type) {
    RecordComponent[] components = type.getRecordComponents();
    Class<?>[] types = new Class<?>[components.length];
    @Nullable Object[] values = new @Nullable Object[components.length];
    for (int i = 0; i < components.length; i++) {
      types[i] = components[i].getType();
      values[i] = randomValue(components[i].getAnnotatedType());
    }
    try {
      return type.getDeclaredConstructor(types).newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(type + " cannot be instantiated", e);
    }
  }

  /** Peer endpoints that echo each request. */
  public static final class EchoPeers implements PeerEndpoints {
    @Override
    public PeerReply post(Call call, byte[] body) {
      return PeerReply.cose(200, body);
    }

    @Override
    public PeerReply serveFile(Log log, String path) {
      return new PeerReply(
          200, "text/plain", (log + " " + path).getBytes(java.nio.charset.StandardCharsets.UTF_8));
    }
  }
}
