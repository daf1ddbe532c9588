// Package remoteadmin handles remote administration: it keeps a steward's key and the addresses of the directory's
// servers in a folder on the steward's own machine. A command that is given this folder asks the directory over the
// network, in the steward's name.
package remoteadmin

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"

	"motcua/crypto/digest"
	"motcua/crypto/machinekey"
	"motcua/directory"
	"motcua/directory/admin"
	"motcua/replication"
	"motcua/replication/storage/disk"
	"motcua/replication/storage/keyfile"
	"motcua/replication/transport"
)

// Folder is the path of such a folder.
type Folder string

func (f Folder) keyFile() string     { return filepath.Join(string(f), "engineer.pem") }
func (f Folder) serversFile() string { return filepath.Join(string(f), "servers") }

// Exists tells whether the folder is an engineer's.
func (f Folder) Exists() bool {
	_, err := os.Stat(f.keyFile())
	return err == nil
}

// Init makes the key unless there is one, and returns its public id.
func (f Folder) Init() (key digest.Digest, _ error) {
	if !f.Exists() {
		if others, _ := os.ReadDir(string(f)); len(others) > 0 {
			return key, fmt.Errorf("folder %s holds other things: name an empty one", f)
		}
		id, err := machinekey.Generate()
		if err != nil {
			return key, err
		}
		if err := errors.Join(os.MkdirAll(string(f), 0o700), keyfile.Save(id, f.keyFile())); err != nil {
			return key, err
		}
	}
	id, err := keyfile.Load(f.keyFile())
	if err != nil {
		return key, err
	}
	return machinekey.TLSID(id.Public().TLS), nil
}

// Join keeps the list of servers.
func (f Folder) Join(s admin.Servers) error {
	if !f.Exists() {
		return fmt.Errorf("folder %s has no key: run motcua engineer init first", f)
	}
	return disk.WriteFile(f.serversFile(), []byte(s.String()+"\n"))
}

// RoundTrip carries a request of the admin handler to the directory.
func (f Folder) RoundTrip(r *http.Request) (_ *http.Response, err error) {
	var body []byte
	if r.Body != nil {
		defer r.Body.Close()
		if body, err = io.ReadAll(r.Body); err != nil {
			return nil, err
		}
	}
	status := http.StatusOK
	if body, err = f.ask(r.Context(), admin.Call{Method: r.Method, Path: r.URL.RequestURI()}, body); err != nil {
		status, body = http.StatusBadGateway, []byte(err.Error())
	}
	answer := io.NopCloser(bytes.NewReader(body))
	return &http.Response{StatusCode: status, Body: answer, ContentLength: int64(len(body))}, nil
}

func (f Folder) ask(ctx context.Context, call admin.Call, body []byte) ([]byte, error) {
	servers, err := f.servers()
	if err != nil {
		return nil, err
	}
	l, err := f.link()
	if err != nil {
		return nil, err
	}
	defer l.Close()
	var last directory.TokenServer
	r, err := admin.Ask(ctx, servers, func(ctx context.Context, s directory.TokenServer) (*transport.Stream, error) {
		last = s
		return l.DialPinned(ctx, s.Addr, s.TLSID, admin.Protocol)
	}, call, body)
	// Servers come, go and change their keys. The one that answered is asked first next time.
	if i := slices.Index(r.Servers, last); i >= 0 {
		if next := slices.Concat(r.Servers[i:], r.Servers[:i]); !slices.Equal(next, servers) {
			_ = f.Join(next) // a folder that cannot be written goes on with the list that it has
		}
	}
	return r.Body, err
}

func (f Folder) servers() (admin.Servers, error) {
	b, err := os.ReadFile(f.serversFile())
	if errors.Is(err, fs.ErrNotExist) {
		err = fmt.Errorf("folder %s knows no server: have its key admitted, then run motcua engineer join", f)
	}
	if err != nil {
		return nil, err
	}
	return admin.ParseServers(string(b))
}

func (f Folder) link() (*transport.Transport, error) {
	id, err := keyfile.Load(f.keyFile())
	if err != nil {
		return nil, err
	}
	conn, err := net.ListenPacket("udp", ":0")
	if err != nil {
		return nil, err
	}
	return transport.New(transport.Config{Name: "engineer", Identity: id, Resolver: nobody{}, Conn: conn})
}

// nobody is whom the machine lets in.
type nobody struct{}

func (nobody) Resolve(replication.Name) (replication.Peer, error) {
	return replication.Peer{}, replication.ErrUnknown
}

func (nobody) Identify(digest.Digest) (replication.Peer, error) {
	return replication.Peer{}, replication.ErrUnknown
}
