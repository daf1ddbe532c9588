package system

import (
	"bufio"
	"context"
	"errors"
	"io"
	"net"
	"time"
)

// Answers returns the probe of an HTTP server that has no store: it accepts a connection, and answers a request.
func Answers(l net.Listener) func(context.Context) error {
	return func(ctx context.Context) error {
		conn, err := new(net.Dialer).DialContext(ctx, l.Addr().Network(), l.Addr().String())
		if err != nil {
			return err
		}
		defer conn.Close()
		defer context.AfterFunc(ctx, func() { conn.Close() })()
		if _, err := io.WriteString(conn, "OPTIONS * HTTP/1.0\r\n\r\n"); err != nil {
			return err
		}
		_, err = bufio.NewReader(conn).ReadString('\n')
		return err
	}
}

// Until returns the probe of a worker that gives [Watchdog.Ready] a later deadline at each step.
func Until(deadline time.Time) func(context.Context) error {
	return func(context.Context) error {
		if time.Now().After(deadline) {
			return errors.New("the work does not move")
		}
		return nil
	}
}
