package workday

import (
	"context"
	"crypto/rand"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"
)

// ScanPages is how many pages the scan of [Clerks] has.
const ScanPages = 10

const (
	maritalStatus = "1.004873" // the commune drafts and signs its result
	counterPath   = "/vi/desk/counter"
	certifyPath   = "/vi/desk/certify"
	signingPath   = "/vi/desk/signing"
)

// round is one person's dossier from the counter to its result, and one submission from the portal.
type round struct {
	*Clerks
	card, submission string
	dossier, online  string // their addresses at the desk
}

type job struct {
	name string
	do   func(*round, context.Context)
}

func jobs() []job {
	return []job{
		{"certify a copy", (*round).certify},
		{"receive at the counter", (*round).receiveAndPrint},
		{"scan the papers", (*round).scanPapers},
		{"accept a submission", (*round).accept},
		{"ask for a paper", (*round).ask},
		{"find a dossier", (*round).find},
		{"read the papers", (*round).read},
		{"draft the result", (*round).propose},
		{"sign the result", (*round).sign},
		{"return the result", (*round).giveBack},
	}
}

// Jobs names the jobs of a round, in their order.
func Jobs() (names []string) {
	for _, j := range jobs() {
		names = append(names, j.name)
	}
	return names
}

func (x *round) certify(ctx context.Context) {
	b := x.clerk
	b.do(ctx, certifyPath, "identity", nextCard())
	b.send(ctx, certifyPath, "p1-paper", "Học bạ", "p1-pages", "2", "p1-copies", "3")
	if strings.Contains(b.page.Body, `name="copies-last"`) { // the first entry of the book, and the first receipt
		b.send(ctx, certifyPath, "copies-last", "0", "series", "AA/26", "number", "1")
	}
	b.send(ctx, certifyPath)
	b.sees("Bản sao: số")
	b.open(ctx, b.link("a", "href", certifyPath+"/print"))
}

// maritalAnswers are what the form asks beyond an identity card. The names of its controls have a prefix.
func maritalAnswers(prefix string) (typed []string) {
	typed = []string{"requester.relation", "self", "status", "never", "purpose", "loan", "declaration", "true"}
	for _, who := range []string{"requester.", "person."} {
		typed = append(typed, who+"born", "01/01/1985", who+"sex", "female", who+"ethnicity", "Kinh",
			who+"nationality", "Việt Nam", who+"residence.street", "Thôn An Ninh", who+"residence.commune", "22651")
	}
	for i := 0; i < len(typed); i += 2 {
		typed[i] = prefix + typed[i]
	}
	return typed
}

func (x *round) receive(ctx context.Context) {
	b := x.clerk
	b.do(ctx, counterPath, "identity", x.card, "q", maritalStatus)
	b.send(ctx, counterPath, append(maritalAnswers("form-"), "look", "1")...)
	b.send(ctx, counterPath, "confirm", "store")
	b.sees("Đã tiếp nhận")
	x.dossier = path.Dir(b.link("a", "href", "/scan"))
}

func (x *round) receiveAndPrint(ctx context.Context) {
	x.receive(ctx)
	x.clerk.open(ctx, x.clerk.link("a", "href", "paper=80"))
}

// ownScan differs from every other, so that no cache has its pages.
func ownScan(scan []byte) []byte { return slices.Concat(scan, []byte("%"+rand.Text()+"\n")) }

func (x *round) scanPapers(ctx context.Context) {
	b, at := x.clerk, x.dossier+"/scan"
	b.open(ctx, at)
	x.Scans = append(x.Scans, x.together(func() {
		b.upload(ctx, at, "file", ownScan(x.scan), "do", "add")
		b.pictures(ctx, ScanPages)
	}))
	b.send(ctx, at, "do", "save", "paper", "request")
	b.sees("Đã lưu giấy tờ vào hồ sơ")
}

func (x *round) accept(ctx context.Context) {
	b, at := x.clerk, "/vi/desk/submissions/"+x.submission
	b.open(ctx, "/vi/desk")
	b.open(ctx, at)
	b.send(ctx, at+"/accept")
	b.sees("Đã tiếp nhận")
	x.online = path.Dir(b.link("a", "href", "/ask"))
}

func (x *round) ask(ctx context.Context) {
	x.clerk.do(ctx, x.online+"/ask", "paper-request", "Tờ khai chưa có chữ ký")
	x.clerk.sees("Chờ bổ sung")
}

func (x *round) find(ctx context.Context) {
	b := x.clerk
	b.open(ctx, "/vi/desk")
	b.send(ctx, "/vi/desk/find", "find", x.card)
	b.open(ctx, b.link("a", "href", x.dossier))
}

// openScan waits for the viewer of the page, with its first page and all thumbnails.
func (x *round) openScan(ctx context.Context) time.Duration {
	b := x.clerk
	viewer := b.link("iframe", "src", "/desk/view/")
	return x.together(func() {
		b.open(ctx, viewer)
		b.pictures(ctx, ScanPages+1)
	})
}

func (x *round) read(ctx context.Context) {
	b := x.clerk
	x.Scans = append(x.Scans, x.openScan(ctx))
	for page := 2; page <= 3; page++ {
		b.open(ctx, b.link("a", "href", fmt.Sprintf("&page=%d&", page)))
		b.pictures(ctx, ScanPages+1)
	}
}

func (x *round) propose(ctx context.Context) {
	b, at := x.clerk, x.dossier+"/draft"
	b.open(ctx, at)
	b.send(ctx, at+"?propose", "field-time", "now")
	b.sees("Đã trình ký")
}

func (x *round) sign(ctx context.Context) {
	x.signatory.open(ctx, signingPath)
	x.signatory.open(ctx, signingPath+"?all")
	x.signTicked(ctx, 1)
}

func (x *round) signTicked(ctx context.Context, n int) {
	x.signatory.send(ctx, signingPath, "pin", x.pin)
	x.signatory.sees(fmt.Sprintf("Đã ký %d quyết định", n))
}

func (x *round) giveBack(ctx context.Context) {
	x.clerk.do(ctx, x.dossier+"/return", "method", "desk", "reason", "Được miễn lệ phí")
	x.clerk.sees("Đã trả kết quả")
}
