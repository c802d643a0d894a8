"""Tests that no process of a node outlives its supervisor."""

import signal
import subprocess
import sys
import unittest
from pathlib import Path

# The program and its child ignore SIGTERM. They hold the supervisor's standard output open for as long as they run.
SUPERVISOR = """
import os, sys, supervisor
supervisor.STOP_TIMEOUT_SECONDS = 0.1
program = ['sh', '-c', "trap '' TERM; sleep 60 & echo started; wait"]
with open(os.devnull) as lock, supervisor.started(program, dict(os.environ), lock.fileno()):
    sys.stdin.read()
"""


class SupervisorTest(unittest.TestCase):
    def start_supervisor(self) -> 'subprocess.Popen[bytes]':
        command = [sys.executable, '-B', '-c', SUPERVISOR]
        process = subprocess.Popen(command, cwd=Path(__file__).parent, stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        assert process.stdout is not None
        self.assertEqual(process.stdout.readline(), b'started\n')
        return process

    def test_all_descendants_exit_when_the_supervisor_is_killed(self) -> None:
        with self.start_supervisor() as process:
            process.kill()
            process.communicate(timeout=30)
            self.assertEqual(process.returncode, -signal.SIGKILL)

    def test_all_descendants_exit_when_the_supervisor_stops(self) -> None:
        with self.start_supervisor() as process:
            process.communicate(timeout=30)
            self.assertEqual(process.returncode, 0)
