"""Prepares Tendermint's home directory, which holds the blocks and the signing state of a production node."""

import json
import logging
import os
from pathlib import Path

from node_settings import Settings, UsageError, read_json

logger = logging.getLogger('bigchaindb-node')


def prepare(settings: Settings) -> Path:
    """Validates the node's files, writes Tendermint's configuration, and returns the home directory."""
    home = settings.data_directory / 'tendermint'
    for key_file in (settings.validator_key_file, settings.node_directory / 'node_key.json'):
        read_json(key_file)  # Tendermint would silently generate a new key in place of a missing one.
    configuration = format_configuration(settings)
    genesis = read_json(settings.node_directory / 'genesis.json')
    for directory in ('config', 'data'):
        (home / directory).mkdir(mode=0o700, parents=True, exist_ok=True)
    pin_genesis(home / 'config' / 'genesis.json', genesis)
    prepare_signing_state(home / 'data', settings.sign_from)
    write_durably(home / 'config' / 'config.toml', configuration)
    return home


def pin_genesis(file: Path, genesis: object) -> None:
    """Tendermint reads the genesis file only at its first start, and would silently ignore a different one later."""
    if not file.exists():
        write_durably(file, json.dumps(genesis))
    elif read_json(file) != genesis:
        raise UsageError(
            f"the node directory's genesis.json differs from {file}, with which this node was first started; "
            'restore that file, or use an empty data directory and an empty database for a new network'
        )


def prepare_signing_state(data: Path, sign_from: int | None) -> None:
    """Creates or raises Tendermint's record of its last vote, which prevents it from signing two conflicting votes."""
    file = data / 'priv_validator_state.json'
    if file.exists():
        state = read_json(file)
        # Step 0 marks a state that this function wrote. Replacing it lets the operator correct a mistyped height.
        if sign_from is None or (state['step'] != 0 and int(state['height']) >= sign_from):
            return
    elif sign_from is None:
        if any(data.glob('*.db')):
            raise UsageError(
                f'{file} is missing although the node has run before, so the node might sign conflicting votes; '
                'set BIGCHAINDB_SIGN_FROM as described in docs/ledger/guide.md'
            )
        logger.info('Starting with an empty data directory. A replacement node needs BIGCHAINDB_SIGN_FROM')
    write_durably(file, json.dumps({'height': str(sign_from or 0), 'round': '0', 'step': 0}))


def format_configuration(settings: Settings) -> str:
    """Returns the content of config.toml. Tendermint uses its defaults for all other settings."""
    sections: dict[str, dict[str, str | bool]] = {
        '': {
            'moniker': settings.description().name,
            'proxy_app': f'tcp://{settings.abci}',
            'priv_validator_key_file': str(settings.validator_key_file),
            'node_key_file': str(settings.node_directory / 'node_key.json'),
        },
        '[rpc]': {'laddr': f'tcp://{settings.rpc}'},
        '[p2p]': {
            'laddr': f'tcp://{settings.p2p}',
            'persistent_peers': ','.join(settings.peers()),
            'pex': False,
            # Peers may have private addresses, and may appear to share the address of a load balancer.
            'addr_book_strict': False,
            'allow_duplicate_ip': True,
        },
        '[consensus]': {'create_empty_blocks': False, 'skip_timeout_commit': True},
        '[instrumentation]': {
            'prometheus': settings.metrics is not None,
            'prometheus_listen_addr': settings.metrics or '',
        },
    }
    lines = ['# bigchaindb-node overwrites this file at every start.']
    for header, values in sections.items():
        lines += [header, *(f'{name} = {json.dumps(value, ensure_ascii=False)}' for name, value in values.items())]
    return '\n'.join(lines) + '\n'


def write_durably(file: Path, text: str) -> None:
    temporary = file.with_name(file.name + '.new')
    with temporary.open('w', encoding='utf-8') as stream:
        stream.write(text)
        stream.flush()
        os.fsync(stream.fileno())
    temporary.replace(file)
