package bankfeed

import (
	"encoding/json"
	"time"

	"motcua/directory"
)

const (
	sweepEvery = 30 * time.Minute
	lateDays   = 3  // by which a bank may report a transaction late
	flawDays   = 31 // for which one that cannot be read is tried again
)

// cursor is where the reading stands. It is stored with the transfers that it has passed.
type cursor struct {
	From   directory.Date `json:"from"`             // the first day that is read
	Swept  int64          `json:"swept,omitempty"`  // when the last sweep began, Unix seconds
	Page   int            `json:"page,omitempty"`   // the next one of the sweep under way; 0 for none
	Newest bool           `json:"newest,omitempty"` // the first page is read before that
	// Flaw is that of the last page with one. Flawed says that the last sweep, or the time since, had such a page.
	Flaw   string `json:"flaw,omitempty"`
	Flawed bool   `json:"flawed,omitempty"`
}

// readCursor begins with today if there is no cursor. Earlier money was recorded by the desk, or comes by a statement.
func readCursor(s string, now time.Time) (c cursor) {
	if json.Unmarshal([]byte(s), &c) != nil || c.From.Time().IsZero() {
		return cursor{From: directory.DateOf(now)}
	}
	return c
}

func (c cursor) String() string {
	b, _ := json.Marshal(c)
	return string(b)
}

// page is the one to read, from 1.
func (c cursor) page() int {
	if c.Page == 0 || c.Newest {
		return 1
	}
	return c.Page
}

// after returns the cursor that follows the page with a number.
func (c cursor) after(number int, p page, now time.Time) cursor {
	if p.flaw != "" {
		c.Flaw, c.Flawed = p.flaw, true
	}
	switch {
	case c.Page > 0 && number == 1:
		c.Newest = false
		return c
	case c.Page == 0 && now.Sub(time.Unix(c.Swept, 0)).Abs() < sweepEvery:
		return c
	case c.Page == 0:
		c.Swept, c.Flawed = now.Unix(), p.flaw != ""
	}
	if p.more {
		c.Page, c.Newest = number+1, number > 1
		return c
	}
	c.Page, c.Newest = 0, false
	back := flawDays
	if !c.Flawed {
		back, c.Flaw = lateDays, ""
	}
	c.From = max(c.From, directory.DateOf(time.Unix(c.Swept, 0).AddDate(0, 0, -back)))
	return c
}
