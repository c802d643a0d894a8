"""Starts BigchainDB 2.2.2 on a Python that is newer than it: API, event stream and ABCI application of one node.

Tendermint is a process of its own, started once the ABCI port is open and whenever this is restarted.
"""

import argparse
import asyncio
import contextlib
import functools
import json
import logging
import multiprocessing
import os
import sys
import threading
import time
import types

import abci.server
import bigchaindb
import bigchaindb.start
import bigchaindb.utils
import bigchaindb.version
import pymongo.errors
from aiohttp import web
from bigchaindb.backend import schema
from bigchaindb.backend.exceptions import BackendError
from bigchaindb.backend.localmongodb.connection import LocalMongoDBConnection
from bigchaindb.backend.localmongodb.schema import INDEXES
from bigchaindb.common.transaction import Transaction
from bigchaindb.core import rollback
from bigchaindb.exceptions import CriticalDoubleSpend
from bigchaindb.web import server, websocket_server
from gevent.server import StreamServer
from pymongo.uri_parser import parse_uri

from guard import guarded
from node_client import request
from node_settings import NodeError
from recovery import forget_uncommitted_election, recovering

FAULTS_OF_THE_NODE = (BackendError, CriticalDoubleSpend, pymongo.errors.PyMongoError, OSError, MemoryError)
DATABASE_TIMEOUT_SECONDS = 60
HEALTH_TIMEOUT_SECONDS = 1
TENDERMINT_VERSION = '0.31.12'  # as in tendermint/go.mod


def address(text):
    host, _, port = text.rpartition(':')
    return host, int(port)


def read_arguments():
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])

    def option(name, default, kind, text):
        variable = 'BIGCHAINDB_' + name.upper().replace('-', '_')
        value = os.environ.get(variable, default)
        parser.add_argument('--' + name, default=value, type=kind, help=f'{text} [{variable}, {default}]')

    option('api', '127.0.0.1:9984', address, 'where the HTTP API listens')
    option('events', '127.0.0.1:9985', address, 'where the event stream listens')
    option('abci', '127.0.0.1:26658', address, 'where the ABCI application listens for Tendermint')
    option('tendermint', '127.0.0.1:26657', address, "where Tendermint's RPC is")
    option('database', 'mongodb://127.0.0.1:27017/bigchain', str, "MongoDB's URI")
    option('text-search', 'on', str, 'off where the database has no text indexes')
    option('workers', 2, int, 'processes that answer the HTTP API')
    option('log-level', 'WARNING', str, 'what is logged to standard error')
    return parser.parse_args()


def use_database(uri):
    """Makes BigchainDB connect with the whole URI, and returns the database's name.

    BigchainDB itself supports one host and few options, and does not wait until a write is in MongoDB's journal.
    """
    try:
        parsed = parse_uri(uri)
    except (ValueError, OSError, pymongo.errors.PyMongoError) as invalid:
        sys.exit(f'The MongoDB URI is invalid: {invalid}')
    name = parsed['database'] or 'bigchain'
    defaults = {'serverSelectionTimeoutMS': 5000, 'socketTimeoutMS': 20000, 'journal': True, 'authSource': name}
    options = {option: value for option, value in defaults.items() if option not in parsed['options']}
    LocalMongoDBConnection._connect = lambda _: pymongo.MongoClient(uri, **options)
    return name


def await_database(connection):
    """Waits for a database that starts at the same time as the node, but fails at once if it denies access."""
    deadline = time.monotonic() + DATABASE_TIMEOUT_SECONDS
    while True:
        try:
            connection.db.list_collection_names()
            return
        except pymongo.errors.OperationFailure as denied:
            sys.exit(f'MongoDB denies access; check the user and password in the URI: {denied}')
        except pymongo.errors.ConnectionFailure as unavailable:
            if time.monotonic() > deadline:
                sys.exit(f'MongoDB is still unavailable after {DATABASE_TIMEOUT_SECONDS} seconds')
            logging.getLogger('countersign').warning('Waiting for MongoDB: %s', unavailable)
            time.sleep(1)


