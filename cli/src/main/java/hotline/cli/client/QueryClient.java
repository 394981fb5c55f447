package hotline.cli.client;

import hotline.api.query.Features;
import hotline.api.query.Query;
import hotline.api.view.Content;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Proxy;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Implements each {@link Query} method as one HTTP call, which is derived from the method's
 * annotation and parameters. An accessor for a feature of the API returns another proxy of this
 * kind. All other methods are delegated to {@code delegate}.
 *
 * @param at the instant at which to query the line, or empty for the present
 */
record QueryClient(ApiConnection connection, Optional<Instant> at, Object delegate)
    implements InvocationHandler {
  static <T> T createProxy(
      Class<T> type, ApiConnection connection, Optional<Instant> asOf, Object delegate) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            new QueryClient(connection, asOf, delegate)));
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, @Nullable Object @Nullable [] args)
      throws Throwable {
    @Nullable Object[] arguments = args == null ? new Object[0] : args;
    if (Features.isFeatureAccessor(method)) {
      return createProxy(method.getReturnType(), connection, at, delegate);
    }
    Query annotation = method.getAnnotation(Query.class);
    if (annotation != null
        && arguments.length == 1
        && (annotation.bytesMax() > 0 || arguments[0] instanceof Record)) {
      String path = annotation.value().substring(1);
      var response =
          arguments[0] instanceof byte[] bytes
              ? connection.postBytes(path, "application/octet-stream", bytes)
              : connection.post(path, arguments[0]);
      return decodeResponse(ApiConnection.requireSuccess(response), method.getGenericReturnType());
    }
    if (annotation != null) {
      return fetch(buildRequestPath(annotation, method, arguments), method.getGenericReturnType());
    }
    try {
      return delegate
          .getClass()
          .getMethod(method.getName(), method.getParameterTypes())
          .invoke(delegate, arguments);
    } catch (NoSuchMethodException e) {
      return InvocationHandler.invokeDefault(proxy, method, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }

  private String buildRequestPath(Query annotation, Method method, @Nullable Object[] arguments) {
    String path = annotation.value().substring(1);
    List<String> query = new ArrayList<>();
    Parameter[] parameters = method.getParameters();
    for (int i = 0; i < parameters.length; i++) {
      String part = "{" + parameters[i].getName() + "}";
      String text = ApiConnection.urlEncode(String.valueOf(arguments[i]));
      if (path.contains(part)) {
        path = path.replace(part, text);
      } else if (arguments[i] != null) {
        query.add(parameters[i].getName() + "=" + text);
      }
    }
    at.ifPresent(instant -> query.add("at=" + instant));
    return query.isEmpty() ? path : path + "?" + String.join("&", query);
  }

  private Object fetch(String path, Type type) {
    if (type instanceof ParameterizedType parameterized
        && parameterized.getRawType() == Optional.class) {
      Type elementType = parameterized.getActualTypeArguments()[0];
      return elementType == Content.class
          ? connection.download(path, true).map(ApiConnection.Download::content)
          : connection.get(path).map(body -> decodeResponse(body, elementType));
    }
    return decodeResponse(connection.getRequired(path), type);
  }

  private Object decodeResponse(byte[] body, Type type) {
    if (type == byte[].class) {
      return body;
    }
    return type == String.class
        ? new String(body, StandardCharsets.UTF_8)
        : connection.parseJson(body, type);
  }
}
