package hotline.simulator.world;

import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerEndpoints.Call;
import hotline.node.peer.PeerEndpoints.Log;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.peer.PeerTransport;
import hotline.simulator.disk.PowerCut;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The ways between the machines. A call is made at once or not at all; a delayed or doubled call
 * comes once more as an event of its own, and its answer goes nowhere.
 */
public final class Network {
  private static final int LATENCY_US_MAX = 2_000;
  private static final int LATE_MS_MAX = 20_000;

  private final World world;

  /** In permille, for calls over any link that is not clean. */
  private int lost;

  private int answerLost;
  private int delayed;
  private int doubled;

  /** Since when each link is cut. */
  private final Map<String, Long> cutSinceNs = new HashMap<>();

  private final List<Observer> observers = new ArrayList<>();

  /** The filter before each machine's endpoints: none, or a liar. */
  private final Map<String, Function<PeerEndpoints, PeerEndpoints>> masks = new HashMap<>();

  /** The filter of each machine's outgoing calls. */
  private final Map<String, UnaryOperator<PeerTransport>> turns = new HashMap<>();

  /** Calls whose bodies contain this text are lost; null if there is no such text. */
  private @Nullable String heldBack;

  /** When a link last began to be clean. */
  private long calmSinceNs;

  private final Map<String, Long> wholeSinceNs = new HashMap<>();

  /** Sees every answer that left a machine, whether it came to the caller or not. */
  @FunctionalInterface
  public interface Observer {
    /** {@code to} answered {@code from}. */
    void answered(Machine from, Machine to, Call call, byte[] body, PeerReply answer);
  }

  Network(World world) {
    this.world = world;
  }

  /** Adds one who sees all answers. */
  public void observe(Observer observer) {
    observers.add(observer);
  }

  /** Puts {@code mask} before a party's endpoints. */
  public void mask(String party, Function<PeerEndpoints, PeerEndpoints> mask) {
    masks.put(party, mask);
  }

  /** Puts {@code turn} around all that a party's node sends. */
  public void divert(String party, UnaryOperator<PeerTransport> turn) {
    turns.put(party, turn);
  }

  /** How often things go wrong from now on, in permille of all calls. */
  void weather(int lostNow, int answerLostNow, int delayedNow, int doubledNow) {
    lost = lostNow;
    answerLost = answerLostNow;
    delayed = delayedNow;
    doubled = doubledNow;
    calmSinceNs = isCalm() ? world.agenda().nowNs() : Long.MAX_VALUE;
  }

  private boolean isCalm() {
    return lost + answerLost + delayed == 0 && heldBack == null;
  }

  /** Loses every call that contains an ASCII text, until {@link #release} is called. */
  public void holdBack(String text) {
    heldBack = text;
  }

  /** Ends {@link #holdBack}. */
  public void release() {
    heldBack = null;
    weather(lost, answerLost, delayed, doubled);
  }

  private static String link(String one, String other) {
    return one + ">" + other;
  }

  /** Cuts the way from one party to another; the way back may stay open. */
  public void cut(String from, String to) {
    if (cutSinceNs.putIfAbsent(link(from, to), world.agenda().nowNs()) == null) {
      world.tally().count(Fault.LINK_CUT);
      world.agenda().note("cut " + link(from, to));
    }
  }

  /** Mends it. */
  public void mend(String from, String to) {
    if (cutSinceNs.remove(link(from, to)) != null) {
      wholeSinceNs.put(link(from, to), world.agenda().nowNs());
    }
  }

  /** Mends all. */
  void mendAll() {
    for (String from : world.parties()) {
      for (String to : world.parties()) {
        mend(from, to);
      }
    }
  }

  /** Since when every call from one to the other arrives; never, if that may fail now. */
  public long cleanSinceNs(String from, String to) {
    return cutSinceNs.containsKey(link(from, to)) || !isCalm()
        ? Long.MAX_VALUE
        : Math.max(calmSinceNs, wholeSinceNs.getOrDefault(link(from, to), 0L));
  }

  /** Since when no call from one to the other arrives; never, if one may arrive now. */
  public long cutSinceNs(String from, String to) {
    return cutSinceNs.getOrDefault(link(from, to), Long.MAX_VALUE);
  }

  /** The way out of a machine. */
  public PeerTransport from(Machine machine) {
    Way way = new Way(machine);
    return new PeerTransport() {
      private PeerTransport turned() {
        return turns.getOrDefault(machine.party(), UnaryOperator.identity()).apply(way);
      }

      @Override
      public PeerReply post(String party, Call call, byte[] body) throws IOException {
        return turned().post(party, call, body);
      }

      @Override
      public PeerReply file(String party, Log log, String path, int bytesMax) throws IOException {
        return turned().file(party, log, path, bytesMax);
      }

      @Override
      public void close() {}
    };
  }

