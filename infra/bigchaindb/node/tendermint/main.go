// Command tendermint is Tendermint 0.31.12 with one patch, which check_tx_client.go describes. It has the same commands
// and options as the published program.
package main

import (
	"os"
	"path/filepath"

	"github.com/tendermint/tendermint/cmd/tendermint/commands"
	"github.com/tendermint/tendermint/config"
	"github.com/tendermint/tendermint/libs/cli"
	"github.com/tendermint/tendermint/libs/log"
	"github.com/tendermint/tendermint/node"
	"github.com/tendermint/tendermint/p2p"
	"github.com/tendermint/tendermint/privval"
	"github.com/tendermint/tendermint/proxy"
)

func main() {
	commands.RootCmd.AddCommand(
		commands.GenNodeKeyCmd,
		commands.GenValidatorCmd,
		commands.InitFilesCmd,
		commands.LiteCmd,
		commands.NewRunNodeCmd(newNode),
		commands.ProbeUpnpCmd,
		commands.ReplayCmd,
		commands.ReplayConsoleCmd,
		commands.ResetAllCmd,
		commands.ResetPrivValidatorCmd,
		commands.ShowNodeIDCmd,
		commands.ShowValidatorCmd,
		commands.TestnetFilesCmd,
		commands.VersionCmd,
	)
	defaultHome := filepath.Join(os.Getenv("HOME"), config.DefaultTendermintDir)
	if err := cli.PrepareBaseCmd(commands.RootCmd, "TM", defaultHome).Execute(); err != nil {
		os.Exit(1)
	}
}

func newNode(settings *config.Config, logger log.Logger) (*node.Node, error) {
	nodeKey, err := p2p.LoadOrGenNodeKey(settings.NodeKeyFile())
	if err != nil {
		return nil, err
	}
	return node.NewNode(
		settings,
		privval.LoadOrGenFilePV(settings.PrivValidatorKeyFile(), settings.PrivValidatorStateFile()),
		nodeKey,
		checkTxClientCreator{proxy.DefaultClientCreator(settings.ProxyApp, settings.ABCI, settings.DBDir())},
		node.DefaultGenesisDocProviderFunc(settings),
		node.DefaultDBProvider,
		node.DefaultMetricsProvider(settings.Instrumentation),
		logger,
	)
}
