package hotline.traffic.asterix;

import static hotline.traffic.asterix.Category.explicitItem;
import static hotline.traffic.asterix.Category.extendedItem;
import static hotline.traffic.asterix.Category.fixedItem;
import static hotline.traffic.asterix.Category.repeatedItem;
import static hotline.traffic.asterix.Category.spareItem;

import hotline.traffic.asterix.Layout.Compound;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Recognises category 021 in editions 0.23 to 0.26, and category 062 in edition 0.17. A block does
 * not state its edition, and these editions order their items differently, so decoding them as a
 * current edition would produce wrong positions.
 */
final class OldEditions {
  // Zero-based indices of items in the old profile of category 021.
  private static final int CAT021_DESCRIPTOR_ITEM = 1;
  private static final int CAT021_TIME_ITEM = 2;
  private static final int CAT021_ADDRESS_ITEM = 4;

  // Zero-based indices of items in the old profile of category 062.
  private static final int CAT062_TIME_ITEM = 2;
  private static final int CAT062_TRACK_NUMBER_ITEM = 3;

  private static final Compound CAT062_EDITION_0_17_LAYOUT = oldCat062Layout();
  private static final Compound CAT021_EDITION_0_23_LAYOUT = oldCat021Layout(6);
  private static final Compound CAT021_EDITION_0_26_LAYOUT = oldCat021Layout(8);

  private OldEditions() {}

  /** Returns the old edition of category 021 that a block matches, or null if there is none. */
  static Asterix.@Nullable Reject detectCat021Edition(byte[] bytes, int from, int until) {
    Predicate<int[]> plausible =
        offsets ->
            offsets[CAT021_DESCRIPTOR_ITEM] > 0
                && offsets[CAT021_TIME_ITEM] > 0
                && offsets[CAT021_ADDRESS_ITEM] > 0;
    if (CAT021_EDITION_0_23_LAYOUT.recordsFillBlock(bytes, from, until, plausible)) {
      return Asterix.Reject.EDITION_0_23;
    }
    return CAT021_EDITION_0_26_LAYOUT.recordsFillBlock(bytes, from, until, plausible)
        ? Asterix.Reject.EDITION_0_26
        : null;
  }

  /** Returns whether a block of category 062 matches edition 0.17. */
  static boolean isCat062Edition017(byte[] bytes, int from, int until) {
    return CAT062_EDITION_0_17_LAYOUT.recordsFillBlock(
        bytes,
        from,
        until,
        offsets -> offsets[CAT062_TIME_ITEM] > 0 && offsets[CAT062_TRACK_NUMBER_ITEM] > 0);
  }

  private static Compound oldCat062Layout() {
    List<Layout> plan = fixedLengthItems(2, 7, 4, 1, 4, 1, 4, 4, 3, 2, 2);
    plan.addAll(List.of(repeatedItem(4), fixedItem(6), fixedItem(1)));
    // These are items I062/010 to I062/210.
    List<Layout> items = fixedLengthItems(2, 1, 3, 2, 6, 4, 2, 2, 2, 2, 4, 1, 2, 1, 2);
    items.add(extendedItem(1)); // Item I062/080 is the track status.
    // These are items I062/290, I062/340 and I062/380, followed by the rest up to I062/510.
    items.add(new Compound(fixedLengthItems(1, 1, 1, 1, 1, 2, 1, 1, 1)));
    items.add(new Compound(fixedLengthItems(2, 4, 2, 2, 2, 1)));
    items.add(Compound.of(repeatedItem(8), fixedItem(3), fixedItem(6), fixedItem(2), fixedItem(7)));
    items.addAll(
        List.of(spareItem(), new Compound(plan), fixedItem(1), fixedItem(2), extendedItem(3)));
    items.addAll(List.of(spareItem(), spareItem(), explicitItem(), explicitItem()));
    return new Compound(items);
  }

  private static List<Layout> fixedLengthItems(int... bytes) {
    return new ArrayList<>(IntStream.of(bytes).mapToObj(Category::fixedItem).toList());
  }

  private static Compound oldCat021Layout(int positionBytes) {
    // The next four statements end with items I021/160, I021/020, I021/110 and I021/131.
    List<Layout> items =
        fixedLengthItems(2, 2, 3, positionBytes, 3, 2, 2, 1, 2, 2, 2, 2, 2, 2, 2, 4);
    items.addAll(
        List.of(
            extendedItem(1), fixedItem(6), fixedItem(1), fixedItem(1), fixedItem(1), fixedItem(1)));
    items.addAll(
        List.of(
            Category021.WEATHER_LAYOUT,
            fixedItem(2),
            fixedItem(2),
            Category021.TRAJECTORY_INTENT_LAYOUT));
    items.addAll(List.of(fixedItem(2), fixedItem(1)));
    items.addAll(Collections.nCopies(5, spareItem()));
    items.addAll(List.of(explicitItem(), explicitItem()));
    return new Compound(items);
  }
}
