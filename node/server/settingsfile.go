package server

import (
	"path/filepath"

	"motcua/directory/datadir"
	"motcua/node/integration/national"
)

// settingsFile names a file of settings in the data folder, and the command that writes it. Package settingscopy lists
// those that come back with a restore.
type settingsFile struct{ name, command string }

var (
	bridgeFile   = settingsFile{national.SettingsFile, "bridge"} // BridgeSettings
	bankFile     = settingsFile{"bank.json", "bank"}             // BankSettings
	paymentFile  = settingsFile{"payment.json", "payment"}       // PaymentSettings
	taxFile      = settingsFile{"tax.json", "receipts"}          // taxoffice.Gateway
	signingFile  = settingsFile{"signing.json", "signing"}       // SigningSettings
	providerFile = settingsFile{"receipts.json", "receipts"}     // ProviderChange
)

func (f settingsFile) in(dir string) datadir.JSONFile {
	return datadir.JSONFile{Path: filepath.Join(dir, f.name), Remedy: "set it up anew with motcua node " + f.command}
}
