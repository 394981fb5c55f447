// The types that the map's modules share.

/** The part of the OpenLayers bundle that the modules use. */
declare const ol: {
  Feature: typeof import("ol/Feature.js").default;
  Map: typeof import("ol/Map.js").default;
  View: typeof import("ol/View.js").default;
  control: typeof import("ol/control.js");
  events: { condition: typeof import("ol/events/condition.js") };
  extent: typeof import("ol/extent.js");
  format: typeof import("ol/format.js");
  geom: typeof import("ol/geom.js");
  interaction: Omit<typeof import("ol/interaction.js"), "defaults"> & {
    defaults: typeof import("ol/interaction/defaults.js");
  };
  layer: typeof import("ol/layer.js");
  source: typeof import("ol/source.js");
  style: typeof import("ol/style.js");
};
type OlMap = import("ol/Map.js").default;
type Pen = CanvasRenderingContext2D;

/** [x, y] in Web Mercator metres. */
type MapPoint = number[];
/** [x, y] in CSS pixels. */
type Pixel = number[];
/** [left, top, right, bottom] in CSS pixels. */
type Box = number[];

/** The view of one frame. */
interface MapScreen {
  /** Changes whenever another member does. */
  id: string;
  width: number;
  height: number;
  pixelRatio: number;
  resolution: number;
  /** All points of one shape pass the same anchorX, so that the date line cannot tear it apart. */
  toPixel(point: MapPoint, anchorX?: number): Pixel;
}

/** See TermsShapes.java. */
interface MapTerms {
  zones: (TermsItem & { outline: number[] })[];
  lines: (TermsItem & { points: number[] })[];
  points: (TermsItem & { lat: number; lng: number })[];
}
interface TermsItem {
  name: string;
  words: string;
  title?: string;
}

/** See FlightShape.java. A figure's shapes have only the members that are not optional. */
interface MapFlight {
  key: string;
  name: string;
  levels: string;
  side: string;
  own: boolean;

  period?: string;
  offPlan?: string;
  unseen?: string;
  /** Whether it is a keep-out that awaits our answer. */
  unanswered?: boolean;
  address?: string;
}

/** A conflict, a message or another place that has a marker. */
interface MarkerSource {
  name: string;
  levels?: string;
  at?: number;
}

interface MapShape {
  style:
    "selected" | "planned" | "route" | "active" | "soon" | "cells" | "keep-out" | "keep-out-faint";
  flight: MapFlight;
  ring: MapPoint[];
  /** The centre line of a corridor. */
  line?: MapPoint[];
  /** Whether cells get a label, because nothing else shows their flight. */
  named?: boolean;
  /** Whether cells belong to the selection, or a keep-out gets a full data block. */
  selected?: boolean;
}

interface MapAircraft {
  id: string;
  key?: string;
  name: string;
  state: string;
  point: MapPoint;
  heading: number | null;
  /** Map metres per second. */
  velocity?: number[] | null;
  feet?: number | null;
  geometricFeet?: number;
  climb?: number | null;
  knots?: number | null;
  ageMs?: number;
  /** Whether the position may be false. */
  doubtful?: boolean;
  /** Whether it is drawn over the hatching of a keep-out. */
  hatched?: boolean;
  /** Names the flights of other parties that it is inside. */
  inside?: string;
  askable?: boolean;
  /** The feed that supplied its position. */
  feed?: string;
  /** Its earlier positions in the order of time, if it is selected or in an encounter. */
  trail?: TrailPoint[];
  /** How much older than ageMs the position may be. */
  delayMs?: number;
  /** Replaces the level that would be derived from feet. */
  levelText?: string;
  own?: boolean;
  selected?: boolean;
  /** Whether it gets a full data block. */
  prominent: boolean;
  alert?: string;
  /** The colour of its danger. */
  tone?: Tone;
  /** The name of what lies ahead, if that is a close pass or worse. */
  threat?: string;
  hasPassed?: boolean;
  report?: { party: string; side: string };
  flight?: MapFlight;
  source?: MarkerSource;
}

interface MapMarker {
  key: string;
  symbol: "conflict" | "stop" | "message" | "place" | "number" | "own-number" | "hollow-number";
  source: MarkerSource;
  point: MapPoint;
  selected: boolean;
}

/** Everything that a map shows above its backdrop and the terms (map-scene.js). */
interface MapScene {
  shapes: MapShape[];
  aircraft: MapAircraft[];
  markers: MapMarker[];
  encounters: MapEncounter[];
  /** The points that must be in view for the selection to be understood. */
  focus: MapPoint[];
  passes?: MapPass[];
  dimmed: boolean;
  isUnseen(flight: MapFlight): boolean;
}

/** The predicted closest point of two aircraft (TrackData.java). */
interface MapPass {
  pair: MapAircraft[];
  /** Where each will be then, if it flies straight on. */
  ends: MapPoint[];
  inMs: number;
  distances: string;
  tone: Tone;
}

/** The priority of a card, which decides its colour: red, amber or grey. */
type Tone = "p1" | "p2" | "p3";

/** What the map knows of a card in the list (todo/item.jte). */
interface MapCard {
  key: string;
  select?: string;
  /** The ids of its tracks, unless its selection key names them. */
  aircraft: string[];
  sounds: boolean;
  danger: boolean;
  tone: Tone;
}

/** Two aircraft whose alert is open, and then has a tone, or has just ended. */
interface MapEncounter {
  key: string;
  pair: MapAircraft[];
  selected: boolean;
  tone?: Tone;
  card?: MapCard;
  /** When the alert last applied, and how close the aircraft had come by then. */
  ended?: { at: number; distances: string };
  /** Where each aircraft was when they passed. */
  closest?: { ends: MapPoint[]; distances: string };
}

interface TrailPoint {
  at: number;
  point: MapPoint;
  feet: number | null;
}

interface TextLine {
  text: string;
  tone: "title" | "plain" | "alert";
}

/** Asks map-labels.js for room beside a symbol. */
interface RoomRequest {
  id: string;
  pixel: Pixel;
  /** The distances from the symbol to try, nearest first. */
  gaps: number[];
  heading?: number | null;
  /** The positions of other symbols, to which the box should not be nearer than to its own. */
  rivals?: Pixel[];
  /** Further symbols, to which the box is never nearer, even if it must then be omitted. */
  strangers?: Pixel[];
  /**
   * What the box may cover if there is no free room. An optional one covers nothing, and an
   * important one may cover scenery. A required one may also move far away, and cover symbols. A
   * marker covers both without looking for free room.
   */
  need: "optional" | "important" | "required" | "marker";
}

interface MapLabel extends RoomRequest {
  lines: TextLine[];
  colour: string;
  /** Whether it is a data block with a frame. */
  full: boolean;
  dimmed?: boolean;
  aircraft?: MapAircraft;
  source?: MarkerSource | MapFlight;
}
type PlacedLabel = MapLabel & { box: Box };

interface Hotline {
  /** Adds the buttons, and the actions of a click, to the page's main map (map-tools.js). */
  mapTools(base: object): { markPlace(point: MapPoint): void };
}
