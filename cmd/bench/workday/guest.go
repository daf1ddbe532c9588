package workday

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"path"
	"time"
)

// Guest is somebody at a portal without an account.
type Guest struct {
	browser *browser
	draft   string
}

// BeginDraft has a new guest begin a draft for an office on this machine. Each comes from a loopback address of her
// own, for an office admits few guests from one.
func BeginDraft(ctx context.Context, o *Office) (*Guest, error) {
	n, home := visitors.Add(1), *o
	from := net.Dialer{LocalAddr: &net.TCPAddr{IP: net.IPv4(127, 1, byte(n/250), byte(1+n%250))}}
	home.Transport = &http.Transport{DialContext: from.DialContext, IdleConnTimeout: time.Second}
	b := home.newBrowser()
	b.do(ctx, "/vi/guest",
		"name", "Người Nộp Thử", "identity", fmt.Sprintf("0561859%05d", n), "phone", fmt.Sprintf("0905%06d", n))
	b.do(ctx, "/vi/procedures/"+maritalStatus+"/start", "office", string(o.Code))
	return &Guest{b, b.path}, b.err
}

func (g *Guest) attach(ctx context.Context, file []byte) {
	g.browser.open(ctx, g.draft+"/papers")
	g.browser.upload(ctx, g.draft+"/papers", "file-request", ownScan(file), "requirement", "request")
}

// UploadAndRemove attaches a file to the draft and takes it out again, which a stranger can do for ever.
func (g *Guest) UploadAndRemove(ctx context.Context, file []byte) error {
	b := g.browser
	g.attach(ctx, file)
	b.send(ctx, g.draft+"/papers", "remove", between(b.page.Body, `name="remove" value="`, `"`))
	return b.err
}

// Submit fills the draft in, attaches a file, and returns the code of the submission.
func (g *Guest) Submit(ctx context.Context, file []byte) (string, error) {
	b := g.browser
	b.do(ctx, g.draft+"/form", maritalAnswers("")...)
	g.attach(ctx, file)
	b.open(ctx, g.draft+"/check")
	if b.send(ctx, g.draft+"/submit"); b.err == nil && path.Dir(b.path) != "/vi/submissions" {
		return "", fmt.Errorf("%s%s is not handed in: %.900s", b.portal, g.draft, b.text())
	}
	return path.Base(b.path), b.err
}
