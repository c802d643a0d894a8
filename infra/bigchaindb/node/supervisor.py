"""Runs BigchainDB and Tendermint as one unit, because neither of them reconnects to a restarted partner."""

import contextlib
import fcntl
import os
import signal
import socket
import subprocess
import sys
import threading
from collections.abc import Iterator
from pathlib import Path

import tendermint_home
from node_settings import NodeError, Settings, UsageError, connectable

POLL_SECONDS = 0.2
STOP_TIMEOUT_SECONDS = 10


def run(settings: Settings) -> None:
    """Returns after SIGTERM or SIGINT. Raises NodeError if one of the two programs exits."""
    environment = {
        **settings.environment,
        'BIGCHAINDB_API': settings.api,
        'BIGCHAINDB_EVENTS': settings.events,
        'BIGCHAINDB_ABCI': settings.abci,
        'BIGCHAINDB_TENDERMINT': connectable(settings.rpc),
        'BIGCHAINDB_DATABASE': settings.database,
        'BIGCHAINDB_TEXT_SEARCH': 'off',
    }
    stopping = threading.Event()
    for number in (signal.SIGTERM, signal.SIGINT):
        signal.signal(number, lambda *_: stopping.set())
    with contextlib.ExitStack() as stack:
        lock = stack.enter_context(locked(settings.data_directory))
        home = tendermint_home.prepare(settings)
        require_free_ports(settings)
        script = str(Path(__file__).with_name('start.py'))
        running = {'BigchainDB': stack.enter_context(started([sys.executable, '-E', '-B', script], environment, lock))}
        while not stopping.wait(POLL_SECONDS):
            for name, process in running.items():
                if process.poll() is not None:
                    raise NodeError(f'{name} exited with code {process.returncode}; see its messages above')
            if 'Tendermint' not in running and is_listening(settings.abci):
                command = ['tendermint', 'node', '--home', str(home)]
                running['Tendermint'] = stack.enter_context(started(command, environment, lock))


@contextlib.contextmanager
def locked(directory: Path) -> Iterator[int]:
    """Locks the data directory and yields the lock's file descriptor."""
    directory.mkdir(mode=0o700, parents=True, exist_ok=True)
    with (directory / 'lock').open('w') as file:
        try:
            fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError as error:
            raise UsageError(f'another node is running in the data directory {directory}; stop it first') from error
        yield file.fileno()


def require_free_ports(settings: Settings) -> None:
    """Without this check, Tendermint could connect to another node's BigchainDB and write blocks to its database."""
    for address in (settings.abci, settings.api, settings.events, settings.rpc, settings.p2p):
        if is_listening(address):
            raise UsageError(f'another program is already listening on {address}')


def is_listening(address: str) -> bool:
    host, _, port = connectable(address).rpartition(':')
    try:
        socket.create_connection((host.strip('[]'), int(port)), timeout=1).close()
    except OSError:
        return False
    return True


@contextlib.contextmanager
def started(command: list[str], environment: dict[str, str], lock: int) -> Iterator['subprocess.Popen[bytes]']:
    """Runs a program, and finally stops it with all its child processes.

    The program inherits the lock, so that the data directory stays locked until its last process has exited.
    """
    with watched_process_group() as group:
        # Python 3.10 lacks the argument process_group. preexec_fn is safe, because the supervisor has only one thread.
        process = subprocess.Popen(
            command,
            env=environment,
            stdin=subprocess.DEVNULL,
            pass_fds=[lock],
            preexec_fn=lambda: os.setpgid(0, group),  # noqa: PLW1509
        )
        try:
            yield process
        finally:
            signal_group(group, signal.SIGTERM)
            with contextlib.suppress(subprocess.TimeoutExpired):
                process.wait(STOP_TIMEOUT_SECONDS)
            signal_group(group, signal.SIGKILL)
            process.wait()


@contextlib.contextmanager
def watched_process_group() -> Iterator[int]:
    """Yields the id of a new process group, which is killed when the supervisor exits, even by SIGKILL.

    The group's leader waits for the end of a pipe that only the supervisor holds open. Linux's parent-death signal
    would not suffice, because it does not reach the processes that BigchainDB forks.
    """
    command = ['/bin/sh', '-c', "trap '' HUP TERM; read -r _; kill -s KILL 0"]
    with subprocess.Popen(command, stdin=subprocess.PIPE, preexec_fn=os.setpgrp) as watchdog:  # noqa: PLW1509
        yield watchdog.pid


def signal_group(group: int, number: int) -> None:
    with contextlib.suppress(ProcessLookupError):
        os.killpg(group, number)
