//go:build !linux

package adminsocket

import "net"

func peerUID(*net.UnixConn) int { return -1 }
