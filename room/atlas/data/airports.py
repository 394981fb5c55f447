"""Reads the airports of airportsdata, and corrects their positions with those of OurAirports.

The list, the names and the codes come from airportsdata, which is the newer source. Wherever the two
sources place an airport far apart, airport-positions.toml must say which of them is right, and why.
"""

import collections
import csv
import gzip
import math
import pathlib
import re
import tomllib

# A position that OurAirports confirms this closely is kept. A stored flight shows the name of an
# airport only while the airport has exactly the position at which the flight was declared.
CONFIRMED_NM = 0.5
# A greater difference needs an explanation.
UNEXPLAINED_MAX_NM = 2
EXPLANATIONS = pathlib.Path(__file__).with_name("airport-positions.toml")


def distance_nm(one, other):
    lat, lng, other_lat, other_lng = map(math.radians, (one["lat"], one["lng"], other["lat"], other["lng"]))
    haversine = math.sin((lat - other_lat) / 2) ** 2 + math.cos(lat) * math.cos(other_lat) * math.sin((lng - other_lng) / 2) ** 2
    return 120 * math.degrees(math.asin(math.sqrt(haversine)))


def read_airportsdata(folder):
    with open(f"{folder}/airportsdata/airports.csv", encoding="utf-8") as file:
        for row in csv.DictReader(file):
            icao = row["icao"] if re.fullmatch("[A-Z]{4}", row["icao"]) else ""
            if icao or row["iata"]:
                yield {
                    "ident": row["icao"], "icao": icao, "iata": row["iata"], "name": row["name"],
                    "city": row["city"], "country": row["country"],
                    "lat": float(row["lat"]), "lng": float(row["lon"]), "elevation": round(float(row["elevation"])),
                }


def read_ourairports(folder):
    """Returns the entries by their country and each of their codes."""
    entries = collections.defaultdict(list)
    with gzip.open(f"{folder}/ourairports/data/airports.csv.gz", "rt", encoding="utf-8") as file:
        for row in csv.DictReader(file):
            entry = {"name": row["name"], "lat": float(row["latitude_deg"]), "lng": float(row["longitude_deg"])}
            if row["elevation_ft"]:
                entry["elevation"] = int(row["elevation_ft"])
            for key in {("ident", row["ident"]), ("ident", row["gps_code"]), ("iata", row["iata_code"])}:
                if key[1]:
                    entries[row["iso_country"], *key].append(entry)
    return entries


def counterpart(airport, entries):
    """Returns the nearest entry with the airport's identifier, or else with its IATA code, or None."""
    found = entries.get((airport["country"], "ident", airport["ident"])) or entries.get((airport["country"], "iata", airport["iata"]), [])
    return min(found, key=lambda entry: distance_nm(airport, entry), default=None)


def read(folder):
    """Returns the airports, or exits if a disagreement lacks an explanation, or the reverse."""
    groups = tomllib.loads(EXPLANATIONS.read_text(encoding="utf-8"))["explanation"]
    unused = {key: group["use"] for group in groups for key in group["airports"].split()}
    entries = read_ourairports(folder)
    airports, faults = [], []
    for airport in read_airportsdata(folder):
        entry = counterpart(airport, entries)
        miles = distance_nm(airport, entry) if entry else 0
        use = "airportsdata" if miles <= CONFIRMED_NM else "ourairports"
        if miles > UNEXPLAINED_MAX_NM:
            key = f"{airport['ident']}:{miles:.0f}"
            use = unused.pop(key, None)
        match use:
            case "airportsdata":
                airports.append(airport)
            case "ourairports":
                airports.append(airport | entry | {"name": airport["name"]})
            case "ourairports-with-name":
                airports.append(airport | entry)
            case "neither":
                pass
            case _:
                faults.append(f"{key} is not explained: {airport} and {entry}")
    faults += [f"{key} is explained, but the sources do not differ by that distance" for key in unused]
    if faults:
        raise SystemExit("\n".join([*faults, f"Correct {EXPLANATIONS.name}."]))
    return airports
