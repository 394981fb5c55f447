package hotline.node.config;

import hotline.airspace.Position;

/** An airfield or a helipad that this party has named in its settings. */
public record Base(String name, Position position, int elevationFt) {}
