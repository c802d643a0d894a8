"""Validates every X12 file in a folder against its implementation guide. Usage: validate.py FOLDER"""

import logging
import sys
from pathlib import Path

import pyx12.params
import pyx12.x12n_document

logging.basicConfig(level=logging.ERROR, stream=sys.stdout)
for file in sorted(Path(sys.argv[1]).iterdir()):
    with file.open(encoding="utf-8") as source:
        if not pyx12.x12n_document.x12n_document(pyx12.params.params(), source, None, None):
            sys.exit("pyx12 rejects " + file.read_text(encoding="utf-8").replace("\n", ""))
