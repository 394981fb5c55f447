package hotline.node.web.routes;

import hotline.api.query.LineApi;
import hotline.api.request.Acting;
import hotline.api.request.CallRequest;
import hotline.api.request.InQuery;
import hotline.api.request.KeepOutRequest;
import hotline.api.request.LiveTrafficRequests;
import hotline.api.request.MessageRequest;
import hotline.api.request.Operation;
import hotline.api.request.Operations;
import hotline.api.request.Request;
import hotline.api.request.Right;
import hotline.api.request.TodoRequest;
import hotline.api.view.FlightViews;
import hotline.node.web.http.Route;
import hotline.node.web.http.Route.Body;
import hotline.node.web.http.Route.Parameter;
import hotline.node.web.http.Route.ResponseType;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Generates a route for each {@link Request} record, and binds the record's components from the
 * HTTP request.
 */
final class RequestRoutes {
  private RequestRoutes() {}

  static List<Route> generateRoutes(LineApi line) {
    var requests = new IdempotentRequests(line, System::nanoTime);
    return Operations.all().stream()
        .map(endpoint ->
            toRoute(endpoint, line, requests).requiringRecord(line, worksWithoutRecord(endpoint)))
        .toList();
  }

  private static boolean worksWithoutRecord(Operations.Endpoint endpoint) {
    return MessageRequest.class.isAssignableFrom(endpoint.type())
        || KeepOutRequest.class.isAssignableFrom(endpoint.type())
        || TodoRequest.class.isAssignableFrom(endpoint.type())
        || LiveTrafficRequests.worksWithoutRecord(endpoint.type())
        || (CallRequest.class.isAssignableFrom(endpoint.type())
            && endpoint.operation().right() == Right.URGENT);
  }

  private static Route toRoute(
      Operations.Endpoint endpoint, LineApi line, IdempotentRequests requests) {
    List<Parameter> query = new ArrayList<>();
    for (RecordComponent each : endpoint.type().getRecordComponents()) {
      InQuery inQuery = each.getAnnotation(InQuery.class);
      if (inQuery != null) {
        String type = each.getType() == Boolean.class ? "boolean" : "string";
        query.add(new Parameter(each.getName(), type, inQuery.value()));
      }
    }
    return new Route(
        "POST",
        endpoint.path(),
        endpoint.operation().summary()
            + endpoint.fixed().values().stream().findFirst().map(value -> ": " + value).orElse(""),
        query,
        bodyTypeOf(endpoint),
        new ResponseType.SubmissionReply(),
        call -> Route.toResponse(requests.submit(call, bindRequest(endpoint, call, line))));
  }

  private static Body bodyTypeOf(Operations.Endpoint endpoint) {
    Operation operation = endpoint.operation();
    if (operation.bytesMax() > 0) {
      return new Body.Bytes(operation.media(), operation.bytesMax());
    }
    List<RecordComponent> members = bodyComponents(endpoint);
    return members.isEmpty()
        ? new Body.NoBody()
        : new Body.Json(recordType(endpoint), members.stream().allMatch(RequestRoutes::isNullable));
  }

  private static boolean isNullable(RecordComponent component) {
    return component.getAnnotatedType().isAnnotationPresent(Nullable.class);
  }

  /** Returns the components that are sent in the request body. */
  static List<RecordComponent> bodyComponents(Operations.Endpoint endpoint) {
    return Arrays.stream(endpoint.type().getRecordComponents())
        .filter(each -> !endpoint.isInPath(each.getName()))
        .filter(each -> !each.isAnnotationPresent(InQuery.class))
        .toList();
  }

  private static Class<? extends Record> recordType(Operations.Endpoint endpoint) {
    return endpoint.type().asSubclass(Record.class);
  }

  /**
   * Returns a query parameter. A flag that is neither true nor false is refused when it is bound.
   */
  private static @Nullable Object queryValue(RecordComponent component, Route.Call call) {
    String text = call.request().queryParameter(component.getName()).orElse(null);
    return component.getType() == Boolean.class && text != null && text.matches("true|false")
        ? Boolean.valueOf(text)
        : text;
  }

  private static Request bindRequest(Operations.Endpoint endpoint, Route.Call call, LineApi line) {
    Map<String, @Nullable Object> boundValues = new HashMap<>(endpoint.fixed());
    String officerComponentName = null;
    for (RecordComponent each : endpoint.type().getRecordComponents()) {
      String name = each.getName();
      if (each.isAnnotationPresent(InQuery.class)) {
        boundValues.put(name, queryValue(each, call));
      } else if (each.getType() == byte[].class) {
        boundValues.put(
            name, call.readRawBody(endpoint.operation().media(), endpoint.operation().bytesMax()));
      } else if (endpoint.path().contains("{" + name + "}")) {
        boundValues.put(
            name,
            each.getType() == long.class
                ? (Object) call.numericPathParameter(name)
                : call.pathParameter(name));
      }
      if (each.isAnnotationPresent(Acting.class)) {
        officerComponentName = name;
      }
    }
    boolean aboutNotice = endpoint.path().startsWith("/notices/");
    return (Request)
        call.bindRecord(
            recordType(endpoint),
            boundValues,
            officerComponentName,
            (firstIdOrReference, secondIdOrReference) ->
                aboutNotice && isSameNotice(line, firstIdOrReference, secondIdOrReference));
  }

  /**
   * Returns whether two strings identify the same notice. Each may be a notice's ID or its
   * reference.
   */
  private static boolean isSameNotice(
      LineApi line, String firstIdOrReference, String secondIdOrReference) {
    Optional<String> entity =
        line.notices().notice(firstIdOrReference).map(FlightViews.Notice::entity);
    return entity.isPresent()
        && entity.equals(
            line.notices().notice(secondIdOrReference).map(FlightViews.Notice::entity));
  }
}
