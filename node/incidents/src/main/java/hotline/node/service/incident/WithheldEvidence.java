package hotline.node.service.incident;

import hotline.line.casefile.incident.Exhibit;
import hotline.line.casefile.incident.IncidentFile;
import hotline.node.service.common.ViewContext;
import hotline.record.merkle.Hash;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds the stored files that this party has sealed in an incident, but not handed over there. */
final class WithheldEvidence {
  private WithheldEvidence() {}

  /**
   * Returns the seals of those files. A file whose transfers were all cancelled is among them,
   * although the record shows it as handed over.
   */
  static List<Exhibit> listFor(ViewContext context, IncidentFile file, SealedFiles sealedFiles)
      throws IOException {
    List<Exhibit> own =
        file.exhibits().stream()
            .filter(each -> each.said().party().equals(context.party()))
            .toList();
    Set<Hash> handedOver = new HashSet<>();
    for (Exhibit each : own) {
      Seals.disclosedBy(each.content())
          .filter(_ -> each.isInEffect())
          .flatMap(id -> context.read(state -> state.incidents().exhibit(id)))
          .flatMap(Seals::sealOf)
          .ifPresent(seal -> handedOver.add(seal.digest()));
    }
    var transfers = new TransferFolder(context.config().data());
    List<Exhibit> withheld = new ArrayList<>();
    for (Exhibit each : own) {
      Hash digest = Seals.sealOf(each).map(seal -> seal.digest()).orElse(null);
      if (digest != null
          && sealedFiles.findEvenIfDamaged(digest).isPresent()
          && (!handedOver.contains(digest) || transfers.isCancelled(digest))) {
        withheld.add(each);
      }
    }
    return withheld;
  }
}