  private final class Way implements PeerTransport {
    private final Machine from;

    /** Calls that went out late, and by when they will have come: others overtake them. */
    private final Map<String, Long> onTheWay = new HashMap<>();

    Way(Machine from) {
      this.from = from;
    }

    @Override
    public PeerReply post(String party, Call call, byte[] body) throws IOException {
      Machine to = world.machine(party);
      String what = Network.link(from.party(), party) + " " + call.path();
      Seed.Draws draws = world.seed().of(what);
      String overtakes = call + party;
      if (onTheWay.getOrDefault(overtakes, 0L) > world.agenda().nowNs()) {
        world.tally().count(Fault.CALL_OVERTAKEN);
        onTheWay.remove(overtakes);
      }
      travel(to, what, draws);
      if (heldBack != null && new String(body, StandardCharsets.ISO_8859_1).contains(heldBack)) {
        throw new IOException("no answer in time");
      }
      if (draws.happens(delayed)) {
        world.tally().count(Fault.CALL_DELAYED);
        long late = draws.between(1, LATE_MS_MAX);
        onTheWay.put(overtakes, world.agenda().nowNs() + late * 1_000_000);
        again(to, what, late, call, body);
        throw new IOException("no answer in time");
      }
      PeerReply answer = arrive(to, call, body);
      if (draws.happens(doubled)) {
        world.tally().count(Fault.CALL_DOUBLED);
        again(to, what, draws.between(1, LATE_MS_MAX), call, body);
      }
      if (draws.happens(answerLost)) {
        world.tally().count(Fault.ANSWER_LOST);
        world.agenda().note(what + " answer lost");
        throw new IOException("no answer in time");
      }
      world.agenda().note(what + " " + answer.status());
      return answer;
    }

    private void again(Machine to, String what, long lateMs, Call call, byte[] body) {
      Instant left = from.clock().instant();
      world
          .agenda()
          .in(
              Duration.ofMillis(lateMs),
              what + " late",
              () -> {
                try {
                  PeerReply _ = enter(to, left, call, body);
                } catch (IOException nobody) {
                  world.agenda().note(what + " found nobody");
                }
              });
    }

    private PeerReply arrive(Machine to, Call call, byte[] body) throws IOException {
      PeerReply answer = enter(to, from.clock().instant(), call, body);
      stillUp();
      return answer;
    }

    private PeerReply enter(Machine to, Instant left, Call call, byte[] body) throws IOException {
      PeerReply answer =
          inside(
              to,
              endpoints -> {
                endpoints.clock(from.party(), left);
                return endpoints.post(call, body);
              });
      observers.forEach(each -> each.answered(from, to, call, body, answer));
      return answer;
    }

    /** At the other machine: a failure there breaks nothing here. */
    private PeerReply inside(Machine to, Function<PeerEndpoints, PeerReply> call)
        throws IOException {
      if (!to.isUp()) {
        throw new IOException("connection refused");
      }
      world.touched(to);
      try {
        PeerEndpoints seen = masks.getOrDefault(to.party(), Function.identity()).apply(to.peers());
        return call.apply(seen);
      } catch (PowerCut power) {
        to.fall(power);
        throw new IOException("connection reset", power);
      } catch (RuntimeException broken) {
        world.violated(to.party() + " broke at a call: " + broken, broken);
        throw new IOException("connection reset", broken);
      }
    }

    /** A caller that lost its power meanwhile never hears the answer. */
    private void stillUp() {
      if (from.disk().isCut()) {
        throw new PowerCut(from.party());
      }
    }

    private void travel(Machine to, String what, Seed.Draws draws) throws IOException {
      stillUp();
      world.agenda().pass(Duration.ofNanos(draws.between(20, LATENCY_US_MAX) * 1_000));
      if (cutSinceNs.containsKey(Network.link(from.party(), to.party()))) {
        throw new IOException("no way");
      }
      if (draws.happens(lost)) {
        world.tally().count(Fault.CALL_LOST);
        world.agenda().note(what + " lost");
        throw new IOException("no answer in time");
      }
    }

    @Override
    public PeerReply file(String party, Log log, String path, int bytesMax) throws IOException {
      Machine to = world.machine(party);
      String what = Network.link(from.party(), party) + " file";
      travel(to, what, world.seed().of(what));
      PeerReply answer = inside(to, endpoints -> endpoints.file(log, path));
      stillUp();
      world.agenda().note(what + " " + log + " " + path + " " + answer.status());
      return answer;
    }

    @Override
    public void close() {}
  }
}
