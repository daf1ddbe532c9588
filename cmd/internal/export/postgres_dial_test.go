package export

import (
	"errors"
	"net"
	"os"
	"testing"
	"testing/synctest"
	"time"
)

func TestASilentServerIsGivenUp(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		near, silent := net.Pipe()
		defer silent.Close()
		conn := &patientConn{Conn: near, patience: statementTime}
		conn.SetDeadline(time.Time{}) // as lib/pq does once it is connected

		begun := time.Now()
		_, err := conn.Read(make([]byte, 1))
		if waited := time.Since(begun); !errors.Is(err, os.ErrDeadlineExceeded) || waited != statementTime {
			t.Errorf("%v after %v, want the deadline after %v", err, waited, statementTime)
		}
	})
}
