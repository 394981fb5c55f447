"""Writes the tile files that the class TilePack reads."""

import struct


def write_pack(path, tiles):
    """Writes tiles, given as a dictionary from (zoom, x, y) to bytes. Equal tiles are stored once."""
    index, data, offsets = bytearray(), bytearray(), {}
    for (zoom, x, y), tile in sorted(tiles.items()):
        if tile not in offsets:
            offsets[tile] = len(data)
            data += tile
        index += struct.pack(">iii", zoom << 26 | x << 13 | y, offsets[tile], len(tile))
    with open(path, "wb") as out:
        out.write(struct.pack(">i", len(tiles)) + index + data)
