package hotline.line.message;

import hotline.line.body.Address;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.rule.Digested;
import hotline.record.statement.Lane;
import hotline.record.statement.Mode;
import hotline.record.statement.StatementId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A recorded message, with its addressees and their replies.
 *
 * @param addressed the resolved addressees, each a party and a post, in the order in which the
 *     terms list them
 * @param deliveries the replies of each addressed party, sorted by party
 */
public record LineMessage(
    StatementId id,
    String party,
    MessageBody.Message body,
    Lane lane,
    Mode mode,
    long saidUs,
    long index,
    List<Address> addressed,
    List<Delivery> deliveries)
    implements Digested {
  public LineMessage {
    addressed = List.copyOf(addressed);
    deliveries = List.copyOf(deliveries);
  }

  public Kind kind() {
    return body.kind();
  }

  public MessageMeaning meaning() {
    return MessageMeaning.of(body);
  }

  /**
   * Returns whether the message was sent to all other parties. That happens if the sender named no
   * addressees, or only unknown ones.
   */
  public boolean isForEveryone() {
    return body.to().stream()
        .noneMatch(each ->
            addressed.stream().anyMatch(post -> Addressees.addressIncludesPost(each, post)));
  }

  /** Returns whether the message is addressed to the given party. */
  public boolean isAddressedTo(String recipient) {
    return addressed.stream().anyMatch(address -> address.party().equals(recipient));
  }

  /** Returns whether the message is addressed to the given post of a party. */
  public boolean isAddressedTo(String recipient, String post) {
    return addressed.contains(new Address(recipient, Optional.of(post)));
  }

  /**
   * Returns a party's receipts and answers for this message. If the party has not replied, returns
   * a delivery status without any.
   */
  public Delivery deliveryTo(String replyingParty) {
    return deliveries.stream()
        .filter(each -> each.party().equals(replyingParty))
        .findFirst()
        .orElseGet(() -> Delivery.withoutReplies(replyingParty));
  }

  LineMessage withDelivery(Delivery delivery) {
    List<Delivery> updated = new ArrayList<>(deliveries);
    updated.removeIf(each -> each.party().equals(delivery.party()));
    updated.add(delivery);
    updated.sort(Comparator.comparing(Delivery::party));
    return new LineMessage(id, party, body, lane, mode, saidUs, index, addressed, updated);
  }
}
