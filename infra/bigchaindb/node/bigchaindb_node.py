"""Runs and administers a production BigchainDB node. See docs/ledger/guide.md for the settings.

Exit codes: 0 success; 1 the node has failed, is unavailable or is catching up; 2 invalid settings or arguments.
"""

import argparse
import logging
import os
import re
import sys
from pathlib import Path

import supervisor
from node_client import NodeClient
from node_settings import NodeDescription, NodeError, Settings, UsageError, format_key
from validator_set import ValidatorSet


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog='bigchaindb-node', description=__doc__)
    commands = parser.add_subparsers(required=True, metavar='COMMAND')
    file_help = "the output of the command 'validators'; - reads standard input"

    commands.add_parser('run', help='run the node until SIGTERM').set_defaults(action=run)
    commands.add_parser('status', help='show the height, peers, validators and version').set_defaults(action=show_status)

    validators = commands.add_parser('validators', help='print the list of validators, with at most one change')
    validators.set_defaults(action=print_validators)
    change = validators.add_mutually_exclusive_group()
    change.add_argument('--add', metavar='FILE', type=Path, help='the node.json of the node to add')
    change.add_argument('--remove', metavar='KEY', help="a key from 'status', written as --remove=KEY")

    proposal = commands.add_parser('propose', help='start a validator election and print its id')
    proposal.set_defaults(action=propose)
    proposal.add_argument('file', metavar='FILE', type=Path, help=file_help)

    approval = commands.add_parser('approve', help='vote for a validator election, if it matches the file')
    approval.set_defaults(action=approve)
    approval.add_argument('election', metavar='ELECTION', help="the id that 'propose' printed")
    approval.add_argument('file', metavar='FILE', type=Path, help=file_help)
    return parser.parse_args()


def run(node: NodeClient, _: argparse.Namespace) -> None:
    supervisor.run(node.settings)


def show_status(node: NodeClient, _: argparse.Namespace) -> None:
    status = node.rpc('status')
    sync = status['sync_info']
    validators = node.validators()
    own_key = node.settings.description().validator_key
    peers = sorted(peer['node_info']['moniker'] for peer in node.rpc('net_info')['peers'] or [])
    print(f'chain: {validators.chain_id}')
    print(f'height: {sync["latest_block_height"]}')
    print(f'connected peers: {", ".join(peers) or "none"}')
    print(f'tolerated failures: {validators.tolerated_failures()}')
    for key, power in sorted(validators.powers.items()):
        print(f'validator: {format_key(key)} power {power}{" (this node)" if key == own_key else ""}')
    print(f'tendermint: {status["node_info"]["version"]}')
    if sync['catching_up']:
        raise NodeError('the node is catching up, or has not reached a peer since it started')


def print_validators(node: NodeClient, arguments: argparse.Namespace) -> None:
    validators = node.validators()
    if arguments.add is not None:
        validators = validators.with_added(NodeDescription.read(arguments.add).validator_key)
    if arguments.remove is not None:
        validators = validators.without(arguments.remove)
    print(validators.to_json())


def propose(node: NodeClient, arguments: argparse.Namespace) -> None:
    import election  # Loading BigchainDB takes a second, which the readiness probe 'status' should not pay.

    print(election.propose(node, ValidatorSet.read(arguments.file)))


def approve(node: NodeClient, arguments: argparse.Namespace) -> None:
    import election

    if not re.fullmatch('[0-9a-f]{64}', arguments.election):
        raise UsageError('the id of an election must be 64 hex digits')
    target = ValidatorSet.read(arguments.file)
    if node.validators() != target:
        election.approve(node, arguments.election, target)
    print('the validators now match the file' if node.validators() == target else 'approved; more votes are needed')


def main() -> int:
    arguments = parse_arguments()
    logging.basicConfig(level=logging.INFO, format='%(asctime)s %(levelname)s %(name)s: %(message)s')
    try:
        arguments.action(NodeClient(Settings(dict(os.environ))), arguments)
    except (UsageError, NodeError, OSError) as error:
        print(f'bigchaindb-node: {error}', file=sys.stderr)
        return 1 if isinstance(error, NodeError) else 2
    return 0


if __name__ == '__main__':
    sys.exit(main())
