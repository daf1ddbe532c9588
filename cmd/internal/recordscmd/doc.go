// Package recordscmd holds the commands of records management: the hand-over to the archive, and giving up backups
// that hold destroyed records.
package recordscmd

import (
	"context"

	"motcua/cmd/admin"
	"motcua/cmd/internal/cli"
)

// NodeFlags adds the flags that name a node to a command. The function that it returns reaches that node.
type NodeFlags func(*cli.Command) func(context.Context) (*admin.Client, error)
