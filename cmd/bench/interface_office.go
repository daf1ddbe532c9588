package bench

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"time"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/builtin"
	"motcua/cmd/internal/demo/process"
	"motcua/directory"
	"motcua/directory/server"
	"motcua/node/account/apikey"
	nodeserver "motcua/node/server"
	"motcua/node/web/api"
)

const loneCode = "H32.22693"

// loneOffice is the node of a commune, as a process of its own, with a key for a program. Its directory is gone.
type loneOffice struct {
	process.Process
	base   string // the address of its interface
	key    string
	client *http.Client
}

// atLoneOffice opens an office in a scratch folder, and runs the parts of a measurement one after the other.
func atLoneOffice(ctx context.Context, c Config, office **loneOffice, parts ...func(context.Context) error) error {
	return inScratch(c.Dir, func(dir string) error {
		c.Progress("enrol an office")
		o, err := enrolLoneOffice(ctx, c.Exe, dir)
		if err != nil {
			return err
		}
		*office = o
		defer o.Stop(stopTime)

		if err := o.Start(startTime); err != nil {
			return err
		}
		if err := o.makeKey(ctx); err != nil {
			return err
		}
		return inOrder(ctx, parts...)
	})
}

// enrolLoneOffice returns the node under dir, which does not run. It enrols one if there is none.
func enrolLoneOffice(ctx context.Context, exe, dir string) (*loneOffice, error) {
	free, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	addr, data := free.Addr().String(), filepath.Join(dir, "node")
	if _, err = os.Stat(data); errors.Is(err, os.ErrNotExist) {
		f := &fleet{dir: filepath.Join(dir, "directory")}
		err = errors.Join(f.enrolFolder(ctx, exe, data, addr), f.Close())
	}
	if err := errors.Join(err, free.Close()); err != nil {
		return nil, err
	}
	return &loneOffice{
		Name: "node", Exe: exe, Dir: data, Args: []string{
			"node", "serve", "--until-eof", "--data", data, "--listen", addr, "--http", addr,
		},
		base:   "http://" + addr + api.Base,
		client: loadClient(programClients),
	}, nil
}

// enrolFolder starts a directory with the province's tables, and makes a folder the node of a commune.
func (f *fleet) enrolFolder(ctx context.Context, exe, data, addr string) error {
	if err := f.openProvince(ctx, exe, builtin.Tables()); err != nil {
		return err
	}
	return f.enrolOffice(ctx, loneCode, data, addr)
}

// openProvince founds and starts the directory, and publishes tables there.
func (f *fleet) openProvince(ctx context.Context, exe string, tables server.Publication) error {
	if err := f.found(exe); err != nil {
		return err
	}
	if err := f.launch(ctx); err != nil {
		return err
	}
	return f.servers[0].tool.Post(ctx, "/publish", tables, nil)
}

func (f *fleet) enrolOffice(ctx context.Context, office directory.OfficeCode, data, addr string) error {
	token, err := f.token(ctx, office)
	if err != nil {
		return err
	}
	conn, err := net.ListenPacket("udp", "127.0.0.1:0")
	if err != nil {
		return err
	}
	e := nodeserver.Enrolment{Dir: data, Conn: conn, Token: token, Addr: addr, Portal: "http://" + addr}
	return nodeserver.Enrol(ctx, e)
}

func (o *loneOffice) makeKey(ctx context.Context) error {
	tool, err := adminsocket.NewClient(o.Dir)
	if err != nil {
		return err
	}
	var made nodeserver.ProgramKey
	err = tool.Post(ctx, "/program-key", apikey.Terms{
		Name: "motcua bench", Purpose: "to measure", Fields: []string{"civil_status"}, Roles: apikey.Roles(),
		Personal: apikey.PersonalAll, Until: directory.DateOf(time.Now()).AddDays(1),
	}, &made)
	o.key = made.Secret
	return err
}

// call sends one request under a token of its own, and decodes the answer unless out is nil.
func (o *loneOffice) call(ctx context.Context, method, path, body string, out any) error {
	r, err := http.NewRequestWithContext(ctx, method, o.base+path, bytes.NewBufferString(body))
	if err != nil {
		return err
	}
	r.Header.Set("Authorization", "Bearer "+o.key)
	r.Header.Set("Idempotency-Key", rand.Text())
	answer, err := o.client.Do(r)
	if err != nil {
		return err
	}
	defer answer.Body.Close()
	text, err := io.ReadAll(answer.Body)
	switch {
	case err == nil && answer.StatusCode >= http.StatusMultipleChoices:
		return fmt.Errorf("%s %s: %s", method, path, bytes.TrimSpace(text))
	case err != nil || out == nil:
		return err
	}
	return json.Unmarshal(text, out)
}

const birthRegistration = `{"procedure": "1.001193", "channel": "assisted",
"applicant": {"name": "Người nộp thử", "identity": "056190%06d"},
"answers": {"child_name": "Trẻ thử", "child_born": "2025-01-02", "child_sex": "female", "ethnicity": "Kinh",
"child_birthplace": "Trạm y tế xã", "mother_name": "Người nộp thử", "declaration": true}}`

// clerk takes dossiers through their life, one signed event at a time.
type clerk struct {
	office   *loneOffice
	dossiers []string // the ids of all that it has handed in
	writes   int
}

// write does the next act: it hands a dossier in, finishes its first step, or withdraws it.
func (c *clerk) write(ctx context.Context) (err error) {
	actOnLast := func(act, body string) error {
		return c.office.call(ctx, http.MethodPost, "/dossiers/"+c.dossiers[len(c.dossiers)-1]+"/"+act, body, nil)
	}
	switch c.writes % 3 {
	case 0:
		var made struct{ ID string }
		body := fmt.Sprintf(birthRegistration, len(c.dossiers))
		if err = c.office.call(ctx, http.MethodPost, "/dossiers", body, &made); err == nil {
			c.dossiers = append(c.dossiers, made.ID)
		}
	case 1:
		err = actOnLast("step", `{"step": "appraise", "note": "Đã đối chiếu sổ hộ tịch."}`)
	default:
		err = actOnLast("stop", `{"cause": "withdrawn", "reason": "Người nộp xin rút."}`)
	}
	if c.writes++; err != nil {
		c.writes = 0 // the act may have been done or not: begin another dossier
	}
	return err
}
