package workday

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

// Waits are the times that people have waited for their pages.
type Waits struct {
	Requests []Request                  // all but those for the scans below
	Jobs     map[string][]time.Duration // all waits of a job together, by its name in [Jobs]
	Scans    []time.Duration            // from sending a scan, or opening it, until all its pages are seen
	Filed    []time.Duration            // the same for a scan from the portal, of which the node has drawn nothing yet
}

// Request is a page, or a form with the page that follows, or the pictures of a page.
type Request struct {
	Route string
	Took  time.Duration
}

// Clerks are a clerk and a signatory at their browsers. They are not safe for concurrent use.
type Clerks struct {
	Waits

	clerk, signatory *browser
	pin              string
	scan             []byte
	job              time.Duration // waited in the job at hand
}

// visitors counts the people who have come to any counter, so that each has an identity number of her own.
var visitors atomic.Int64

// SignInClerks signs in mc.SLUG, who has the roles of desk and specialist, and the signatory cv.SLUG. Scan is the PDF
// that every dossier gets.
func SignInClerks(ctx context.Context, o *Office, password, pin string, scan []byte) (*Clerks, error) {
	c := &Clerks{clerk: o.newBrowser(), signatory: o.newBrowser(), pin: pin, scan: scan}
	c.clerk.do(ctx, "/vi/desk/sign-in", "login", "mc."+o.Slug, "password", password)
	c.signatory.do(ctx, "/vi/desk/sign-in", "login", "cv."+o.Slug, "password", password)
	c.clerk.waited, c.signatory.waited = c.noteRequest, c.noteRequest
	c.Take()
	return c, c.err()
}

func (c *Clerks) err() error { return cmp.Or(c.clerk.err, c.signatory.err) }

func (c *Clerks) noteRequest(r Request) { c.Requests, c.job = append(c.Requests, r), c.job+r.Took }

// Take returns the waits so far, and begins anew.
func (c *Clerks) Take() (w Waits) {
	w, c.Waits = c.Waits, Waits{Jobs: map[string][]time.Duration{}}
	return w
}

// together makes one wait of all requests that f sends.
func (c *Clerks) together(f func()) time.Duration {
	requests, before := len(c.Requests), c.job
	f()
	c.Requests = c.Requests[:requests]
	return c.job - before
}

// Round does each of the ten jobs once. Submission is the code of one that waits at the desk. At last the clerk
// opens its scan.
func (c *Clerks) Round(ctx context.Context, submission string) error {
	x := &round{Clerks: c, submission: submission, card: nextCard()}
	for _, job := range jobs() {
		c.job = 0
		if job.do(x, ctx); c.err() != nil {
			return fmt.Errorf("%s: %w", job.name, c.err())
		}
		c.Jobs[job.name] = append(c.Jobs[job.name], c.job)
	}
	c.together(func() { c.clerk.open(ctx, x.online) })
	c.Filed = append(c.Filed, x.openScan(ctx))
	return c.err()
}

// SignMany proposes so many results, and returns how long the signatory waits after the PIN for all of them.
func (c *Clerks) SignMany(ctx context.Context, n int) (time.Duration, error) {
	x := &round{Clerks: c}
	c.together(func() {
		for range n {
			x.card = nextCard()
			x.receive(ctx)
			x.propose(ctx)
		}
		c.signatory.open(ctx, signingPath+"?all")
	})
	took := c.together(func() { x.signTicked(ctx, n) })
	return took, c.err()
}

// nextCard is what a scanner types for the identity card of somebody new.
func nextCard() string {
	return fmt.Sprintf("056185%06d||Nguyễn Thị Thử|01011985|Nữ|Thôn An Ninh, Diên Khánh|15042021", visitors.Add(1))
}

// sees fails unless the page has some words: a form that comes back with a fault would be quick.
func (b *browser) sees(words string) {
	if b.err == nil && !strings.Contains(b.text(), words) {
		b.err = fmt.Errorf("%s%s does not say %q: %.900s", b.portal, b.path, words, b.text())
	}
}

// link is the first address on the page, in an attribute of a tag, that contains a part.
func (b *browser) link(tag, attribute, part string) string {
	all := b.page.Root().Addresses(tag, attribute, part)
	if len(all) > 0 {
		return all[0]
	}
	b.err = cmp.Or(b.err, fmt.Errorf("%s%s does not lead to %s: %.300s", b.portal, b.path, part, b.text()))
	return ""
}

// picturesAtOnce is how many requests a browser has under way to one host.
const picturesAtOnce = 6

// pictures loads the pictures of the page that are not kept in a cache, and fails if they are fewer than some.
func (b *browser) pictures(ctx context.Context, atLeast int) {
	all := b.page.Root().Addresses("img", "src", "/desk/")
	if b.err == nil && len(all) < atLeast {
		b.err = fmt.Errorf("%s%s has %d pictures, not %d: %.300s", b.portal, b.path, len(all), atLeast, b.text())
	}
	if b.err != nil {
		return
	}
	var work sync.WaitGroup
	began, errs, turns := time.Now(), make([]error, len(all)), make(chan struct{}, picturesAtOnce)
	for i, path := range all {
		turns <- struct{}{}
		work.Go(func() { errs[i] = b.picture(ctx, path); <-turns })
	}
	work.Wait()
	b.waited(Request{routeOf("pictures of", b.path), time.Since(began)})
	b.err = errors.Join(errs...)
}

func (b *browser) picture(ctx context.Context, path string) error {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, b.portal+path, nil)
	if err != nil {
		return err
	}
	answer, err := b.client.Do(request)
	if err != nil {
		return err
	}
	defer answer.Body.Close()
	if kind := answer.Header.Get("Content-Type"); answer.StatusCode != http.StatusOK || kind != "image/jpeg" {
		return fmt.Errorf("GET %s: %s, %s", request.URL, answer.Status, kind)
	}
	_, err = io.Copy(io.Discard, answer.Body)
	return err
}
