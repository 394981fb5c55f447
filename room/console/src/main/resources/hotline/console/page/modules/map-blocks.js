// The wording of an aircraft's data block, and of its description in the map's status line.
import { flightLevel } from "./map-units.js";

const CLIMB_SHOWN_FPM = 300;

/** @type {Record<string, string | undefined>} */
const ALERT_TEXTS = {
  CURRENT: hotlineText("script.map.alert.current"),
  PREDICTED: hotlineText("script.map.alert.predicted"),
  PAST: hotlineText("script.map.alert.past"),
};

/** @type {Record<string, string | undefined>} */
const STATE_TEXTS = {
  COASTING: hotlineText("script.map.track.coasting"),
  TOO_OLD: hotlineText("script.map.track.too-old"),
  LOST: hotlineText("script.map.track.lost"),
  STALE: hotlineText("script.map.track.stale"),
  DECLARED: hotlineText("script.map.track.declared"),
};

/**
 * @param {MapAircraft} aircraft
 * @param {string} unknown the text for an aircraft without a height
 */
function level({ levelText, feet = null, geometricFeet, climb }, unknown) {
  if (levelText !== undefined) return levelText;
  if (feet === null) return geometricFeet === undefined ? unknown : `${geometricFeet} ft GNSS`;
  const rate = climb ?? 0;
  return flightLevel(feet) + (rate >= CLIMB_SHOWN_FPM ? "↑" : rate <= -CLIMB_SHOWN_FPM ? "↓" : "");
}

/** @param {MapAircraft} aircraft */
const speed = ({ knots }) => (Number.isFinite(knots) ? `${knots} kt` : "");

/** @param {MapAircraft} aircraft */
const fullLevel = (aircraft) => level(aircraft, hotlineText("script.map.height-unknown"));

/** @param {MapAircraft} aircraft */
const reportedBy = ({ report }) => report && hotlineText("script.map.reported-by", report.party);

/** @param {MapAircraft} aircraft */
const alertText = ({ alert, hasPassed }) => !hasPassed && ALERT_TEXTS[alert ?? ""];

/** @param {MapAircraft} aircraft */
const reliability = ({ doubtful, delayMs }) => [
  doubtful && hotlineText("script.map.track.doubtful"),
  delayMs !== undefined && hotlineText("script.map.track.delay", Math.round(delayMs / 1000)),
];

/** @param {MapAircraft} aircraft */
const age = ({ state, ageMs }) =>
  state !== "STALE" &&
  ageMs !== undefined &&
  hotlineText("script.map.age", Math.round(ageMs / 1000));

/**
 * Returns the age of a position that is no longer current. A label omits what is normal.
 *
 * @param {MapAircraft} aircraft
 */
const staleAge = (aircraft) => aircraft.state !== "LIVE" && age(aircraft);

/**
 * Returns a line for each text that is not empty.
 *
 * @type {(tone: TextLine["tone"], ...texts: (string | false | undefined)[]) => TextLine[]}
 */
export const linesOf = (tone, ...texts) => texts.flatMap((text) => (text ? [{ text, tone }] : []));

/** @param {MapAircraft} aircraft */
export const fullBlock = (aircraft) => [
  ...linesOf("title", aircraft.name),
  ...linesOf(
    "plain",
    `${fullLevel(aircraft)} ${speed(aircraft)}`.trim(),
    reportedBy(aircraft),
    STATE_TEXTS[aircraft.state],
    staleAge(aircraft),
  ),
  ...linesOf("alert", ...reliability(aircraft), aircraft.threat ?? alertText(aircraft)),
];

/** @param {MapAircraft} aircraft */
export function briefBlock(aircraft) {
  const isCurrent = aircraft.state === "LIVE" || aircraft.state === "DECLARED";
  return [
    ...linesOf(aircraft.own ? "title" : "plain", aircraft.name),
    ...linesOf(
      "plain",
      isCurrent ? level(aircraft, "") : STATE_TEXTS[aircraft.state],
      staleAge(aircraft),
      reportedBy(aircraft),
      ...reliability(aircraft),
    ),
  ];
}

/** @param {MapAircraft} aircraft */
export function describe(aircraft) {
  const { source, key, id, name, state, flight } = aircraft;
  if (source) return source;

  const words = [
    speed(aircraft),
    reportedBy(aircraft),
    STATE_TEXTS[state],
    aircraft.feed && hotlineText("script.map.source", aircraft.feed),
    age(aircraft),
    ...reliability(aircraft),
    alertText(aircraft),
    aircraft.inside,
  ];
  return {
    key,
    trackId: id,
    askable: aircraft.askable,
    name,
    address: flight?.address ?? "/traffic?show=others#tsh",
    levels: fullLevel(aircraft),
    words: words.filter(Boolean).join(", "),
  };
}
