package catalogue

import (
	"motcua/directory"
)

// Renew prepares the procedures that a program carries for a directory in which an earlier program published them with
// another form or route. A published version never changes, so each comes as the next version, from a day on. One that
// the province has changed or withdrawn since is left out. All other procedures are returned as they are.
func Renew(carried []directory.Procedure, t Tables, from directory.Date) (out []directory.Procedure) {
	lives := t.lives()
	for _, p := range carried {
		if len(lives[p.Code]) == 0 {
			p.Version += t.VersionFloor
		}

		old := lives[p.Code].version(p.Version)
		if old.Version == 0 && p.Version <= t.VersionFloor { // it was added after a restore, under another number
			continue
		}
		wasCarried := old.Version > 0 && old.Decision == p.Decision && old.Valid == p.Valid
		if !wasCarried || len(Diff(old, p, t)) == 0 {
			out = append(out, p)
			continue
		}
		if _, ended := t.withdrawn(old, "9999-12-31"); !ended && lives[p.Code].newest().Version == old.Version {
			p.Version, p.Valid.From = t.NextVersion(old.Version), max(from, p.Valid.From)
			out = append(out, p)
		}
	}
	return out
}
