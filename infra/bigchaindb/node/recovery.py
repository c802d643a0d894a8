"""Lets a node that died go on where BigchainDB 2.2.2 and Tendermint 0.31 would never start again."""


def recovering(application):
    """The ABCI application with what it lacks to be started again, at whatever moment it ended."""

    class Recovering(application):
        def init_chain(self, genesis):
            """Tendermint asks at each start until there is a first block; BigchainDB ends when it is asked again."""
            chain = self.bigchaindb.get_latest_abci_chain()
            if chain is not None and chain['is_synced'] and chain['chain_id'] == genesis.chain_id:
                if self.bigchaindb.get_latest_block()['height'] == chain['height']:
                    return self.abci.ResponseInitChain()
            return super().init_chain(genesis)

        def deliver_tx(self, raw_transaction):
            """Tendermint stores an empty response as nil. After a downgrade, 0.31.5 would panic when it replays one.

            The log fills it: nodes need not agree on that (Tendermint 0.31, types/results.go).
            """
            answer = super().deliver_tx(raw_transaction)
            answer.log = answer.log or 'judged'
            return answer

    return Recovering


def forget_uncommitted_election(node):
    """Deletes the validator set of an election whose deciding block was executed but not committed before a crash.

    BigchainDB's own rollback looks for the votes among the stored transactions, so it misses a crash before they are
    stored. When Tendermint replays the block, this node alone would then leave the election undecided.
    """
    latest = node.get_latest_block()
    if latest is not None:
        node.delete_validator_set(latest['height'] + 2)
