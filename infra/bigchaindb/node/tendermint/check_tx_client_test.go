package main

import (
	"bufio"
	"fmt"
	"net"
	"strings"
	"sync/atomic"
	"testing"

	abcicli "github.com/tendermint/tendermint/abci/client"
	abci "github.com/tendermint/tendermint/abci/types"
	"github.com/tendermint/tendermint/config"
	"github.com/tendermint/tendermint/mempool"
	"github.com/tendermint/tendermint/proxy"
	"github.com/tendermint/tendermint/types"
)

// This test reproduces the defect. If it fails after an upgrade of Tendermint, the patch is no longer needed.
func TestPublishedClientLosesEarlyResponse(t *testing.T) {
	pool := newMempool(earlyResponseConnection{connect(t, startApplication(t))})

	require(t, pool.CheckTx(types.Tx("valid"), func(*abci.Response) { t.Error("the callback ran") }))

	if err := pool.CheckTx(types.Tx("valid"), nil); err != mempool.ErrTxInCache || pool.Size() != 0 {
		t.Errorf("the retry returned %v, and the mempool has %d transactions", err, pool.Size())
	}
}

func TestEarlyResponseReachesMempool(t *testing.T) {
	pool := newMempool(earlyResponseConnection{connect(t, checkTxClientCreator{startApplication(t)})})

	var codes []uint32
	for _, tx := range []string{"valid", "invalid", "invalid"} {
		require(t, pool.CheckTx(types.Tx(tx), func(response *abci.Response) {
			codes = append(codes, response.GetCheckTx().Code)
		}))
	}

	if fmt.Sprint(codes) != "[0 1 1]" || pool.Size() != 1 {
		t.Errorf("the response codes are %v, and the mempool has %d transactions", codes, pool.Size())
	}
}

// Each block makes the mempool check its transactions again. There are more requests than the send queue holds.
func TestEachRequestGetsItsOwnResponseOnceDuringRechecks(t *testing.T) {
	const count, blockInterval = 3000, 500
	pool := newMempool(connect(t, checkTxClientCreator{startApplication(t)}))

	var responses atomic.Int32
	for i := 1; i <= count; i++ {
		tx := fmt.Sprint("valid-", i)
		require(t, pool.CheckTx(types.Tx(tx), func(response *abci.Response) {
			responses.Add(1)
			if checked := response.GetCheckTx().Log; checked != tx {
				t.Errorf("%s received the response to %s", tx, checked)
			}
		}))
		if i%blockInterval == 0 {
			commit(t, pool, int64(i/blockInterval), types.Tx(tx))
		}
	}
	require(t, pool.FlushAppConn())

	if responses.Load() != count || pool.Size() != count-count/blockInterval {
		t.Errorf("%d callbacks ran, and the mempool has %d transactions", responses.Load(), pool.Size())
	}
}

// earlyResponseConnection returns from a request only after its response has arrived, as on an overloaded machine.
type earlyResponseConnection struct {
	proxy.AppConnMempool
}

func (connection earlyResponseConnection) CheckTxAsync(tx []byte) *abcicli.ReqRes {
	request := connection.AppConnMempool.CheckTxAsync(tx)
	if err := connection.FlushSync(); err != nil {
		panic(err)
	}
	return request
}

// startApplication serves one ABCI connection on a loopback port.
func startApplication(t *testing.T) proxy.ClientCreator {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require(t, err)
	t.Cleanup(func() { require(t, listener.Close()) })
	go func() {
		if connection, err := listener.Accept(); err == nil {
			serve(connection)
		}
	}()
	return proxy.NewRemoteClientCreator("tcp://"+listener.Addr().String(), "socket", true)
}

// serve accepts the transactions that start with "valid", and returns each transaction in the log of its response.
func serve(connection net.Conn) {
	defer connection.Close()
	reader := bufio.NewReader(connection)
	for {
		request, response := &abci.Request{}, abci.ToResponseFlush()
		if abci.ReadMessage(reader, request) != nil {
			return
		}
		if check := request.GetCheckTx(); check != nil {
			result := abci.ResponseCheckTx{Log: string(check.Tx)}
			if !strings.HasPrefix(result.Log, "valid") {
				result.Code = 1
			}
			response = abci.ToResponseCheckTx(result)
		}
		if abci.WriteMessage(response, connection) != nil {
			return
		}
	}
}

// connect leaves the client running until the test process exits, because Stop panics if a response arrives meanwhile.
func connect(t *testing.T, creator proxy.ClientCreator) proxy.AppConnMempool {
	client, err := creator.NewABCIClient()
	require(t, err)
	require(t, client.Start())
	return proxy.NewAppConnMempool(client)
}

func newMempool(connection proxy.AppConnMempool) mempool.Mempool {
	return mempool.NewCListMempool(config.DefaultMempoolConfig(), connection, 0)
}

func commit(t *testing.T, pool mempool.Mempool, height int64, tx types.Tx) {
	pool.Lock()
	defer pool.Unlock()
	require(t, pool.FlushAppConn())
	require(t, pool.Update(height, types.Txs{tx}, []*abci.ResponseDeliverTx{{}}, nil, nil))
}

func require(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
