package hotline.api.view.traffic;

import hotline.text.Sentence;

/** The separation minima between two flights, with a text that also says where they come from. */
public record SeparationMinima(long horizontalMm, long verticalFeet, Sentence text) {}
