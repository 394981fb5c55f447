package hotline.casebook;

import hotline.casebook.play.DutyRoom;
import hotline.casebook.play.Play;
import hotline.casebook.play.StuckException;
import hotline.console.Console;
import hotline.node.api.Features;
import hotline.node.api.LineApi;
import hotline.node.api.Pages;
import hotline.node.api.Reply;
import hotline.node.api.WatchRequest;
import hotline.node.peer.PeerEndpoints;
import hotline.node.web.LineServer;
import hotline.node.web.ServerConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Serves the real consoles of a play's nodes on the loopback interface. The simulated nodes are
 * single-threaded, so a lock lets browser requests run only while the play is paused.
 */
final class OpenPages implements AutoCloseable {
  private static final Duration SLICE = Duration.ofMillis(50);

  private final Play play;
  private final ReentrantLock turn = new ReentrantLock(true);
  private final List<LineServer> servers = new ArrayList<>();
  private final Set<DutyRoom> visited = ConcurrentHashMap.newKeySet();

  /** A temporary folder for the servers' tokens and sessions. It holds no data of the line. */
  private final Path folder;

  private final Thread atExit = new Thread(this::removeFolder, "casebook");

  /** Must be called on the play's thread, which holds the lock except while it pauses. */
  @SuppressWarnings("LockNotBeforeTry") // given back in close()
  OpenPages(Play play) {
    this.play = play;
    try {
      folder = Files.createTempDirectory("hotline-casebook-");
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    Runtime.getRuntime().addShutdownHook(atExit);
    turn.lock();
  }

  /** Starts a server for a room, and returns a link that opens its page once. */
  String open(DutyRoom room) {
    InvocationHandler node = inTurn(room::api);
    LineApi api =
        proxy(
            LineApi.class,
            // Drops the page's sound reports. Simulated time jumps, so the node would wrongly
            // conclude that a page that reports every 5 s had gone silent.
            (self, method, values) ->
                values != null && values[0] instanceof WatchRequest.Sounding
                    ? Reply.ok("")
                    : node.invoke(self, method, values));
    Console console = new Console(api);
    InvocationHandler pages = inTurn(() -> console);
    InvocationHandler noted =
        (self, method, values) -> {
          if (method.getName().equals("page")) {
            visited.add(room);
          }
          return pages.invoke(self, method, values);
        };
    try {
      String party = room.api().line().party();
      Path token = Files.createDirectory(folder.resolve(party)).resolve("api.token");
      LineServer server =
          LineServer.start(
              new ServerConfig("127.0.0.1", 0, token, party, "a").with(null, false),
              api,
              proxy(PeerEndpoints.class, inTurn(room::peers)),
              proxy(Pages.class, noted),
              () -> "");
      servers.add(server);
      return server.pageLink();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  /**
   * Returns a handler that makes each call under the lock. {@code awaitChange} blocks, so it runs
   * without the lock.
   */
  private InvocationHandler inTurn(Supplier<Object> target) {
    return (_, method, values) -> {
      Object called;
      turn.lock();
      try {
        called = target.get();
        if (Features.isAccessor(method)) {
          Object feature = Objects.requireNonNull(call(called, method, values));
          return proxy(method.getReturnType(), inTurn(() -> feature));
        }
        if (!method.getName().equals("awaitChange")) {
          return call(called, method, values);
        }
      } finally {
        turn.unlock();
      }
      return call(called, method, values);
    };
  }

  private static @Nullable Object call(Object target, Method method, Object @Nullable [] values)
      throws Throwable {
    try {
      return method.invoke(target, values);
    } catch (InvocationTargetException thrown) {
      throw thrown.getTargetException();
    }
  }

  /** Returns whether a browser has opened a page on every server. */
  boolean allVisited() {
    return visited.size() == servers.size();
  }

  /**
   * Releases the lock for the given real time so that browser requests can run. Simulated time does
   * not advance.
   */
  void pause(Duration time) {
    turn.unlock();
    try {
      Thread.sleep(time);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new StuckException("it was interrupted.");
    } finally {
      turn.lock();
    }
  }

  /**
   * Advances simulated time with the real clock until {@code done} is true, and returns false on
   * timeout.
   */
  boolean runUntil(Duration atMost, BooleanSupplier done) {
    Duration start = play.now();
    long startNs = System.nanoTime();
    while (!done.getAsBoolean()) {
      if (play.since(start).compareTo(atMost) >= 0) {
        return false;
      }
      pause(SLICE);
      play.pass(Duration.ofNanos(System.nanoTime() - startNs).minus(play.since(start)));
    }
    return true;
  }

  @Override
  public void close() {
    turn.unlock();
    servers.forEach(LineServer::close);
    removeFolder();
    Runtime.getRuntime().removeShutdownHook(atExit);
  }

  private void removeFolder() {
    try (Stream<Path> files = Files.walk(folder)) {
      files.sorted(Comparator.reverseOrder()).forEach(each -> each.toFile().delete());
    } catch (IOException | UncheckedIOException left) {
      System.err.println("hotline: left behind: " + folder);
    }
  }
}
