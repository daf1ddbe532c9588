package attachment

import (
	"context"
	"crypto/rand"
	"errors"
	"io"
	"maps"
	"net/netip"
	"slices"
	"sync/atomic"
	"time"

	"motcua/crypto/digest"
	"motcua/node/dossier"
)

// LinkLife is how long a phone's link is open.
const LinkLife = 10 * time.Minute

// What may be sent through one link, whether it is taken or not.
const (
	linkFiles = dossier.MaxScanPages
	linkBytes = 2 * trayBytes
)

// Why a phone is not let in.
var (
	ErrNoLink  = errors.New("the link has expired, was closed, or never was")
	ErrOutside = errors.New("the phone is not on the office's network")
)

// Link lets a phone add pages to one tray.
type Link struct {
	Token string // 128 random bits
	Until time.Time

	tray         *Tray
	officer      netip.Addr
	holds        *func() bool // a pointer, so that Link stays comparable as released
	files, bytes atomic.Int64
}

// OpenLink opens a link in the place of the tray's last one. Officer is where the officer's request came from.
func (t *Tray) OpenLink(officer netip.Addr) *Link {
	return t.OpenLinkWhile(officer, func() bool { return true })
}

// OpenLinkWhile is OpenLink for a link that closes once holds is false: when its officer may not scan any more.
func (t *Tray) OpenLinkWhile(officer netip.Addr, holds func() bool) *Link {
	t.CloseLink()
	l := &Link{Token: rand.Text(), Until: t.room.Now().Add(LinkLife), tray: t, officer: officer, holds: &holds}
	t.room.mu.Lock()
	defer t.room.mu.Unlock()
	if t.room.links == nil {
		t.room.links = map[digest.Digest]*Link{}
	}
	t.room.links[digest.Of([]byte(l.Token))] = l
	return l
}

// CloseLink closes the tray's link. Its pages stay.
func (t *Tray) CloseLink() {
	t.room.mu.Lock()
	defer t.room.mu.Unlock()
	now := t.room.Now()
	maps.DeleteFunc(t.room.links, func(_ digest.Digest, l *Link) bool { return l.tray == t || !now.Before(l.Until) })
}

// linkOf is called with ts.mu held.
func (ts *Trays) linkOf(t *Tray) *Link {
	for _, l := range ts.links {
		if l.tray == t && ts.Now().Before(l.Until) {
			return l
		}
	}
	return nil
}

// isOpen closes a link that does not hold, and tells whether it is open. L may be nil. It is called without a lock.
func (l *Link) isOpen() bool {
	if l == nil {
		return false
	}
	holds, room := (*l.holds)(), l.tray.room
	room.mu.Lock()
	defer room.mu.Unlock()
	if !holds {
		delete(room.links, digest.Of([]byte(l.Token)))
	}
	return room.linkOf(l.tray) == l
}

// Link finds an open link for a phone. That must have a private address, or one in the officer's network.
func (ts *Trays) Link(token string, phone netip.Addr) (*Link, error) {
	ts.mu.Lock()
	l := ts.links[digest.Of([]byte(token))]
	ts.mu.Unlock()
	if !l.isOpen() {
		return nil, ErrNoLink
	}
	bits := 64
	if l.officer.Is4() {
		bits = 24
	}
	network := netip.PrefixFrom(l.officer, bits)
	if !phone.IsPrivate() && !phone.IsLoopback() && !phone.IsLinkLocalUnicast() && !network.Contains(phone) {
		return nil, ErrOutside
	}
	return l, nil
}

// Add is [Tray.AddFile] for the phone.
func (l *Link) Add(ctx context.Context, r io.Reader) error {
	if l.files.Add(1) > linkFiles {
		return ErrFull
	}
	_, err := l.tray.add(ctx, linkReader{r, l}, &source{way: dossier.FromPhone, link: l})
	return err
}

// linkReader counts a file while it comes, and stops it when the link is closed.
type linkReader struct {
	r    io.Reader
	link *Link
}

func (r linkReader) Read(p []byte) (int, error) {
	n, err := r.r.Read(p)
	if r.link.bytes.Add(int64(n)) > linkBytes {
		return 0, ErrFull
	}
	if err == io.EOF && !r.link.isOpen() {
		return 0, ErrNoLink
	}
	room := r.link.tray.room
	room.mu.Lock()
	defer room.mu.Unlock()
	if room.linkOf(r.link.tray) != r.link {
		return 0, ErrNoLink
	}
	return n, err
}

// Pages are those in the tray that came through this link.
func (l *Link) Pages() []Page {
	l.tray.mu.Lock()
	defer l.tray.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(l.tray.pages), func(p Page) bool { return p.from.link != l })
}

// Remove takes back a page that came through this link.
func (l *Link) Remove(id string) {
	l.tray.Remove(func(p Page) bool { return p.ID == id && p.from.link == l })
}

// Close closes the link. Its pages stay.
func (l *Link) Close() { l.tray.CloseLink() }
