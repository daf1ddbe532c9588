//go:build !unix

package host

import (
	"errors"
	"net"
)

var errNoHandOver = errors.New("this system cannot hand a connection to another process: host offices on Linux")

func handOver(string, net.Conn, []byte) error { return errNoHandOver }

func takeOver(string) (net.Listener, error) { return nil, errNoHandOver }
