"""What fhirpy makes of a server. Arguments: its address, a token, a patient with 40 observations."""

import sys
from uuid import uuid4

from fhirpy import SyncFHIRClient
from fhirpy.base.exceptions import MultipleResourcesFound

address, token, patient = sys.argv[1:]
client = SyncFHIRClient(address, authorization="Bearer " + token)

made = client.resource("Patient", name=[{"family": "Py"}])
made.save()
mine = client.reference("Patient", made.id).to_resource()
theirs = client.reference("Patient", made.id).to_resource()
mine["active"] = True
mine.save()
assert mine["active"] is True
theirs["active"] = False
try:
    theirs.save()
    raise AssertionError("a stale save went through")
except MultipleResourcesFound as refused:  # its name for every 412
    assert "stale" in str(refused), refused

found = [each.id for each in client.resources("Observation").search(patient=patient).limit(7)]
assert len(found) == len(set(found)) == 40, found
assert client.resources("Observation").search(patient=patient).count() == 40

number = "urn:example:numbers|" + str(uuid4())
once = {"identifier": [dict(zip(("system", "value"), number.split("|")))]}
creating = client.resources("Patient").search(identifier=number)
first, is_new = creating.get_or_create(client.resource("Patient", **once))
second, is_new_again = creating.get_or_create(client.resource("Patient", **once))
assert (is_new, is_new_again) == (True, False)
assert first.id == second.id
