//go:build unix

package host

import (
	"bytes"
	"errors"
	"io"
	"io/fs"
	"net"
	"os"
	"syscall"
	"time"
)

// A browser is handed over in one connection to the office's socket. The first byte carries the browser's file
// descriptor. The bytes that the host has read of it follow.

// handOverTime bounds both ends. The kernel holds the message, so the host does not wait for the office to read it.
const handOverTime = 10 * time.Second

func handOver(socket string, browser net.Conn, read []byte) error {
	file, ok := browser.(syscall.Conn)
	if !ok {
		return errors.ErrUnsupported
	}
	raw, err := file.SyscallConn()
	if err != nil {
		return err
	}
	office, err := net.DialUnix("unix", nil, &net.UnixAddr{Name: socket})
	if err != nil {
		return err
	}
	defer office.Close()
	office.SetDeadline(time.Now().Add(handOverTime))
	var errSend error
	err = raw.Control(func(fd uintptr) {
		_, _, errSend = office.WriteMsgUnix([]byte{0}, syscall.UnixRights(int(fd)), nil)
	})
	if err = errors.Join(err, errSend); err == nil {
		_, err = office.Write(read)
	}
	return err
}

// takeOver listens at a socket. It replaces one that a crash has left.
func takeOver(socket string) (net.Listener, error) {
	if err := os.Remove(socket); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	l, err := net.ListenUnix("unix", &net.UnixAddr{Name: socket})
	if err != nil {
		return nil, err
	}
	l.SetUnlinkOnClose(false) // by then the path may be that of the office's next process
	return taker{l}, nil
}

type taker struct{ *net.UnixListener }

// Accept returns the next browser. It passes over a hand-over that has broken off.
func (l taker) Accept() (net.Conn, error) {
	for {
		host, err := l.AcceptUnix()
		if err != nil {
			return nil, err
		}
		if browser, err := receive(host); err == nil {
			return browser, nil
		}
	}
}

func receive(host *net.UnixConn) (net.Conn, error) {
	defer host.Close()
	host.SetDeadline(time.Now().Add(handOverTime))
	control := make([]byte, syscall.CmsgSpace(4))
	_, n, _, _, err := host.ReadMsgUnix(make([]byte, 1), control)
	if err != nil {
		return nil, err
	}
	messages, err := syscall.ParseSocketControlMessage(control[:n])
	if err != nil || len(messages) == 0 {
		return nil, io.ErrUnexpectedEOF
	}
	fds, err := syscall.ParseUnixRights(&messages[0])
	if err != nil || len(fds) == 0 {
		return nil, io.ErrUnexpectedEOF
	}
	file := os.NewFile(uintptr(fds[0]), "browser")
	defer file.Close()
	read, err := io.ReadAll(io.LimitReader(host, maxRead))
	if err != nil {
		return nil, err
	}
	browser, err := net.FileConn(file)
	if err != nil {
		return nil, err
	}
	return &resumed{browser, io.MultiReader(bytes.NewReader(read), browser)}, nil
}

// resumed is a browser's connection that is read from its beginning.
type resumed struct {
	net.Conn
	from io.Reader
}

func (c *resumed) Read(b []byte) (int, error) { return c.from.Read(b) }
