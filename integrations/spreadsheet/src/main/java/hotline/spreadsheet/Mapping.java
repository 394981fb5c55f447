package hotline.spreadsheet;

import java.util.Map;
import java.util.Set;

/**
 * The import settings of one spreadsheet.
 *
 * @param savedNames the settings that were saved from an earlier file with the same headings, and
 *     that the officer has not given again for this one
 */
public record Mapping(Map<String, String> values, Set<String> savedNames) {}
