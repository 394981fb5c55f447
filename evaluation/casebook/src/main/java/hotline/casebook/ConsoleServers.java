package hotline.casebook;

import hotline.api.Reply;
import hotline.api.page.Pages;
import hotline.api.query.CallConnection;
import hotline.api.query.Features;
import hotline.api.query.LineApi;
import hotline.api.request.WatchRequest;
import hotline.casebook.guide.FramedPages;
import hotline.casebook.guide.GuidePage;
import hotline.casebook.play.DutyRoom;
import hotline.casebook.play.ScenarioAbortedException;
import hotline.casebook.play.ScenarioRun;
import hotline.console.Console;
import hotline.node.peer.PeerEndpoints;
import hotline.node.web.LineServer;
import hotline.node.web.http.ServerConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.URI;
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
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Serves the real consoles of a scenario's nodes on the loopback interface. The simulated nodes are
 * single-threaded, so a lock lets browser requests run only while the scenario is paused.
 */
final class ConsoleServers implements AutoCloseable {
  private static final Duration CLOCK_SYNC_INTERVAL = Duration.ofMillis(50);

  private final ScenarioRun run;
  private final ReentrantLock lock = new ReentrantLock(true);
  private final List<LineServer> servers = new ArrayList<>();
  private final Set<DutyRoom> visitedRooms = ConcurrentHashMap.newKeySet();

  /** A temporary folder for the servers' tokens and sessions. It holds no data of the line. */
  private final Path temporaryFolder;

  private final Thread shutdownHook = new Thread(this::removeFolder, "casebook");

  /**
   * Creates the temporary folder and acquires the lock. Must be called on the scenario's thread,
   * which then holds the lock except while it pauses.
   */
  @SuppressWarnings("LockNotBeforeTry") // The lock is released in close().
  ConsoleServers(ScenarioRun run) {
    this.run = run;
    try {
      temporaryFolder = Files.createTempDirectory("hotline-casebook-");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Runtime.getRuntime().addShutdownHook(shutdownHook);
    lock.lock();
  }

  /** Starts a web server for a party's console, and returns a one-time link to it. */
  String startServer(DutyRoom room) {
    return startServer(room, UnaryOperator.identity()).issuePageLink();
  }

  /**
   * Starts a web server for a party's console, adds the room to a guide page, and returns a
   * one-time link to the room alone.
   */
  String startFramedServer(DutyRoom room, GuidePage guide) {
    LineServer server = startServer(room, console -> new FramedPages(console, guide.port()));
    guide.addRoom(room.api().line().party(), room.name(), () -> URI.create(server.issuePageLink()));
    return server.issuePageLink();
  }

  private LineServer startServer(DutyRoom room, UnaryOperator<Pages> decorator) {
    InvocationHandler node = lockingHandler(room::api);
    LineApi api =
        createProxy(
            LineApi.class,
            // Drops the page's sound reports. Simulated time jumps, so the node would wrongly
            // conclude that a page that reports every 5 s had gone silent.
            (self, method, args) ->
                args != null && args[0] instanceof WatchRequest.Sounding
                    ? Reply.ok("")
                    : node.invoke(self, method, args));
    Pages console = decorator.apply(new Console(api));
    InvocationHandler pages = lockingHandler(() -> console);
    InvocationHandler visitTracker =
        (self, method, args) -> {
          if (method.getName().equals("renderPage")) {
            visitedRooms.add(room);
          }
          return pages.invoke(self, method, args);
        };
    try {
      String party = room.api().line().party();
      Path token = Files.createDirectory(temporaryFolder.resolve(party)).resolve("api.token");
      LineServer server =
          LineServer.start(
              new ServerConfig("127.0.0.1", 0, token, party, "a").withTlsAndPeerAccess(null, false),
              api,
              createProxy(PeerEndpoints.class, lockingHandler(room::peerEndpoints)),
              createProxy(Pages.class, visitTracker),
              () -> "");
      servers.add(server);
      return server;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static <T> T createProxy(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  /**
   * Returns a handler that makes each call under the lock. {@code awaitChange} and {@link
   * CallConnection#receive} block, so they run without the lock.
   */
  private InvocationHandler lockingHandler(Supplier<Object> target) {
    return (_, method, args) -> {
      Object delegate;
      lock.lock();
      try {
        delegate = target.get();
        if (Features.isFeatureAccessor(method)
            || method.getReturnType() == LineApi.class
            || method.getReturnType() == CallConnection.class) {
          Object feature = Objects.requireNonNull(invokeUnwrapped(delegate, method, args));
          return createProxy(method.getReturnType(), lockingHandler(() -> feature));
        }
        if (!method.getName().equals("awaitChange") && !method.getName().equals("receive")) {
          return invokeUnwrapped(delegate, method, args);
        }
      } finally {
        lock.unlock();
      }
      return invokeUnwrapped(delegate, method, args);
    };
  }

  private static @Nullable Object invokeUnwrapped(
      Object target, Method method, Object @Nullable [] args) throws Throwable {
    try {
      return method.invoke(target, args);
    } catch (InvocationTargetException thrown) {
      throw thrown.getTargetException();
    }
  }

  /** Returns whether a browser has opened a page on every server. */
  boolean areAllPagesVisited() {
    return visitedRooms.size() == servers.size();
  }

  /**
   * Releases the lock for the given real time so that browser requests can run. Simulated time does
   * not advance.
   */
  void pause(Duration time) {
    lock.unlock();
    try {
      Thread.sleep(time);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ScenarioAbortedException("it was interrupted.");
    } finally {
      lock.lock();
    }
  }

  /**
   * Advances simulated time with the real clock until {@code condition} is true, and returns false
   * on timeout.
   */
  boolean runUntil(Duration timeout, BooleanSupplier condition) {
    Duration start = run.elapsedTime();
    long startNs = System.nanoTime();
    while (!condition.getAsBoolean()) {
      if (run.elapsedSince(start).compareTo(timeout) >= 0) {
        return false;
      }
      pause(CLOCK_SYNC_INTERVAL);
      run.advanceTime(Duration.ofNanos(System.nanoTime() - startNs).minus(run.elapsedSince(start)));
    }
    return true;
  }

  @Override
  public void close() {
    lock.unlock();
    servers.forEach(LineServer::close);
    removeFolder();
    Runtime.getRuntime().removeShutdownHook(shutdownHook);
  }

  private void removeFolder() {
    try (Stream<Path> files = Files.walk(temporaryFolder)) {
      files.sorted(Comparator.reverseOrder()).forEach(each -> each.toFile().delete());
    } catch (IOException | UncheckedIOException e) {
      System.err.println("hotline: could not delete the temporary folder " + temporaryFolder);
    }
  }
}
