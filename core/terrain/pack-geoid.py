#!/usr/bin/env python3
"""Converts PROJ's grid egm96_15.gtx into the resource that hotline.terrain.Geoid reads.

Usage: core/terrain/pack-geoid.py /usr/share/proj/egm96_15.gtx
"""
import gzip
import pathlib
import struct
import sys

ROWS, COLUMNS = 721, 1440

grid = pathlib.Path(sys.argv[1]).read_bytes()
if struct.unpack_from(">4d2i", grid) != (-90, -180, 0.25, 0.25, ROWS, COLUMNS):
    sys.exit("This is not the 15-minute grid of EGM96.")
decimetres = [round(10 * metres) for metres in struct.unpack_from(f">{ROWS * COLUMNS}f", grid, 40)]
differences = [value - previous for previous, value in zip([0] + decimetres, decimetres)]
target = pathlib.Path(__file__).parent / "src/main/resources/hotline/terrain/egm96.gz"
target.write_bytes(gzip.compress(struct.pack(f">{len(differences)}h", *differences), mtime=0))
