"""Prints the name of each vector that zcbor rejects. Arguments: the schema and the vectors."""

import contextlib
import io
import json
import sys
from pathlib import Path

from zcbor import CddlValidationError, DataTranslator

# zcbor bounds a repetition that has no upper limit.
REPETITIONS_MAX = 100

rules = DataTranslator.from_cddl(Path(sys.argv[1]).read_text("utf-8"), REPETITIONS_MAX).my_types
vectors = json.loads(Path(sys.argv[2]).read_text("utf-8"))
for vector in vectors["valid"] + vectors["invalid"]:
    names = [vector.get("rule", "statement")] + ["statement"] * ("id" in vector)
    try:
        with contextlib.redirect_stdout(io.StringIO()):
            for name in names:
                rules[name].validate_str(bytes.fromhex(vector["bytes"]))
    except CddlValidationError:
        print(vector["name"])