def configure(arguments):
    config = bigchaindb.config
    config['database'].update(name=use_database(arguments.database))
    config['server'].update(bind='%s:%d' % arguments.api, workers=arguments.workers, loglevel='warning')
    # By default, gunicorn creates a control socket in the user's home directory, which all nodes would share.
    config['server'].update(control_socket_disable=True)
    host, port = arguments.events
    config['wsserver'].update(host=host, port=port, advertised_host=host, advertised_port=port)
    host, port = arguments.tendermint
    config['tendermint'].update(host=host, port=port)
    # BigchainDB's list ends at 0.31.5, which has the same ABCI. Replacing the list also rejects an outdated binary.
    bigchaindb.version.__tm_supported_versions__[:] = [TENDERMINT_VERSION]
    config['CONFIGURED'] = True
    # By this BigchainDB looks for the block of a transaction; it makes at each start what is missing.
    INDEXES['blocks'].append(('transactions', {'name': 'transactions', 'background': True}))
    if arguments.text_search == 'off':
        for collection in ('assets', 'metadata'):
            INDEXES[collection] = [index for index in INDEXES[collection] if index[1]['name'] != 'text']


def with_health_route(add_routes, tendermint):
    """Adds GET /api/v1/health. BigchainDB's own GET routes never contact Tendermint, so they succeed without it."""

    def health():
        try:
            request('http://%s:%d/health' % tendermint, timeout=HEALTH_TIMEOUT_SECONDS)
        except NodeError as error:
            logging.getLogger('countersign').warning('Tendermint does not respond: %s', error)
            return {'status': 503, 'message': "Tendermint does not respond; check the node's log"}, 503
        return {'status': 200, 'message': 'Tendermint responds'}

    def add_all_routes(application):
        add_routes(application)
        application.add_url_rule('/api/v1/health', view_func=health)

    return add_all_routes


def one_per_process(builder, **_):
    """As the original pool, but a request that fails does not keep its connection, for which the next would wait."""
    node = functools.lru_cache(maxsize=1)(builder)
    return lambda: contextlib.nullcontext(node())


async def publish(dispatcher):
    """As the original, but a subscriber that went away does not end the stream for the others."""
    while True:
        block = await dispatcher.event_source.get()
        for event in map(json.dumps, websocket_server.eventify_block(block.data)):
            for subscriber in list(dispatcher.subscribers.values()):
                with contextlib.suppress(ConnectionError, RuntimeError):
                    await subscriber.send_str(event)


def serve_events(blocks):
    """As the original, but the queue is made inside the loop that it belongs to."""

    async def application():
        loop, queue = asyncio.get_running_loop(), asyncio.Queue()
        bridge = websocket_server._multiprocessing_to_asyncio
        threading.Thread(target=bridge, args=(blocks, queue, loop), daemon=True).start()
        return websocket_server.init_app(queue, loop=loop)

    settings = bigchaindb.config['wsserver']
    web.run_app(application(), host=settings['host'], port=settings['port'], print=None)


def stopping(handle):
    """As the original, but a fault of the node ends this process: Tendermint would wait for an answer for ever."""

    def handle_or_stop(connection, peer):
        try:
            handle(connection, peer)
        except ConnectionError:  # whoever it was has gone
            pass
        except Exception:
            logging.getLogger('countersign').critical('The node stops', exc_info=True)
            raise SystemExit(1) from None

    return handle_or_stop


def main():
    arguments = read_arguments()
    multiprocessing.set_start_method('fork')  # the processes of BigchainDB take over what is set here
    logging.basicConfig(level=arguments.log_level, format='%(asctime)s %(levelname)s %(name)s: %(message)s')
    configure(arguments)
    bigchaindb.utils.pool = one_per_process
    server.add_routes = with_health_route(server.add_routes, arguments.tendermint)
    websocket_server.start = serve_events
    websocket_server.Dispatcher.publish = publish
    guarded_app = guarded(bigchaindb.start.App, Transaction.validate_id, FAULTS_OF_THE_NODE)
    bigchaindb.start.App = recovering(guarded_app)
    # It would listen on all addresses, at a port that cannot be chosen.
    abci.server.StreamServer = lambda _, handle: StreamServer(arguments.abci, handle=stopping(handle))

    node = bigchaindb.BigchainDB()
    await_database(node.connection)
    schema.init_database(connection=node.connection)
    rollback(node)
    forget_uncommitted_election(node)
    bigchaindb.start.start(types.SimpleNamespace(experimental_parallel_validation=False))


if __name__ == '__main__':
    main()
