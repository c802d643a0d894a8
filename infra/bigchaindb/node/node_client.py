"""Client for the HTTP API and the Tendermint RPC of the node on this machine."""

import base64
import http.client
import json
import urllib.error
import urllib.request
from dataclasses import dataclass
from typing import Any

from node_settings import NodeError, Settings, connectable
from validator_set import ValidatorSet

READ_TIMEOUT_SECONDS = 5
COMMIT_TIMEOUT_SECONDS = 60


@dataclass(frozen=True)
class NodeClient:
    settings: Settings

    def rpc(self, method: str) -> Any:
        url = f'http://{connectable(self.settings.rpc)}/{method}'
        response = request(url)
        if 'result' not in response:
            raise NodeError(f'{url} returned an error: {response.get("error")}')
        return response['result']

    def api(self, path: str, body: object = None) -> Any:
        timeout = READ_TIMEOUT_SECONDS if body is None else COMMIT_TIMEOUT_SECONDS
        return request(f'http://{connectable(self.settings.api)}/api/v1/{path}', body, timeout)

    def validators(self) -> ValidatorSet:
        """Returns BigchainDB's validator set, which reflects an election one block earlier than Tendermint's."""
        powers = {base64.b64decode(each['public_key']['value']): each['voting_power'] for each in self.api('validators')}
        if not powers:
            raise NodeError('the node has not loaded its validators yet')
        return ValidatorSet(self.rpc('status')['node_info']['network'], powers)

    def commit(self, transaction: object) -> None:
        self.api('transactions?mode=commit', transaction)


def request(url: str, body: object = None, timeout: float = READ_TIMEOUT_SECONDS) -> Any:
    """Sends a GET request, or a POST request if there is a body. Never uses a proxy."""
    data = None if body is None else json.dumps(body).encode()
    message = urllib.request.Request(url, data, {'Content-Type': 'application/json'})
    try:
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(message, timeout=timeout) as response:
            return json.load(response)
    except urllib.error.HTTPError as error:
        raise NodeError(f'{url} returned {error.code}: {error.read().decode(errors="replace").strip()}') from error
    except (OSError, ValueError, http.client.HTTPException) as error:
        raise NodeError(f'cannot reach the node at {url}: {error}') from error
