"""Runs BlueSky's compiled detector on a scene. Prints its milliseconds, then a pair a line."""
import pathlib
import sys
import time
import types

import numpy

# The detector alone: importing the package would need the whole simulator.
sys.path.append(str(pathlib.Path(__file__).parent / "bluesky" / "traffic" / "asas"))
import cstatebased

lat, lon, feet, east, north, climb = numpy.loadtxt(sys.argv[1]).T.copy()
count = len(lat)
# Heights stay in feet: in metres, rounding would put neighbouring levels inside the minimum.
scene = types.SimpleNamespace(
    id=list(range(count)), lat=lat / 1e9, lon=lon / 1e9, alt=feet, vs=climb,
    gs=numpy.hypot(east, north), trk=numpy.degrees(numpy.arctan2(east, north)))
limits = [numpy.full(count, each) for each in (9260.0, 1000.0, 300.0)]
began = time.thread_time()
pairs = cstatebased.detect(scene, scene, *limits)[0]
print(1000 * (time.thread_time() - began))
for first, second in {tuple(sorted(pair)) for pair in pairs}:
    print(first, second)
