package hotline.api.view.casefile;

/**
 * A party's assessment of evidence or a claim that another party has submitted, or {@code NONE} if
 * it has not assessed the item.
 */
public enum AssessmentWord {
  ACCEPTS,
  DISPUTES,
  CANNOT_VERIFY,
  NO_FIRM_INFORMATION,
  NONE
}
