package https

import (
	"net"

	"motcua/node/base/httpclient"
)

// ListenLoopback stands in for a Unix socket on Windows. It writes a port of 127.0.0.1 and a key into a file, which a
// client names as the Socket of its [httpclient.Connections]. Only who can read the file can connect.
func ListenLoopback(file string) (net.Listener, error) { return httpclient.ListenLoopback(file) }
