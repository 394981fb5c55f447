package hotline.node.web.http;

import io.helidon.webserver.WebServer;
import java.lang.reflect.Field;
import java.nio.channels.ServerSocketChannel;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * A started Helidon server with access to its listening socket.
 *
 * <p>After a failure of {@code accept}, Helidon 4.5 closes the socket but still reports that it is
 * running, and its listener thread waits forever for its own end. Neither is visible through its
 * API, so two private fields are read by reflection. If a new version renames them, no server
 * starts, and every test that starts one fails.
 *
 * @param listenerEnded the future for which the listener thread waits when it stops itself
 */
record RunningServer(
    WebServer server, ServerSocketChannel socket, CompletableFuture<?> listenerEnded) {
  static RunningServer start(WebServer server) {
    server.start();
    try {
      Object listener =
          ((Map<?, ?>) readPrivateField(server, "listeners")).values().iterator().next();
      return new RunningServer(
          server,
          (ServerSocketChannel) readPrivateField(listener, "serverSocket"),
          (CompletableFuture<?>) readPrivateField(listener, "closeFuture"));
    } catch (ReflectiveOperationException | ClassCastException e) {
      server.stop();
      throw new IllegalStateException("this version of Helidon is not supported", e);
    }
  }

  private static Object readPrivateField(Object owner, String name)
      throws ReflectiveOperationException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field.get(owner);
  }

  int port() {
    return server.port();
  }

  void stop() {
    if (!socket.isOpen()) {
      listenerEnded.complete(null);
    }
    server.stop();
  }
}
