package hotline.console.incident;

import hotline.api.view.casefile.CaseViews;
import hotline.api.view.casefile.EvidenceViews.EvidenceTransfer;
import hotline.api.view.casefile.EvidenceViews.TransferState;
import hotline.console.page.Format;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Describes the transfers of an incident's files, in both directions. */
public final class TransferText {
  private TransferText() {}

  /** Returns what follows the name of a file. */
  public static Html describe(PageContext page, EvidenceTransfer transfer) {
    boolean isOurs = transfer.incoming();
    String key =
        switch (transfer.obstacle()) {
          case DISK -> isOurs ? "transfer.our-obstacle.disk" : "transfer.obstacle.disk";
          case QUOTA -> isOurs ? "transfer.our-obstacle.quota" : "transfer.obstacle.quota";
          case null ->
              "transfer.state."
                  + transfer.state().name().toLowerCase(Locale.ROOT).replace('_', '-');
        };
    return page.text(
        key,
        Format.party(transfer.party()),
        100 * transfer.bytesSent() / Math.max(1, transfer.bytes()));
  }

  /** Returns whether the file will not arrive, or cannot be used, unless somebody acts. */
  public static boolean needsAttention(EvidenceTransfer transfer) {
    return switch (transfer.state()) {
      case SENDING -> transfer.obstacle() != null;
      case DELIVERED, RECEIVED, CANCELLED -> false;
      case TOO_LARGE, NOT_STORED, UNSUPPORTED, REFUSED, DAMAGED -> true;
    };
  }

  /** Returns the first exhibit in which the sender has sealed or handed over an incoming file. */
  public static Optional<CaseViews.Exhibit> exhibitOf(
      List<CaseViews.Exhibit> exhibits, EvidenceTransfer transfer) {
    return exhibits.stream()
        .filter(each ->
            transfer.incoming()
                && each.by().party().equals(transfer.party())
                && transfer.digest().equals(each.digest()))
        .findFirst();
  }

  /** Returns whether an exhibit stands for a received file that occupies its sender's quota. */
  public static boolean isDeletable(
      List<CaseViews.Exhibit> exhibits,
      CaseViews.Exhibit exhibit,
      List<EvidenceTransfer> transfers) {
    return transfers.stream()
        .filter(each ->
            each.digest().equals(exhibit.digest())
                && (each.state() == TransferState.RECEIVED
                    || each.state() == TransferState.DAMAGED))
        .anyMatch(each -> exhibitOf(exhibits, each).equals(Optional.of(exhibit)));
  }
}
