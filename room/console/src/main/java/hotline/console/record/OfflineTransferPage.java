package hotline.console.record;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.query.OfflineTransferApi.StickImport;
import hotline.api.view.StickOutcome;
import hotline.console.page.FormResult;
import hotline.console.page.Format;
import hotline.console.page.PageContext;
import hotline.console.page.RouteResult;
import hotline.text.Sentence;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Handles the downloads and the upload of the offline transfer page, {@code page/stick.jte}. */
public final class OfflineTransferPage {
  public static final String PAGE_PATH = "/stick";
  public static final int TRANSFER_FILES_MAX = 20;
  private static final int LISTED_REFUSALS_MAX = 5;

  private OfflineTransferPage() {}

  /** Returns the transfer file with a name such as {@code south-1.stick}. */
  public static Optional<RouteResult> downloadTransferFile(PageContext page, String name) {
    String part = name.replaceFirst("^.*-([1-9][0-9]{0,2})\\.stick$", "$1");
    return part.equals(name)
        ? Optional.empty()
        : page.api()
            .offlineTransfer()
            .exportTransferFile(Integer.parseInt(part))
            .map(bytes -> new RouteResult.Download("application/octet-stream", bytes));
  }

  /** Imports another party's transfer file. */
  public static FormResult importFile(LineApi api, byte @Nullable [] file) {
    if (file == null) {
      return FormResult.refused(RefusalCodes.FILE_MISSING, Sentence.of("stick.choose"));
    }
    try {
      StickImport imported = api.offlineTransfer().importTransferFile(file);
      return imported.countItemsWithOutcome(StickOutcome.REFUSED) > 0
          ? FormResult.refused(RefusalCodes.SOME_REFUSED, summariseImport(imported))
          : FormResult.of(Reply.ok(summariseImport(imported)));
    } catch (RefusedException refused) {
      return FormResult.of(refused.reply());
    }
  }

  private static Sentence summariseImport(StickImport imported) {
    Sentence counts =
        Sentence.of(
            "stick.summary",
            Format.party(imported.from()),
            imported.written(),
            imported.countItemsWithOutcome(StickOutcome.TAKEN),
            imported.countItemsWithOutcome(StickOutcome.KEPT),
            imported.countItemsWithOutcome(StickOutcome.KNOWN),
            imported.countItemsWithOutcome(StickOutcome.REFUSED));
    if (imported.parts() > 1) {
      counts = counts.followedBy(Sentence.of("stick.part", imported.part(), imported.parts()));
    }
    return imported.items().stream()
        .filter(item -> item.became() == StickOutcome.REFUSED)
        .limit(LISTED_REFUSALS_MAX)
        .map(item -> Sentence.of("stick.line", item.line(), item.kind(), item.sentence()))
        .reduce(counts, Sentence::followedBy);
  }
}
