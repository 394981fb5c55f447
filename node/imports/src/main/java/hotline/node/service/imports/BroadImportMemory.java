package hotline.node.service.imports;

import hotline.node.keys.OwnerOnlyJsonFile;
import hotline.text.BadInput;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;

/**
 * Remembers that imports are broad, whatever the headings or properties of the next file are. A
 * file starts as broad if the previous import was broad, or if broad was last chosen for its kind.
 * The two kinds are spreadsheets and airspace files, so an exact NOTAM between two day plans does
 * not make the second plan exact. Flight plans and GPX files count as spreadsheets.
 *
 * <p>The methods throw {@link BadInput} if the disk fails. This class is not thread-safe.
 */
final class BroadImportMemory {
  /** Which imports are broad. */
  record Stored(boolean previous, boolean spreadsheets, boolean airspaceFiles) {}

  private final OwnerOnlyJsonFile<Stored> file;
  private final BooleanSupplier isBroadWithoutFile;

  /**
   * Creates a memory in a data folder.
   *
   * @param isBroadWithoutFile whether imports are broad while nothing is stored, as after an
   *     upgrade
   */
  BroadImportMemory(Path dataFolder, BooleanSupplier isBroadWithoutFile) {
    this.isBroadWithoutFile = isBroadWithoutFile;
    file =
        new OwnerOnlyJsonFile<>(
            dataFolder.resolve("import-disclosure.json"),
            Stored.class,
            "Delete it, and choose exact or broad again in the next import.");
  }

  /**
   * Begins an import, and returns whether it is broad.
   *
   * @param isSavedAsBroad whether the saved mapping of the file says so
   */
  boolean beginImport(boolean isSpreadsheet, boolean isSavedAsBroad) {
    Stored before = read();
    boolean isBroad =
        isSavedAsBroad
            || before.previous()
            || (isSpreadsheet ? before.spreadsheets() : before.airspaceFiles());
    if (isBroad != before.previous()) {
      write(new Stored(isBroad, before.spreadsheets(), before.airspaceFiles()));
    }
    return isBroad;
  }

  /** Stores the choice that was made for an import. */
  void remember(boolean isSpreadsheet, boolean isBroad) {
    Stored before = read();
    write(
        isSpreadsheet
            ? new Stored(isBroad, isBroad, before.airspaceFiles())
            : new Stored(isBroad, before.spreadsheets(), isBroad));
  }

  private Stored read() {
    try {
      return file.read()
          .orElseGet(() -> {
            boolean isBroad = isBroadWithoutFile.getAsBoolean();
            return new Stored(isBroad, isBroad, isBroad);
          });
    } catch (IOException e) {
      throw new BadInput("import.store-failed", e.getMessage());
    }
  }

  private void write(Stored stored) {
    try {
      file.write(stored);
    } catch (IOException e) {
      throw new BadInput("import.store-failed", e.getMessage());
    }
  }
}
