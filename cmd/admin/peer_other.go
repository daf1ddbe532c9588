//go:build !linux

package admin

import "net"

func peerUID(*net.UnixConn) int { return -1 }
