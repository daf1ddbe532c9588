package present

import (
	"slices"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/headline"
	"motcua/node/dossier/label"
	"motcua/node/dossier/overview"
	"motcua/node/dossier/status"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// StatusWords tell an applicant, or whoever tracks a dossier, where it stands at this moment, what that means, and
// what to do. They do not tell a grant from a refusal.
func StatusWords(c *site.Request, s status.Summary) i18n.StateWords {
	return label.Summary(c.Lang, s.At(c.Now()).AtOneDoor())
}

// StatusTag tells staff where a dossier stands at this moment.
func StatusTag(c *site.Request, s status.Summary) ui.Tag {
	words := label.Summary(c.Lang, s.At(c.Now()))
	return ui.Tag{Label: words.Label, Tone: words.Tone}
}

// HeadlineTag puts a headline into words.
func HeadlineTag(c *site.Request, h headline.Headline) ui.Tag {
	return ui.Tag{Label: h.In(c.Lang), Tone: h.Tone}
}

// LineDetail is what a line of an applicant's list says beside its headline: the last day for a reply, or where the
// dossier goes on.
func LineDetail(c *site.Request, t query.Track, h headline.Headline) string {
	if h.Kind == headline.Send && !t.Due.IsZero() {
		return ReplyLabel(c, t.Due) + " " + c.Lang.Date(t.Due)
	}
	return label.Continuation(c.Lang, t.Summary())
}

// HolderName names who has a dossier, or had it last. Last is the node at which it is, with its name at that time.
// The result is "" where the dossier is out on paper, and it is not known with whom.
func HolderName(c *site.Request, s status.Summary, last overview.Ref) string {
	switch holder := s.Holder; {
	case holder.Body != "":
		return holder.Body
	case s.Phase.Ended(), holder.Office == string(last.Code):
		return c.OfficeName(last)
	case holder.Office == "":
		return ""
	default:
		return c.Lookup.OfficeName(c, directory.OfficeCode(holder.Office))
	}
}

// EndReason is why a dossier has no result: the office's ground, if it stopped it, and the words that were given.
func EndReason(l i18n.Lang, v query.Dossier) string {
	if next := label.Continuation(l, v.Summary()); next != "" {
		return next
	}
	if slices.Contains(dossier.Grounds(), v.Cause) {
		return i18n.Upper(CauseWords(l, v.Cause)) + ". " + v.Reason
	}
	return v.Reason
}
