package hotline.simulator.check;

import hotline.api.Reply;
import hotline.api.view.MessagingViews;
import hotline.simulator.world.Machine;
import hotline.simulator.world.World;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Checks that an urgent message reaches every party within a time limit. The time counts only while
 * both nodes are up and the link between them loses no calls. The message must also raise an alarm
 * at the receiver, even if the two nodes' clocks differ.
 */
final class UrgentDeliveryCheck {
  /**
   * The time within which an urgent message must be delivered. It allows 2 s between attempts, plus
   * simulated network and disk delays.
   */
  private static final Duration DELIVERY_DEADLINE = Duration.ofSeconds(4);

  /** The age up to which a receiver must not mark an urgent message as late. */
  private static final Duration NOT_LATE_MESSAGE_AGE_MAX = Duration.ofMinutes(5);

  /** The age beyond which the manual promises no alarm. */
  private static final Duration ALARM_AGE_MAX = Duration.ofMinutes(10);

  private final World world;
  private final Consumer<String> violationReporter;
  private final List<PendingDelivery> pendingDeliveries = new ArrayList<>();

  private record PendingDelivery(
      String id, Machine from, Machine to, long sentAtNs, boolean durable) {}

  UrgentDeliveryCheck(World world, Consumer<String> violationReporter) {
    this.world = world;
    this.violationReporter = violationReporter;
  }

  /** Registers an urgent message that an officer has sent. */
  void onMessageSent(Machine machine, Reply reply) {
    if (reply.id() == null) {
      return;
    }
    boolean durable = !reply.notKept();
    for (Machine to : world.machinesByParty()) {
      if (to != machine) {
        pendingDeliveries.add(
            new PendingDelivery(reply.id(), machine, to, world.eventQueue().nowNs(), durable));
      }
    }
  }

  /**
   * Checks that each urgent message whose delivery deadline has passed has reached its receiver.
   */
  void checkDueDeliveries(Predicate<Machine> isLiar) {
    long nowNs = world.eventQueue().nowNs();
    for (Iterator<PendingDelivery> iterator = pendingDeliveries.iterator(); iterator.hasNext(); ) {
      PendingDelivery each = iterator.next();
      if (isLiar.test(each.to()) || (!each.from().isUp() && !each.durable())) {
        // Do not expect delivery to a dishonest party. Also skip a message that its sender could
        // not persist before it went down: the message is lost, and the officer was warned of that
        // risk.
        iterator.remove();
        continue;
      }
      long deliverableSinceNs =
          Math.max(
              Math.max(
                  each.sentAtNs(),
                  world.network().losslessSinceNs(each.from().party(), each.to().party())),
              Math.max(each.from().upSinceNs(), each.to().upSinceNs()));
      if (deliverableSinceNs == Long.MAX_VALUE
          || nowNs - deliverableSinceNs < DELIVERY_DEADLINE.toNanos()) {
        continue;
      }
      Optional<MessagingViews.Message> receivedMessage =
          each.to().api().messages().message(each.id());
      if (receivedMessage.isEmpty()) {
        violationReporter.accept(
            each.to().party()
                + " was not warned by "
                + each.from().party()
                + " within "
                + DELIVERY_DEADLINE.toSeconds()
                + " s on a working link");
      } else if (nowNs - each.sentAtNs() < NOT_LATE_MESSAGE_AGE_MAX.toNanos()
          && receivedMessage.get().late()
          && !isOldByBothClocks(each, receivedMessage.get().signed())) {
        violationReporter.accept(
            each.to().party()
                + " treats as late a message that "
                + each.from().party()
                + " has just sent");
      }
      iterator.remove();
    }
  }

  /**
   * Returns whether the clocks of both the sender and the receiver have jumped so far ahead that a
   * new message looks too old for an alarm. A node can overrule one wrong clock, but not two.
   */
  private static boolean isOldByBothClocks(PendingDelivery delivery, Instant signed) {
    return Stream.of(delivery.from(), delivery.to())
        .allMatch(each -> each.clock().instant().isAfter(signed.plus(ALARM_AGE_MAX)));
  }
}
