"""Runs the smart-fetch command. Arguments: the FHIR base URL, a token, the output folder, and further options."""

import subprocess
import sys
import tempfile
from pathlib import Path

address, token, folder, *options = sys.argv[1:]
program = Path(sys.executable).with_name("smart-fetch")

with tempfile.TemporaryDirectory() as secrets:
    token_file = Path(secrets, "token")
    token_file.write_text(token)
    connection = ["--fhir-url", address, "--bearer-token", token_file]
    subprocess.run([program, "bulk", "--no-compression", *connection, *options, folder], check=True)
