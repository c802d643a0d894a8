"""Validates every X12 file in a folder against its implementation guide. Usage: validate.py FOLDER"""

import functools
import io
import logging
import re
import sys
from pathlib import Path

import pyx12.map_if
import pyx12.params
import pyx12.x12n_document
from linuxforhealth.x12.io import X12ModelReader

ELIGIBILITY_GUIDE = "005010X279A1"


def as_version_4010(text):
    """pyx12 has no map of the 5010 271, so the unchanged content is validated in an envelope of version 4010."""
    separator = text[3]
    text = text[:82] + "U" + separator + "00401" + text[89:]
    text = re.sub(r"(?m)^(ST.*)" + re.escape(separator + ELIGIBILITY_GUIDE), r"\1", text)
    return text.replace(ELIGIBILITY_GUIDE, "004010X092A1")


def is_valid(file):
    text = file.read_text(encoding="utf-8")
    if re.search(r"(?m)^ST.271.", text):
        # LinuxForHealth X12 knows version 5010, but applies the requester's reject reasons (AAA) to patients too.
        if not re.search(r"(?m)^AAA", text):
            with X12ModelReader(str(file)) as reader:
                if not list(reader.models()):
                    return False
        text = as_version_4010(text)
    return pyx12.x12n_document.x12n_document(PARAMS, io.StringIO(text), None, None)


PARAMS = pyx12.params.params()
# Loading a map takes much longer than validating a file.
pyx12.map_if.load_map_file = functools.cache(pyx12.map_if.load_map_file)
logging.basicConfig(level=logging.ERROR, stream=sys.stdout)
rejected = [file for file in sorted(Path(sys.argv[1]).iterdir()) if not is_valid(file)]
for file in rejected:
    print("pyx12 rejects " + file.read_text(encoding="utf-8").replace("\n", ""))
sys.exit(1 if rejected else 0)
