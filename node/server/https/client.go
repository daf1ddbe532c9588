package https

import (
	"net"

	"motcua/node/base/httpclient"
)

// The options of an HTTP client, for the commands, which cannot import the node's internal packages.
type (
	// ClientOptions make an HTTP client.
	ClientOptions = httpclient.Options
	// Connections say how that client connects.
	Connections = httpclient.Connections
)

// ListenLoopback stands in for a Unix socket on Windows. It writes a port of 127.0.0.1 and a key into a file, which a
// client names as the Socket of its [Connections]. Only who can read the file can connect.
func ListenLoopback(file string) (net.Listener, error) { return httpclient.ListenLoopback(file) }
