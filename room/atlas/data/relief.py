"""Cuts Natural Earth's shaded relief into grey WebP tiles, in which flat ground is mid-grey.

Usage: relief.py IMAGE OUTPUT
"""

import io
import sys

import numpy as np
from PIL import Image, ImageFilter

from pack import write_pack

ZOOM_MAX = 4
TILE = 512
SIZE = TILE << ZOOM_MAX
CONTRAST = 4
NOISE = 1.5  # Smaller differences in brightness are artefacts of the source's compression.


def read_shading(path):
    """Removes the colours of the land cover, and the water, from an equirectangular image."""
    source = Image.open(path)
    red, _, blue = (np.asarray(band) for band in source.split())
    water = Image.fromarray((blue.astype(np.int16) - red > 18).astype(np.uint8) * 255)
    land = np.asarray(water.filter(ImageFilter.BoxBlur(1))) == 0
    grey = np.asarray(source.convert("L"))

    def local_mean(values):
        small = Image.fromarray(values.astype(np.float32)).reduce(8)
        return np.asarray(small.resize(source.size, Image.Resampling.BILINEAR))

    detail = (grey - local_mean(grey * land) / np.maximum(local_mean(land), 1e-3)) * land
    detail -= np.clip(detail, -NOISE, NOISE)
    return np.clip(128 + CONTRAST * detail, 0, 255).astype(np.uint8)


def to_mercator(shading):
    narrow = np.asarray(Image.fromarray(shading).resize((SIZE, len(shading)), Image.Resampling.LANCZOS))
    lat = np.arctan(np.sinh(np.pi * (1 - 2 * (np.arange(SIZE) + 0.5) / SIZE)))
    row = (0.5 - lat / np.pi) * len(shading) - 0.5
    above, share = row.astype(int), (row % 1).astype(np.float32)[:, None]
    return Image.fromarray(np.rint(narrow[above] * (1 - share) + narrow[above + 1] * share).astype(np.uint8))


if __name__ == "__main__":
    world, tiles = to_mercator(read_shading(sys.argv[1])), {}
    for zoom in range(ZOOM_MAX, -1, -1):
        for x in range(1 << zoom):
            for y in range(1 << zoom):
                out = io.BytesIO()
                world.crop((x * TILE, y * TILE, (x + 1) * TILE, (y + 1) * TILE)).save(out, "WEBP", quality=40)
                tiles[zoom, x, y] = out.getvalue()
        world = world.reduce(2)
    write_pack(sys.argv[2], tiles)
