#!/usr/bin/env python3
"""Computes the vectors of ContentVersionTest without any of our code.

Reads the table of content version 1 and writes content-v1.jsonl beside itself: a resource and what its leaves code,
period, encounter and patient say, one pair a line. Prints the hash of the table, and the commitment of a content of all
these resources whose seed is zeros.
"""
import hashlib
import hmac
import json
import pathlib

HERE = pathlib.Path(__file__).parent
TABLE = HERE / "../../../../../rules/src/main/resources/health/countersign/rules/resource/content-v1.txt"
ROWS = {cells[0]: cells[1:] for cells in map(str.split, TABLE.read_text().splitlines()) if cells[0] != "#"}
ROWS.pop("type")
LOINC = "http://loinc.org"


def coding(code):
    return {"system": LOINC, "code": code}


def put(resource, path, value):
    *parents, last = path.split(".")
    for parent in parents:
        resource = resource.setdefault(parent, {})
    resource[last] = value


def sample(kind):
    """A resource with a value at every path of its type."""
    resource = {"resourceType": kind, "id": kind.lower()}
    patient, encounter, code, when = ([] if cell == "-" else cell.split("|") for cell in ROWS[kind])
    for path in code:
        put(resource, path, {"coding": [coding(path)]})
    for number, path in enumerate(when):
        day = f"2026-01-{number + 10}"
        put(resource, path, {"start": day, "end": day + "T12:00:00Z"} if path.lower().endswith("period") else day)
    for path in encounter:
        put(resource, path, {"reference": "Encounter/e1"})
    for path in patient:
        put(resource, path, {"reference": "urn:uuid:p1"})
    return resource


def observation(number, **fields):
    return {"resourceType": "Observation", "id": f"o{number}", **fields}


def special():
    """What a reader could take in another way."""
    cases = [
        {},
        {"code": {"text": "only words"}},
        {"code": [{"text": "no code"}, {"coding": [coding("second"), coding("third")]}]},
        {"code": {"code": "bare"}},
        {"code": {"coding": [{"code": "without-system"}]}},
        {"code": None, "effectiveDateTime": None, "issued": "2026-01-02T10:00:00.5+02:00"},
        {"effectivePeriod": {"start": "2026"}},
        {"effectivePeriod": {"end": "2026-03"}, "issued": "2026-01-01"},
        {"effectivePeriod": {}},
        {"subject": {"reference": "Patient/p1/_history/2"}, "encounter": {"reference": "Encounter/e.1-A"}},
        {"subject": {"reference": "Group/g1"}, "encounter": {"reference": "#e1"}},
        {"subject": {"reference": "https://fhir.example/r4/Patient/5"}, "encounter": {"display": "a visit"}},
        {"subject": {"reference": "Patient?identifier=5"}, "encounter": [{"reference": "urn:uuid:e1"}]},
    ]
    return [observation(number, **fields) for number, fields in enumerate(cases)]


def walk(nodes, fields):
    for field in fields:
        found = [node[field] for node in nodes if isinstance(node, dict) and node.get(field) is not None]
        nodes = [each for value in found for each in (value if isinstance(value, list) else [value])]
    return nodes


def at(resource, cell):
    for path in [] if cell == "-" else cell.split("|"):
        nodes = walk([resource], path.split("."))
        if nodes:
            return nodes
    return []


def code_of(concepts):
    for concept in concepts:
        for each in walk([concept], ["coding"]) + ([concept] if "code" in concept else []):
            return each.get("system", "") + "|" + each.get("code", "")
    return ""


def period_of(nodes):
    if not nodes:
        return ""
    first = nodes[0]
    return first.get("start", "") + "/" + first.get("end", "") if isinstance(first, dict) else first + "/"


def local(nodes, kind):
    reference = nodes[0].get("reference", "") if nodes else ""
    if reference.startswith("urn:uuid:"):
        return kind + "/" + reference[len("urn:uuid:"):]
    parts = reference.split("/")
    return "/".join(parts[:2]) if parts[0] == kind and len(parts) in (2, 4) else ""


def leaves(resource):
    patient, encounter, code, when = (at(resource, cell) for cell in ROWS[resource["resourceType"]])
    own = resource["resourceType"] == "Patient"
    return [
        code_of(code),
        period_of(when),
        local(encounter, "Encounter"),
        "Patient/" + resource["id"] if own else local(patient, "Patient"),
    ]


def text(tree):
    return json.dumps(tree, sort_keys=True, separators=(",", ":"), ensure_ascii=False)


def leaf(entry, field, value):
    random = hmac.new(bytes(32), f"{entry}/{field}".encode(), hashlib.sha256).digest()
    return hashlib.sha256(b"\x00" + random + value.encode()).digest()


def root(nodes):
    if len(nodes) == 1:
        return nodes[0]
    split = 1
    while split * 2 < len(nodes):
        split *= 2
    return hashlib.sha256(b"\x01" + root(nodes[:split]) + root(nodes[split:])).digest()


resources = [sample(kind) for kind in ROWS] + special()
(HERE / "content-v1.jsonl").write_text("".join(text([each, leaves(each)]) + "\n" for each in resources))
hashes = []
for entry, resource in enumerate(resources):
    code, period, encounter, patient = leaves(resource)
    values = {"content": text(resource), "type": resource["resourceType"], "id": resource["id"], "code": code}
    values |= {"period": period, "encounter": encounter, "patient": patient}
    hashes += [leaf(entry, field, value) for field, value in values.items()]
committed = b"countersign/commitment/v1\0" + text([len(hashes), root(hashes).hex()]).encode()
print("table", hashlib.sha256(TABLE.read_bytes()).hexdigest())
print("commitment", hashlib.sha256(committed).hexdigest())
