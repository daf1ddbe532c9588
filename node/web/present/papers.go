package present

import (
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/correction"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/evidence"
	"motcua/node/dossier/overview"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// HandedWords describes a paper that was handed in, a line for each detail.
func HandedWords(l i18n.Lang, h dossier.Handed) string {
	return strings.Join(correction.PaperWords(l, h), "\n")
}

// ReceivedPaper is how a paper of the procedure was received on paper; false if it was not.
func ReceivedPaper(v query.Dossier, requirement string) (dossier.Handed, bool) {
	for _, h := range v.Details().Papers {
		if h.Requirement == requirement {
			return h, true
		}
	}
	return dossier.Handed{}, false
}

// CountNames are the suffixes of a paper's three count fields, and of the keys of their labels.
var CountNames = [3]string{"originals", "certified", "plain"}

// PaperSlots puts files with the papers they answer, and those that answer none at the end. Where link is nil files
// are named but not linked.
func PaperSlots(
	c *site.Request, rs []directory.Requirement, files []overview.File, link func(digest.Digest) string,
) (out []ui.Slot) {
	for _, r := range rs {
		s := ui.Slot{
			ID: r.ID, Name: c.In(r.Name), Count: CopiesWords(c.Lang, r), Note: c.In(r.Note), Optional: r.Optional,
		}
		for _, f := range files {
			if f.Requirement == r.ID {
				s.Files = append(s.Files, FileRow(c, f, link))
			}
		}
		out = append(out, s)
	}
	other := ui.Slot{ID: "other", Name: c.Lang.T("papers.others"), Optional: true}
	for _, f := range files {
		if f.Requirement == "" {
			other.Files = append(other.Files, FileRow(c, f, link))
		}
	}
	if len(other.Files) > 0 {
		out = append(out, other)
	}
	return out
}

// FileRow makes the row of a file in a list. If link is nil, the row has no link.
func FileRow(c *site.Request, f overview.File, link func(digest.Digest) string) ui.Download {
	out := ui.Download{File: f, Type: site.FileKinds[f.MediaType], Detail: scanLine(c.Lang, f.Scan)}
	out.Unscanned = !f.Lost && c.Unscanned(f.Blob)
	out.Worth.Standing = PaperWords(c.Lang, f)
	if link != nil {
		out.URL = link(f.Blob)
	}
	return out
}

// PaperWords says what the file of a valid result or memo on paper is worth. It returns "" for any other file.
func PaperWords(l i18n.Lang, f overview.File) string {
	switch {
	case f.Requirement == dossier.MemoPrint:
		return l.T("memo.is_print")
	case f.Requirement == dossier.MemoCopy, f.Requirement == dossier.PaperCopy && f.Amended.IsZero():
		return l.T("by_hand.is_copy")
	case !f.OnPaper() || !f.Amended.IsZero():
		return ""
	case f.Unsigned:
		return l.T("by_hand.is_unsigned")
	case f.Requirement == dossier.PaperScan:
		return l.T("by_hand.is_scan")
	}
	return l.T("by_hand.is_print")
}

// FileRows is [FileRow] for several files.
func FileRows(c *site.Request, fs []overview.File, link func(digest.Digest) string) (out []ui.Download) {
	for _, f := range fs {
		out = append(out, FileRow(c, f, link))
	}
	return out
}

// CopiesWords says how many originals and copies are wanted.
func CopiesWords(l i18n.Lang, r directory.Requirement) string {
	var parts []string
	if r.Originals > 0 {
		parts = append(parts, l.N("paper.originals", int(r.Originals)))
	}
	if r.Copies > 0 {
		parts = append(parts, l.N("paper.copies", int(r.Copies)))
	}
	if len(parts) == 0 {
		return l.T("paper.any")
	}
	return i18n.Address(parts...)
}

// AmendedWords warns that a result was amended after it was issued. It returns "" if it was not.
func AmendedWords(l i18n.Lang, f overview.File) string {
	if f.Amended.IsZero() {
		return ""
	}
	return evidence.Standing{Amended: f.Amended}.Words(l)
}

// ResultRows lists the results of a dossier: with a proof where they hold, and else with the reason why not.
func ResultRows(c *site.Request, v query.Dossier, link func(digest.Digest) string) []ui.Download {
	rows := FileRows(c, v.Results, link)
	for i, f := range rows {
		if rows[i].Worth.Warning = AmendedWords(c.Lang, f.File); f.Amended.IsZero() {
			rows[i].Worth.Checks = !f.OnPaper()
			if !f.OfSheet() {
				rows[i].Worth.Proof = f.URL + "/proof"
			}
		} else if e := slices.IndexFunc(v.History, func(e overview.Event) bool {
			return (e.Kind.Amends() || e.Kind.Undoes()) && int64(e.At) == f.Amended.At
		}); e >= 0 {
			rows[i].Worth.Standing = c.Lang.T("label.reason") + ": " + v.History[e].Note
		}
	}
	return rows
}

// scanLine sums up a scan in a list of files.
func scanLine(l i18n.Lang, s *overview.Scan) string {
	if s == nil {
		return ""
	}
	pages := ""
	if s.Pages > 0 {
		pages = l.N("scan.page_count", s.Pages)
	}
	return i18n.Address(pages, s.Number, OptionalDay(l, s.Date), s.Issuer, s.Owner, l.T("scan.by")+": "+s.By)
}
