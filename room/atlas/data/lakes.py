"""Traces the lakes that Natural Earth lacks in the land-sea mask of ECMWF."""

import contourpy
import numpy as np
import shapely
from scipy import ndimage

# The mask has one bit for each cell, which is set for land. The first row begins at 90° N, and the
# first column is centred on 0° E.
CELLS_PER_DEGREE = 120
CELL_KM = 111.2 / CELLS_PER_DEGREE
AREA_MIN_KM2 = 35
AREA_MAX_KM2 = 20_000  # Natural Earth has all larger lakes, and the sea.
WIDTH_MIN_KM = 1.2  # Narrower waters are mostly pieces of rivers.
ISLAND_MIN_KM2 = 10
KNOWN_SHARE_MAX = 0.2
TOLERANCE_KM = 0.45
MARGIN = 2


def read_waters(path):
    """Yields (cells, first row, first column) for each connected water of a suitable area.

    Columns are counted from 180° W.
    """
    land = np.fromfile(path, np.uint8).reshape(180 * CELLS_PER_DEGREE, -1)
    water = np.unpackbits(~np.roll(land, land.shape[1] // 2, axis=1), axis=1)
    labels, _ = ndimage.label(water, np.ones((3, 3)))
    for label, (rows, columns) in enumerate(ndimage.find_objects(labels), 1):
        cells = labels[rows, columns] == label
        area = np.count_nonzero(cells) * CELL_KM**2 * column_width(rows.start + len(cells) / 2)
        if AREA_MIN_KM2 <= area <= AREA_MAX_KM2:
            yield cells, rows.start, columns.start


def column_width(row):
    """Returns the width of a cell as a share of its height."""
    return np.sin(np.radians(row / CELLS_PER_DEGREE))


def trace(cells, width):
    """Yields smoothed outlines, in kilometres east and south of the first cell's centre."""
    smooth = ndimage.gaussian_filter(np.pad(cells, MARGIN).astype(float), 0.6)
    # A level below one half keeps the narrow arms of a lake connected.
    for points, offsets in zip(*contourpy.contour_generator(z=smooth).filled(0.42, 2)):
        shore, *islands = np.split((points - MARGIN) * (width, 1) * CELL_KM, offsets[1:-1])
        large = [island for island in islands if shapely.Polygon(island).area >= ISLAND_MIN_KM2]
        yield shapely.Polygon(shore, large).simplify(TOLERANCE_KM)


def read_lakes(path):
    """Yields (area in square kilometres, outline in longitudes and latitudes)."""
    for cells, row, column in read_waters(path):
        width = column_width(row + len(cells) / 2)

        def to_degrees(points):
            x, y = ((points / CELL_KM / (width, 1) + (column, row + 0.5)) / CELLS_PER_DEGREE).T
            return np.column_stack([x - 180, 90 - y])

        for lake in trace(cells, width):
            if lake.area >= AREA_MIN_KM2 / 2 and 2 * lake.area / lake.length >= WIDTH_MIN_KM:
                yield lake.area, shapely.transform(lake, to_degrees)


def is_known(lake, waters):
    """Tells whether the waters, an STRtree of polygons, already show a lake."""
    near = waters.geometries[waters.query(lake)]
    parts = shapely.make_valid(shapely.clip_by_rect(near, *lake.bounds))
    return shapely.area(shapely.intersection(parts, lake)).sum() > KNOWN_SHARE_MAX * lake.area
