// Package system integrates with the service manager: systemd, or that of Windows. The part for Windows has been run
// under Wine only.
package system

import "errors"

// ErrNoManager is returned on a machine without a service manager, or without the node's service.
var ErrNoManager = errors.New("this machine has no service for the node")

const name = "motcua-node"

// ExitFinal is EX_CONFIG of sysexits.h. A server that has ended with it is not started again.
const ExitFinal = 78
