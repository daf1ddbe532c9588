package https

import "motcua/node/internal/httpclient"

// The options of an HTTP client, for the commands, which cannot import the node's internal packages.
type (
	// ClientOptions make an HTTP client.
	ClientOptions = httpclient.Options
	// Connections say how that client connects.
	Connections = httpclient.Connections
)
