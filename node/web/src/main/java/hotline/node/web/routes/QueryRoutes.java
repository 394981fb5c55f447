package hotline.node.web.routes;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.query.Features;
import hotline.api.query.LineApi;
import hotline.api.query.LineView;
import hotline.api.query.Query;
import hotline.api.query.QueryParameter;
import hotline.api.view.Content;
import hotline.node.web.http.BodyReader;
import hotline.node.web.http.JsonList;
import hotline.node.web.http.Problem;
import hotline.node.web.http.Route;
import hotline.node.web.http.Route.Body;
import hotline.node.web.http.Route.Parameter;
import hotline.node.web.http.Route.ResponseType;
import hotline.node.web.http.WebResponse;
import hotline.text.BadInput;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Generates a route for each {@link Query} method of {@link LineApi}. */
final class QueryRoutes {
  private static final String BINARY_MEDIA_TYPE = "application/octet-stream";
  private static final Parameter AS_OF_QUERY_PARAMETER =
      new Parameter(
          "at",
          "instant",
          "returns the state as this node knew it at an instant, such as 2026-11-22T19:04:05Z");

  private QueryRoutes() {}

  /** Returns the routes, with fixed paths before those that have parameters. */
  static List<Route> generateRoutes(LineApi line) {
    Stream<Route> featureRoutes =
        Features.findFeatureAccessors(LineApi.class).stream()
            .flatMap(
                accessor -> routesOf(accessor.getReturnType(), line, featureAccessor(accessor)));
    return Stream.concat(routesOf(LineApi.class, line, view -> view), featureRoutes)
        .sorted(
            Comparator.<Route, Boolean>comparing(each -> each.template().contains("{"))
                .thenComparing(Route::template))
        .toList();
  }

  /**
   * Returns a function that calls the given accessor, which returns one part of the API, on either
   * the current line or a view of its past.
   */
  private static Function<LineView, Object> featureAccessor(Method accessor) {
    Method pastAccessor =
        Features.findFeatureAccessors(LineView.class).stream()
            .filter(each -> each.getName().equals(accessor.getName()))
            .findAny()
            .orElse(accessor);
    return view ->
        invokeQuery(view instanceof LineApi ? accessor : pastAccessor, view, new Object[0]);
  }

  private static Stream<Route> routesOf(
      Class<?> queryInterface, LineApi line, Function<LineView, Object> featureSelector) {
    return Arrays.stream(queryInterface.getMethods())
        .filter(each -> each.isAnnotationPresent(Query.class))
        .map(each ->
            toRoute(each, line, featureSelector)
                .requiringRecord(line, each.getAnnotation(Query.class).urgent()));
  }

  private static Route toRoute(
      Method method, LineApi line, Function<LineView, Object> featureSelector) {
    Query annotation = method.getAnnotation(Query.class);
    if (method.getParameterCount() == 1
        && (annotation.bytesMax() > 0 || method.getParameterTypes()[0].isRecord())) {
      return toPostRoute(method, annotation, () -> featureSelector.apply(line));
    }
    boolean supportsPast =
        Features.findFeatureAccessors(LineView.class).stream()
            .anyMatch(each -> each.getReturnType() == method.getDeclaringClass());
    List<Parameter> query = new ArrayList<>();
    for (var each : method.getParameters()) {
      QueryParameter parameter = each.getAnnotation(QueryParameter.class);
      if ((parameter == null) != annotation.value().contains("{" + each.getName() + "}")) {
        throw new IllegalStateException(
            "Name "
                + each.getName()
                + " in the path of "
                + method
                + ", or mark it @QueryParameter");
      }
      if (parameter != null) {
        String type =
            each.getType() == boolean.class
                ? "boolean"
                : each.getType() == String.class ? "string" : "integer";
        query.add(new Parameter(each.getName(), type, parameter.value()));
      }
    }
    if (supportsPast) {
      query.add(AS_OF_QUERY_PARAMETER);
    }
    return new Route(
        "GET",
        annotation.value(),
        annotation.summary(),
        query,
        new Body.NoBody(),
        responseTypeOf(annotation, method.getGenericReturnType()),
        call -> {
          LineView view =
              supportsPast
                  ? call.instantParameter("at").<LineView>map(line::viewAsOf).orElse(line)
                  : line;
          return toResponse(
              annotation,
              invokeQuery(method, featureSelector.apply(view), bindArguments(method, call)));
        });
  }

