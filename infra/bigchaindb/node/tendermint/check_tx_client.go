package main

import (
	"sync"

	abcicli "github.com/tendermint/tendermint/abci/client"
	abci "github.com/tendermint/tendermint/abci/types"
	"github.com/tendermint/tendermint/proxy"
)

// checkTxClientCreator wraps each ABCI client in a checkTxClient.
type checkTxClientCreator struct {
	proxy.ClientCreator
}

func (creator checkTxClientCreator) NewABCIClient() (abcicli.Client, error) {
	client, err := creator.ClientCreator.NewABCIClient()
	if err != nil {
		return nil, err
	}
	return &checkTxClient{Client: client}, nil
}

// checkTxClient is an ABCI client that delivers every CheckTx response to the callback of its request.
//
// The mempool sends a request first and sets the request's callback afterward. Tendermint's socket client drops a
// response that arrives in between, and the mempool then rejects the transaction as a duplicate without adding it.
//
// This client pairs requests and responses by their order. That relies on how the mempool uses its connection: it
// calls SetResponseCallback first, sends one request at a time, and never calls CheckTxSync.
type checkTxClient struct {
	abcicli.Client

	mutex   sync.Mutex
	pending []*abcicli.ReqRes
}

func (client *checkTxClient) CheckTxAsync(tx []byte) *abcicli.ReqRes {
	request := abcicli.NewReqRes(abci.ToRequestCheckTx(tx))
	client.mutex.Lock()
	client.pending = append(client.pending, request)
	client.mutex.Unlock()
	// This call blocks while the send queue is full. Holding the mutex would then block the responses too.
	client.Client.CheckTxAsync(tx)
	return request
}

func (client *checkTxClient) SetResponseCallback(callback abcicli.Callback) {
	client.Client.SetResponseCallback(func(request *abci.Request, response *abci.Response) {
		if response.GetCheckTx() != nil {
			complete(client.removeOldest(), response)
		}
		callback(request, response)
	})
}

func (client *checkTxClient) removeOldest() *abcicli.ReqRes {
	client.mutex.Lock()
	defer client.mutex.Unlock()
	oldest := client.pending[0]
	client.pending[0] = nil
	client.pending = client.pending[1:]
	return oldest
}

// complete makes sure that the request's callback runs exactly once. After SetDone, SetCallback calls a callback at
// once and does not store it, so GetCallback returns only a callback that has not run.
func complete(request *abcicli.ReqRes, response *abci.Response) {
	request.Response = response
	request.Done()
	request.SetDone()
	if callback := request.GetCallback(); callback != nil {
		callback(response)
	}
}
