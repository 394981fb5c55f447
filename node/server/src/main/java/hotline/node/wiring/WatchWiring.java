package hotline.node.wiring;

import hotline.alarms.TodoService;
import hotline.node.base.CloseStack;
import hotline.node.base.Loop;
import hotline.node.base.Threads;
import hotline.node.config.NodeConfig;
import hotline.node.service.RequestService;
import hotline.node.service.WatchServices;
import hotline.node.service.common.ServiceContext;
import hotline.node.service.keepout.KeepOutService;
import hotline.node.service.message.MessageService;
import hotline.node.service.message.WatchService;
import hotline.node.service.positions.PositionService;
import hotline.node.service.positions.SharingContext;
import hotline.node.service.traffic.MessageDesk;
import hotline.node.store.NodeDatabase;
import hotline.node.watch.WatchContext;
import hotline.node.watch.alert.DangerRecorder;
import hotline.node.watch.conformance.ConformanceMonitor;
import hotline.node.watch.feed.Feeds;
import hotline.node.watch.feed.LiveTraffic;
import hotline.node.watch.proximity.ProximityMonitor;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.Supplier;

/**
 * Assembles the checks of live traffic and their views, which live as long as the node. They start
 * when the record is first opened, because until then the node does not know which aircraft are its
 * own. {@link ServiceWiring} then keeps their flights up to date.
 */
final class WatchWiring implements Closeable {

  private final CloseStack resources = new CloseStack();
  private final WatchContext context;
  private final LiveTraffic traffic;
  private final DangerRecorder dangers;
  private final ProximityMonitor proximity;
  private final PositionService positions;
  private final WatchServices services;
  private final Loop adviceLoop;

  private boolean isAdviceLoopStarted;

  /**
   * Creates the components without starting them.
   *
   * @param current returns the services that currently send messages, with or without the record
   */
  WatchWiring(
      BaseWiring base,
      ConnectorWiring connectors,
      TodoService todo,
      Supplier<KeepOutService.Services> current,
      Supplier<RequestService> record) {
    NodeConfig config = base.config();
    InstantSource clock = base.environment().clock();
    Threads threads = base.environment().threads();
    NodeDatabase.Opener opener = base.environment().databaseOpener();
    context =
        new WatchContext(
            config,
            base.terrain(),
            clock,
            base.settledClock(),
            threads,
            base.changes(),
            base.warnings(),
            base.keepOuts());
    var feeds = new Feeds(clock, threads, base.environment().feedDriver(), connectors::trackRelay);
    traffic = new LiveTraffic(feeds, clock, threads, base.warnings(), base.changes()::increment);
    traffic.setPointSource(base.points()::current);
    dangers =
        resources.register(
            new DangerRecorder(
                config.data(),
                opener,
                clock,
                base.settledClock(),
                threads,
                base.warnings(),
                traffic,
                todo));
    todo.setDangerStorage(dangers::storeNow);
    proximity = resources.register(new ProximityMonitor(context, traffic, opener));
    resources.register(traffic);
    var parts =
        new SharingContext(
            context,
            base.genesis().lineId(),
            () -> current.get().context().keyring(),
            traffic,
            dangers,
            proximity);
    positions = resources.register(new PositionService(parts, opener));
    services = new WatchServices(parts, positions, deskOf(current), record);
    adviceLoop =
        resources.register(
            threads.newDiskWriterLoop("advice", Duration.ZERO, services::reviewAdvice));

    var conformance = new ConformanceMonitor(context);
    traffic.attach(
        context::plansAt,
        () -> {
          proximity.onTrafficUpdate();
          conformance.onChecked(traffic.picture().flights());
          context.reportIfNotCurrent();
        });
  }

  private static MessageDesk deskOf(Supplier<KeepOutService.Services> current) {
    return new MessageDesk() {
      @Override
      public MessageService messages() {
        return current.get().sender();
      }

      @Override
      public String resolveOfficer(String post, String requestedName) {
        ServiceContext now = current.get().context();
        return new WatchService(now, now.record()).resolveOfficer(post, requestedName);
      }
    };
  }

  /**
   * Returns whether the flights must be published to the checks. That is so while there is a feed.
   * Once they have been published, it remains so, because the checks would otherwise keep outdated
   * flights.
   */
  boolean needsFlights() {
    return context.hasFlights() || hasFeeds();
  }

  boolean hasFeeds() {
    return !context.config().traffic().feeds().isEmpty();
  }

  /**
   * Starts and stops feeds so that they match the settings. Feeds wait until the flights have been
   * read, so the method must be called again when the record opens.
   */
  synchronized void applySettings() throws IOException {
    if (hasFeeds() && !context.hasFlights()) {
      return;
    }
    dangers.open(context::retentionStart, hasFeeds(), traffic.feeds().nowUs());
    if (hasFeeds()) {
      proximity.start();
      if (!isAdviceLoopStarted) {
        isAdviceLoopStarted = true;
        adviceLoop.start();
      }
    }
    traffic.configure(context.config().traffic());
  }

  WatchContext context() {
    return context;
  }

  LiveTraffic traffic() {
    return traffic;
  }

  ProximityMonitor proximity() {
    return proximity;
  }

  PositionService positions() {
    return positions;
  }

  WatchServices services() {
    return services;
  }

  @Override
  public void close() throws IOException {
    resources.close();
  }
}
