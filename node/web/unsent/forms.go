package unsent

import (
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	"motcua/node/store/blob"
)

// Form is what somebody has sent. Its paths lie below the language.
type Form struct {
	Page   string // path of the page that shows the form
	Action string // path that the form was sent to
	Values url.Values
	Files  []blob.Upload
}

// The bounds of Forms.
const (
	formLife   = 12 * time.Hour
	shownLife  = 10 * time.Minute // once its owner has seen it: for a reload, or the other language
	ownerForms = 8                // the oldest gives way
	allText    = 16 << 20         // bytes; beyond them nothing more is kept
	formCost   = 4 << 10          // bytes that a form counts for beside its text
	valueCost  = 64               // and each of its values
)

// Forms keeps forms. The zero value is empty. It is safe for concurrent use.
type Forms struct {
	mu   sync.Mutex
	kept []keptForm // oldest first
}

type keptForm struct {
	Form
	owner Owner
	size  int
	until time.Time
}

// clone copies a form, so that it does not hold on to the whole request, and tells its size in bytes.
func (f Form) clone() (Form, int) {
	out := Form{strings.Clone(f.Page), strings.Clone(f.Action), url.Values{}, slices.Clone(f.Files)}
	size := formCost + len(f.Page) + len(f.Action)
	for name, values := range f.Values {
		for _, v := range values {
			out.Values.Add(strings.Clone(name), strings.Clone(v))
			size += valueCost + len(name) + len(v)
		}
	}
	for _, file := range f.Files {
		size += valueCost + len(file.Field) + len(file.Name)
	}
	return out, size
}

// Keep keeps a form in the place of the owner's earlier one of that page. It returns false if there is no room.
func (s *Forms) Keep(o Owner, f Form, now time.Time) bool {
	f, size := f.clone()
	s.mu.Lock()
	defer s.mu.Unlock()
	s.kept = slices.DeleteFunc(s.kept, func(k keptForm) bool {
		return !now.Before(k.until) || k.owner == o && k.Page == f.Page
	})
	var own []int
	total := size
	for i, k := range s.kept {
		if total += k.size; k.owner == o {
			own = append(own, i)
		}
	}
	if total > allText {
		return false
	}
	if len(own) >= ownerForms {
		s.kept = slices.Delete(s.kept, own[0], own[0]+1)
	}
	s.kept = append(s.kept, keptForm{f, Owner(strings.Clone(string(o))), size, now.Add(formLife)})
	return true
}

// Show returns the form that waits for an owner on a page. The caller must not change it.
func (s *Forms) Show(o Owner, page string, now time.Time) (Form, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for i, k := range s.kept {
		if k.owner != o || k.Page != page || !now.Before(k.until) {
			continue
		}
		if soon := now.Add(shownLife); soon.Before(k.until) {
			s.kept[i].until = soon
		}
		return k.Form, true
	}
	return Form{}, false
}

// Drop forgets the form of a page: its owner has sent it, or another one of that page.
func (s *Forms) Drop(o Owner, page string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.kept = slices.DeleteFunc(s.kept, func(k keptForm) bool { return k.owner == o && k.Page == page })
}