  private static Route toPostRoute(
      Method method, Query annotation, Supplier<Object> featureSupplier) {
    Body body =
        annotation.bytesMax() > 0
            ? new Body.Bytes(BINARY_MEDIA_TYPE, annotation.bytesMax())
            : new Body.Json(method.getParameterTypes()[0].asSubclass(Record.class), false);
    Route.Handler handler =
        call -> {
          Object requestBody =
              body instanceof Body.Json json
                  ? call.parseJsonBody(json.type())
                  : call.readRawBody(BINARY_MEDIA_TYPE, annotation.bytesMax());
          if (requestBody instanceof byte[] file) {
            BodyReader.retainOneCopy(file);
          }
          return toResponse(
              annotation, invokeQuery(method, featureSupplier.get(), new Object[] {requestBody}));
        };
    ResponseType responseType = responseTypeOf(annotation, method.getGenericReturnType());
    return new Route(
        "POST", annotation.value(), annotation.summary(), List.of(), body, responseType, handler);
  }

  private static ResponseType responseTypeOf(Query annotation, Type type) {
    if (!annotation.media().isEmpty()) {
      return new ResponseType.Bytes(annotation.media());
    }
    if (!(type instanceof ParameterizedType generic)) {
      return new ResponseType.SingleObject(((Class<?>) type).asSubclass(Record.class));
    }
    var elementType = ((Class<?>) generic.getActualTypeArguments()[0]).asSubclass(Record.class);
    return generic.getRawType() == List.class
        ? new ResponseType.ObjectArray(elementType)
        : new ResponseType.SingleObject(elementType);
  }

  private static @Nullable Object[] bindArguments(Method method, Route.Call call) {
    return Arrays.stream(method.getParameters())
        .map(each -> {
          String name = each.getName();
          QueryParameter parameter = each.getAnnotation(QueryParameter.class);
          if (each.getType() == boolean.class) {
            return (Object) call.booleanParameter(name);
          }
          if (each.getType() == String.class) {
            return parameter == null
                ? call.pathParameter(name)
                : call.request().queryParameter(name).orElse("");
          }
          long number =
              parameter == null
                  ? call.numericPathParameter(name)
                  : call.integerParameter(
                      name, parameter.defaultValue(), parameter.min(), parameter.max());
          return each.getType() == int.class ? (Object) (int) number : (Object) number;
        })
        .toArray();
  }

  private static Object invokeQuery(Method method, Object view, @Nullable Object[] arguments) {
    try {
      return method.invoke(view, arguments);
    } catch (InvocationTargetException e) {
      switch (e.getCause()) {
        case BadInput badInput ->
            throw new RefusedException(
                method.getAnnotation(Query.class).badInput(), badInput.sentence());
        case RuntimeException cause -> throw cause;
        case IOException cause ->
            throw Problem.newException(
                503, RefusalCodes.DISK, "The data cannot be read: " + cause.getMessage());
        case null, default -> throw new IllegalStateException(e);
      }
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("cannot call a query method", e);
    }
  }

  private static WebResponse toResponse(Query annotation, Object value) {
    return switch (value) {
      case Optional<?> found when found.isEmpty() -> throw Route.notFoundException("thing");
      case Optional<?> found -> toResponse(annotation, found.get());
      case byte[] bytes -> WebResponse.of(200, annotation.media(), bytes);
      case Content content -> WebResponse.of(200, annotation.media(), content);
      case String text ->
          WebResponse.of(200, annotation.media(), text.getBytes(StandardCharsets.UTF_8));
      case List<?> list when !annotation.urgent() ->
          WebResponse.of(200, "application/json", JsonList.write(list));
      default -> WebResponse.json(200, value);
    };
  }
}
