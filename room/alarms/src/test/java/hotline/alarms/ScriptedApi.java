package hotline.alarms;

import hotline.api.Reply;
import hotline.api.alarm.CheckName;
import hotline.api.query.HealthApi;
import hotline.api.query.LineApi;
import hotline.api.request.Request;
import hotline.api.view.CheckState;
import hotline.api.view.PartyState;
import hotline.api.view.SequencerState;
import hotline.api.view.Views;
import hotline.api.view.traffic.FeedState;
import hotline.api.view.traffic.TrafficViews;
import hotline.text.Sentence;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.lang.reflect.RecordComponent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A node whose queries return what a test has set, by the name of the query. Every other query
 * returns an empty result, so that the rules find nothing else that sounds.
 */
final class ScriptedApi {
  static final Instant NOW = Instant.parse("2026-11-22T14:02:31Z");

  private static final Map<Class<?>, Object> SAMPLES = new ConcurrentHashMap<>();
  private static final Views.Line WORKING_LINE = line();
  private static final List<TrafficViews.Feed> RUNNING_FEEDS =
      List.of(sample(TrafficViews.Feed.class, "state", FeedState.RUNNING));

  /**
   * The results by the names of their queries. An exception is thrown, and a supplier is called.
   */
  final Map<String, Object> answers = new ConcurrentHashMap<>();

  final List<Request> requests = new ArrayList<>();

  /** If this is not null, every query throws it. */
  @Nullable RuntimeException failure;

  LineApi api() {
    return proxyOf(LineApi.class);
  }

  private <T> T proxyOf(Class<T> type) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, method, arguments) -> answer(method, arguments)));
  }

  private @Nullable Object answer(Method method, Object[] arguments) {
    Class<?> type = method.getReturnType();
    if (type.isInterface() && type.getName().startsWith("hotline.")) {
      return proxyOf(type);
    }
    if (method.getName().equals("submit")) {
      requests.add((Request) arguments[0]);
      return Reply.ok(Sentence.verbatim("Done."));
    }
    if (failure != null && !method.getName().equals("urgentOnly")) {
      throw failure;
    }
    Object answer = answers.get(method.getName());
    if (answer instanceof RuntimeException thrown) {
      throw thrown;
    }
    if (answer instanceof Supplier<?> supplier) {
      return supplier.get();
    }
    return answer != null
        ? answer
        : switch (method.getName()) {
          case "line" -> WORKING_LINE;
          case "checks" -> checks();
          case "feeds" -> RUNNING_FEEDS;
          default -> emptyValueOf(type);
        };
  }

  /** Returns a working line of North and South, with the given components replaced. */
  static Views.Line line(Object... namesAndValues) {
    return with(
        sample(
            Views.Line.class,
            "party",
            "north",
            "host",
            "north",
            "parties",
            List.of(party("north"), party("south")),
            "record",
            sample(Views.RecordState.class, "sequencer", SequencerState.RUNNING)),
        namesAndValues);
  }

  static Views.PartyStatus party(String name, Object... namesAndValues) {
    PartyState open =
        Stream.of(PartyState.values())
            .filter(each -> each != PartyState.SUSPENDED && each != PartyState.UNKNOWN)
            .findFirst()
            .orElseThrow();
    return with(
        sample(Views.PartyStatus.class, "party", name, "own", name.equals("north"), "state", open),
        namesAndValues);
  }

  /** Returns all health checks, of which the given ones have failed. */
  static List<HealthApi.HealthCheck> checks(CheckName... failed) {
    return Stream.of(CheckName.values())
        .map(name ->
            new HealthApi.HealthCheck(
                name,
                "",
                List.of(failed).contains(name) ? CheckState.FAILED : CheckState.HEALTHY,
                null,
                null,
                null))
        .toList();
  }

  /** Returns a record with the given components. The others are null if they may be, or empty. */
  static <T> T sample(Class<T> type, Object... namesAndValues) {
    return construct(
        type,
        part ->
            part.getAnnotatedType().isAnnotationPresent(Nullable.class)
                ? null
                : emptyValueOf(part.getType()),
        namesAndValues);
  }

  /** Returns a copy of a record with the given components replaced. */
  @SuppressWarnings("unchecked") // The copy has the class of the original.
  static <T> T with(T original, Object... namesAndValues) {
    return construct(
        (Class<T>) original.getClass(),
        part -> {
          try {
            return part.getAccessor().invoke(original);
          } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
          }
        },
        namesAndValues);
  }

  private static <T> T construct(
      Class<T> type,
      Function<RecordComponent, @Nullable Object> defaults,
      Object... namesAndValues) {
    Map<Object, Object> given = new HashMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      given.put(namesAndValues[i], namesAndValues[i + 1]);
    }
    RecordComponent[] parts = type.getRecordComponents();
    Object[] values =
        Stream.of(parts)
            .map(part ->
                given.containsKey(part.getName())
                    ? given.remove(part.getName())
                    : defaults.apply(part))
            .toArray();
    if (!given.isEmpty()) {
      throw new IllegalArgumentException(type + " has no component " + given.keySet());
    }
    try {
      return type.getConstructor(
              Stream.of(parts).map(RecordComponent::getType).toArray(Class<?>[]::new))
          .newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot create " + type, e);
    }
  }

  private static @Nullable Object emptyValueOf(Class<?> type) {
    Map<Class<?>, Object> simple =
        Map.of(
            Boolean.class,
            false,
            String.class,
            "a",
            List.class,
            List.of(),
            Set.class,
            Set.of(),
            Map.class,
            Map.of(),
            Optional.class,
            Optional.empty(),
            Instant.class,
            NOW,
            Sentence.class,
            Sentence.verbatim("a"));
    if (simple.containsKey(type)) {
      return simple.get(type);
    }
    if (type.isEnum()) {
      return type.getEnumConstants()[0];
    }
    if (type.isRecord() && !SAMPLES.containsKey(type)) {
      SAMPLES.put(type, sample(type));
    }
    return type.isRecord() ? SAMPLES.get(type) : Array.get(Array.newInstance(type, 1), 0);
  }
}
