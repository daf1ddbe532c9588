package mail

import (
	"context"
	"net/http"
	"path/filepath"
	"sync"
	"time"

	"golang.org/x/time/rate"

	"motcua/directory"
	"motcua/node/mail/sms"
)

// pace is the least time between two notices over one line: what comes in a burst is easily taken for spam.
const pace = time.Second

// Post opens the ways that the settings of the moment have. The zero value has none.
type Post struct {
	// Up tells whether the office's line is up, as far as drills go; nil: always.
	Up func() bool
	// Hasty leaves out the pause between two notices, for tests.
	Hasty bool
	// Dir is the folder in which Zalo's tokens are kept.
	Dir string
	// Transport stands in for the network to the gateway in tests; nil is right.
	Transport http.RoundTripper

	mu       sync.Mutex
	settings Settings
	tokens   *sms.Tokens
}

func (p *Post) zaloTokens() *sms.Tokens {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.tokens == nil {
		p.tokens = &sms.Tokens{Path: filepath.Join(p.Dir, "zalo.json")}
	}
	return p.tokens
}

// Set puts settings in force that are valid.
func (p *Post) Set(s Settings) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.settings = s
}

// Settings are those in force.
func (p *Post) Settings() Settings {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.settings
}

// Takes tells whether news goes by a channel.
func (p *Post) Takes(c Channel, n News) bool { return p.Settings().Takes(c, n) }

// TakesAll is [Settings.TakesAll].
func (p *Post) TakesAll() bool { return p.Settings().TakesAll() }

// The hours of SMS. What was held up by a cut line would else wake people when it is back.
const (
	morning = 7
	evening = 21
)

// Rests tells until when nothing goes by a channel, the zero time where it may go now.
func (p *Post) Rests(c Channel, now time.Time) time.Time {
	g, at := p.Settings().SMS, now.In(directory.Zone)
	if c != SMS || g == nil || g.Night || at.Hour() >= morning && at.Hour() < evening {
		return time.Time{}
	}
	if at.Hour() >= evening {
		at = at.AddDate(0, 0, 1)
	}
	return time.Date(at.Year(), at.Month(), at.Day(), morning, 0, 0, 0, directory.Zone)
}

// Open opens a channel. It fails with ErrOff where it is not set up.
func (p *Post) Open(ctx context.Context, c Channel) (Line, error) {
	s := p.Settings()
	var open func(context.Context) (Line, error)
	switch {
	case c == Email && s.Mail != nil:
		open = s.Mail.open
	case c == SMS && s.SMS != nil:
		open = func(context.Context) (Line, error) { return p.openGateway(*s.SMS) }
	default:
		return nil, ErrOff
	}
	if p.Up != nil && !p.Up() {
		return nil, errDown
	}
	l, err := open(ctx)
	if err != nil || p.Hasty {
		return l, err
	}
	return &paced{l, rate.NewLimiter(rate.Every(pace), 1)}, nil
}

// paced is a line with a pause before every notice but the first.
type paced struct {
	Line
	turns *rate.Limiter
}

func (l *paced) Send(ctx context.Context, to string, n Notice) error {
	if err := l.turns.Wait(ctx); err != nil {
		return err
	}
	return l.Line.Send(ctx, to, n)
}
