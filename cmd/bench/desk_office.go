package bench

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/office"
	nodeserver "motcua/node/server"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/env"
)

// deskOffice is the node of a commune inside this process, with all its work in the background and its log. Its desks
// call it as the pages do.
type deskOffice struct {
	services  *office.Office
	dir       string
	directory *fleet
	officer   directory.Account
	stop      func() error
}

func openDeskOffice(ctx context.Context, exe, dir string) (*deskOffice, error) {
	conn, err := net.ListenPacket("udp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	o := &deskOffice{dir: filepath.Join(dir, "node"), directory: &fleet{dir: filepath.Join(dir, "directory")}}
	o.officer = directory.Account{ID: officerID(0), Kind: directory.Staff, Name: "Cán bộ thử"}
	o.officer.Grants = grantsAt(loneCode, directory.DeskOfficer, directory.Specialist, directory.Signatory)
	if err = o.directory.enrolFolder(ctx, exe, o.dir, conn.LocalAddr().String()); err == nil {
		err = o.run(ctx, conn)
	}
	if err != nil {
		conn.Close()
		return nil, errors.Join(err, o.directory.Close())
	}
	return o, nil
}

func (o *deskOffice) run(ctx context.Context, conn net.PacketConn) error {
	log, err := os.Create(filepath.Join(o.dir, "log"))
	if err != nil {
		return err
	}
	s, err := nodeserver.Open(nodeserver.Config{Dir: o.dir, Conn: conn, Log: slog.New(slog.NewTextHandler(log, nil))})
	if err != nil {
		return errors.Join(err, log.Close())
	}
	ctx, stop := context.WithCancel(ctx)
	ended := make(chan error, 1)
	go func() { ended <- s.Run(ctx) }()
	o.services, o.stop = s.Office(), func() error { stop(); return errors.Join(<-ended, log.Close()) }
	return nil
}

func (o *deskOffice) close() error { return errors.Join(o.stop(), o.directory.Close()) }

// guardianship is a procedure that a commune does alone: it accepts, appraises, decides and returns.
const guardianship = "1.004837"

// file has a citizen hand in a submission, and returns its code.
func (o *deskOffice) file(ctx context.Context, n int) (string, error) {
	who := archive{size: 3000}.applicant(n)
	c := env.Citizen{SignedInAt: loneCode,
		ID: directory.AccountID("c" + who.Identity), Kind: directory.Citizen, Login: who.Identity,
		Name: who.Name, Identity: who.Identity, Phone: who.Phone}
	draft, err := o.services.Drafts.Start(ctx, c, guardianship, loneCode)
	if err != nil {
		return "", err
	}
	problems, err := o.services.Drafts.SaveAnswers(ctx, c, draft, url.Values{
		"guardian_name": {who.Name}, "guardian_id": {who.Identity}, "ward_name": {"Trẻ thử"},
		"ward_born": {"20/11/2020"}, "kind": {"natural"}, "declaration": {"true"},
	})
	if err != nil || len(problems) > 0 {
		return "", errors.Join(err, fmt.Errorf("the form has the problems %v", problems))
	}
	return o.services.Drafts.Submit(ctx, c, draft, "vi")
}

// fileAll returns the codes of n submissions that wait at the desk.
func (o *deskOffice) fileAll(ctx context.Context, n, atOnce int) ([]string, error) {
	codes := make([]string, n)
	return codes, each(ctx, n, atOnce, func(i int) (err error) { codes[i], err = o.file(ctx, i); return err })
}

func (o *deskOffice) accept(ctx context.Context, submission string) (code string, err error) {
	return o.services.Acts.Accept(ctx, o.officer, submission, rand.Text())
}

// finish gives a submission its four events.
func (o *deskOffice) finish(ctx context.Context, submission string) error {
	code, err := o.accept(ctx, submission)
	if err != nil {
		return err
	}
	row, err := o.services.Ledger.RowByCode("bench", code, func(store.Row) bool { return true })
	if err != nil {
		return err
	}
	result := &blob.Upload{Name: "ket-qua.pdf", Body: strings.NewReader("%PDF-1.7\n1 0 obj\n<<>>\nendobj\n%%EOF\n")}
	return errors.Join(
		o.services.Acts.FinishStep(ctx, o.officer, row.Chain, "Đã đối chiếu.", rand.Text()),
		o.services.Acts.Decide(ctx, o.officer, row.Chain, dossier.Approved, "", result, rand.Text()),
		o.services.Acts.Return(ctx, o.officer, row.Chain, "desk", rand.Text()),
	)
}

// awaitRest waits until the node has done what it does after acts, so that the peer has the machine for itself.
func awaitRest(ctx context.Context) {
	for range 50 {
		before, _ := processorOf(os.Getpid())
		pause(ctx, 100*time.Millisecond)
		if after, _ := processorOf(os.Getpid()); after-before <= tick {
			return
		}
	}
}
