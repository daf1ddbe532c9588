package province

import (
	"motcua/cmd/builtin"
	"motcua/directory"
	"motcua/directory/server"
	"motcua/node/session"
)

// This file keeps the names of release 0.1 for the programs that use them.

// Deprecated: use [session.NewAccountID].
func NewAccountID() directory.AccountID { return session.NewAccountID() }

// Deprecated: use [session.FirstPassword].
func NewPassword() string { return session.FirstPassword() }

// Deprecated: use [builtin.Tables].
func Tables() server.Publication { return builtin.Tables() }
