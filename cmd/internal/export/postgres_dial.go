package export

import (
	"net"
	"sync/atomic"
	"time"
)

// patientDialer makes connections that give a silent server up. When a context ends, lib/pq only asks the server to
// cancel, and goes on reading.
type patientDialer struct{ patience time.Duration }

func (d patientDialer) Dial(network, address string) (net.Conn, error) {
	return d.DialTimeout(network, address, connectTime)
}

func (d patientDialer) DialTimeout(network, address string, timeout time.Duration) (net.Conn, error) {
	conn, err := net.DialTimeout(network, address, timeout)
	if err != nil {
		return nil, err
	}
	return &patientConn{Conn: conn, patience: d.patience}, nil
}

// patientConn bounds each read and write, unless lib/pq has set a deadline of its own.
type patientConn struct {
	net.Conn
	patience    time.Duration
	hasDeadline atomic.Bool
}

func (c *patientConn) SetDeadline(t time.Time) error {
	c.hasDeadline.Store(!t.IsZero())
	return c.Conn.SetDeadline(t)
}

func (c *patientConn) Read(b []byte) (int, error) {
	c.renew()
	return c.Conn.Read(b)
}

func (c *patientConn) Write(b []byte) (int, error) {
	c.renew()
	return c.Conn.Write(b)
}

func (c *patientConn) renew() {
	if !c.hasDeadline.Load() {
		c.Conn.SetDeadline(time.Now().Add(c.patience)) // if the connection is closed, its use says so
	}
}
