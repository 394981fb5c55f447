"""Estimates the highest ground in every cell of 5 minutes of arc, for the class HighestGround.

Usage: highest_ground.py PACKAGES SUMMITS_CSV OUTPUT

PACKAGES is the folder into which the script "build" installs the sources. They give only the
typical elevation of a cell, so the estimate adds a margin that grows with the roughness around it.
The weights of that margin were fitted on one half of about 3,500 summits from three public lists.
docs/reference/accuracy.md gives the results on the other half, and HighestGround the format.
"""

import csv
import struct
import sys
import zlib

import h5py
import numpy as np
from scipy import ndimage

CELLS_PER_DEGREE = 12
ROWS, COLUMNS = 180 * CELLS_PER_DEGREE, 360 * CELLS_PER_DEGREE
ROWS_PER_BAND = 60
MASK_POINTS_PER_CELL = 10  # In each direction.
EDGES = ("nearest", "wrap")
STEP_METRES = 30.48
UNKNOWN = 999
HIGHEST_METRES = 8_900

BASE_MARGIN_METRES = 200
RELIEF_WEIGHT = 0.42
BUMP_WEIGHT = 47
ISLAND_MARGIN_METRES = 910


def highest(grid, size):
    return ndimage.maximum_filter(grid, size, mode=EDGES)


def lowest(grid, size):
    return ndimage.minimum_filter(grid, size, mode=EDGES)


def mean(grid, size):
    return ndimage.uniform_filter(grid, size, mode=EDGES)


def cell_at(lat, lon):
    row = min(int((90 - lat) * CELLS_PER_DEGREE), ROWS - 1)
    return row, int((lon + 180) * CELLS_PER_DEGREE) % COLUMNS


def read_typical_metres(packages):
    """Returns the typical elevation of each cell, and 0 for the sea and for depressions."""
    with h5py.File(f"{packages}/pvlib/data/Altitude.h5") as file:
        codes = file["Altitude"][:]
    metres = np.where(codes == 255, 0, codes * 28.0 - 450).clip(0).astype("f4")
    # The source is displaced in longitude, by an amount that grows to one cell at 180 degrees.
    columns = np.arange(COLUMNS)
    displacement = (columns - (COLUMNS - 1) / 2) / (COLUMNS / 2)
    return metres[:, np.rint(columns - displacement).astype(int)]


def read_land_percent(packages):
    """Returns the share of each cell that is land in either mask. GLOBE lacks whole islands."""
    bits = np.fromfile(f"{packages}/mirlib/share/mir/masks/lsm.1km.climate.v020.mask", np.uint8)
    bits = bits.reshape(MASK_POINTS_PER_CELL * ROWS, -1)
    land = np.unpackbits(np.roll(bits, bits.shape[1] // 2, axis=1), axis=1).view(bool)
    land |= ~np.load(f"{packages}/global_land_mask/globe_combined_mask_compressed.npz")["mask"]
    points = land.reshape(ROWS, MASK_POINTS_PER_CELL, COLUMNS, MASK_POINTS_PER_CELL)
    return points.sum((1, 3), dtype="u1").astype("f4")


def estimate_steps(metres, land):
    """Returns the estimates in hundreds of feet."""
    base = highest(metres, 5)
    relief = highest(metres, 11) - lowest(metres, 11)
    bump = np.maximum(highest(metres - mean(metres, 5), 3), 0)
    # A cell with a small, steep island has a typical elevation below sea level.
    share = mean(land, 7)
    is_island = (highest(land, 3) > 0) & (lowest(share, 3) < 15) & (highest(share, 5) < 35)
    margin = (
        BASE_MARGIN_METRES
        + RELIEF_WEIGHT * relief
        + BUMP_WEIGHT * np.sqrt(bump)
        + ISLAND_MARGIN_METRES * is_island.astype("f4")
    )
    steps = np.ceil(np.minimum(base + margin, HIGHEST_METRES) / STEP_METRES)
    is_open_sea = (highest(land, 5) == 0) & (base == 0)
    return np.where(is_open_sea, 0, steps).astype("i2")


def summit_steps(path):
    """Returns the listed summits. Each also raises the adjacent cells, as it may be misplaced."""
    steps = np.zeros((ROWS, COLUMNS), "i2")
    with open(path, encoding="utf-8") as file:
        for summit in csv.DictReader(file):
            cell = cell_at(float(summit["lat"]), float(summit["lon"]))
            steps[cell] = max(steps[cell], np.ceil(float(summit["metres"]) / STEP_METRES))
    return highest(steps, 3)


def unknown_cells(land):
    """The source has the bedrock under Greenland's ice, and large holes in Antarctica."""
    masses, _ = ndimage.label(land > 50)
    unknown = highest(ndimage.binary_fill_holes(masses == masses[cell_at(72, -40)]), 7)
    unknown[cell_at(-60, 0)[0] :] = True
    return unknown


def main(packages, summits, output):
    land = read_land_percent(packages)
    steps = np.maximum(estimate_steps(read_typical_metres(packages), land), summit_steps(summits))
    steps[unknown_cells(land)] = UNKNOWN
    with open(output, "wb") as file:
        for band in steps.reshape(-1, ROWS_PER_BAND * COLUMNS):
            packed = zlib.compress(np.diff(band, prepend=0).astype(">i2").tobytes(), 9)
            file.write(struct.pack(">i", len(packed)) + packed)


if __name__ == "__main__":
    main(*sys.argv[1:])
