"""Cuts Natural Earth's 1:10m sea, lakes, rivers and borders, and further lakes, into Mapbox Vector Tiles.

Usage: shapes.py NATURAL_EARTH_FOLDER LAND_SEA_MASK OUTPUT
"""

import sys

import numpy as np
import shapefile
import shapely

from lakes import is_known, read_lakes
from pack import write_pack

ZOOM_MAX = 6
EXTENT = 4096  # The units along the edge of a tile, which is drawn 512 pixels wide.
BUFFER = 32
POLYGON, LINE = 3, 2
LAYERS = {"water": POLYGON, "river": LINE, "border": LINE, "disputed": LINE}


def to_mercator(points):
    """Projects longitudes and latitudes into the unit square, with y increasing southward."""
    lat = np.radians(np.clip(points[:, 1], -89, 89))
    return np.column_stack([points[:, 0] / 360 + 0.5, 0.5 - np.arcsinh(np.tan(lat)) / (2 * np.pi)])


def read(path):
    for item in shapefile.Reader(path).iterShapeRecords():
        if item.shape.points:
            record = {name.lower(): value for name, value in item.record.as_dict().items()}
            yield record, shapely.transform(shapely.geometry.shape(item.shape), to_mercator)


def read_features(folder, mask):
    """Yields (layer, lowest zoom, geometry)."""
    waters = [shape for name in ("ocean", "lakes") for _, shape in read(f"{folder}/physical/ne_10m_{name}")]
    for shape in waters:
        yield "water", 0, shape
    known = shapely.STRtree(shapely.get_parts(waters))
    for area_km2, outline in read_lakes(mask):
        shape = shapely.transform(outline, to_mercator)
        if not is_known(shape, known):
            yield "water", 4 if area_km2 >= 500 else 5 if area_km2 >= 150 else 6, shape
    for record, shape in read(f"{folder}/physical/ne_10m_rivers_lake_centerlines"):
        if record["featurecla"] != "Lake Centerline":
            yield "river", min(5, max(2, record["min_zoom"] - 1)), shape
    for record, shape in read(f"{folder}/cultural/ne_10m_admin_0_boundary_lines_land"):
        settled = record["featurecla"].startswith("International boundary")
        yield "border" if settled else "disputed", 0, shape


def varints(numbers):
    out = bytearray()
    for number in numbers:
        while number > 127:
            out.append(number & 127 | 128)
            number >>= 7
        out.append(number)
    return bytes(out)


def field(number, content):
    return varints([number << 3 | 2, len(content)]) + content


def tile_points(line, zoom, x, y):
    """Simplifies a line, and returns its points in the units of the tile."""
    scale = EXTENT << zoom
    tolerance = 1.5 if zoom == ZOOM_MAX else 6
    simple = shapely.simplify(line, tolerance / scale, preserve_topology=False)
    points = np.rint(shapely.get_coordinates(simple) * scale - (x * EXTENT, y * EXTENT)).astype(int)
    return points[np.r_[True, np.diff(points, axis=0).any(axis=1)]] if len(points) else points


def rings(polygon, zoom, x, y):
    """Yields the visible rings of a polygon, in the winding order that the format requires."""
    area_min = 8 if zoom == ZOOM_MAX else 150
    for number, ring in enumerate(shapely.get_rings(polygon)):
        points = tile_points(shapely.linestrings(shapely.get_coordinates(ring)), zoom, x, y)
        area = (points[:-1, 0] @ points[1:, 1] - points[1:, 0] @ points[:-1, 1]) / 2
        if abs(area) >= area_min:
            yield (points if (area > 0) == (number == 0) else points[::-1])[:-1]
        elif number == 0:
            return


def encode_feature(kind, paths):
    commands, cursor = [], np.zeros(2, int)
    for points in paths:
        steps = np.diff(points, axis=0, prepend=[cursor]).ravel()
        zigzag = ((steps << 1) ^ (steps >> 63)).tolist()
        commands += [9, *zigzag[:2], (len(points) - 1) << 3 | 2, *zigzag[2:]]
        commands += [15] if kind == POLYGON else []
        cursor = points[-1]
    return field(2, varints([3 << 3, kind]) + field(4, varints(commands)))


def encode_tile(features, zoom, x, y):
    tile = b""
    for name, kind in LAYERS.items():
        encoded = b""
        for layer, zoom_min, shape in features:
            if layer != name or zoom < zoom_min:
                continue
            parts = shapely.get_parts(shape)
            if kind == POLYGON:
                paths = [ring for part in parts for ring in rings(part, zoom, x, y)]
            else:
                paths = [tile_points(part, zoom, x, y) for part in parts]
            paths = [path for path in paths if len(path) > 1]
            encoded += encode_feature(kind, paths) if paths else b""
        if encoded:
            header = varints([15 << 3, 2]) + field(1, name.encode()) + varints([5 << 3, EXTENT])
            tile += field(3, header + encoded)
    return tile


def cut(features, zoom, x, y, tiles):
    margin = BUFFER / EXTENT
    box = np.array([x - margin, y - margin, x + 1 + margin, y + 1 + margin]) / (1 << zoom)
    clipped = shapely.clip_by_rect([shape for _, _, shape in features], *box)
    inside = [(*old[:2], new) for old, new in zip(features, clipped) if not new.is_empty]
    tiles[zoom, x, y] = encode_tile(inside, zoom, x, y)
    if zoom < ZOOM_MAX:
        for quarter in range(4):
            cut(inside, zoom + 1, 2 * x + quarter % 2, 2 * y + quarter // 2, tiles)


if __name__ == "__main__":
    all_tiles = {}
    cut(list(read_features(sys.argv[1], sys.argv[2])), 0, 0, 0, all_tiles)
    write_pack(sys.argv[3], all_tiles)
