package present

import (
	"strings"

	"motcua/node/dossier"
	"motcua/node/internal/certification/certbook"
	"motcua/node/internal/ui"
	"motcua/node/text"
	"motcua/node/view"
)

// Standing words the state of a dossier. A certification that is unsigned, void or unknown does not read as returned.
// A dossier with a [dossier.State.GoesOn] does not read as stopped.
func Standing(l text.Lang, s dossier.Status, books certbook.State, goesOn string) text.StateWords {
	if goesOn != "" {
		return text.StateWords{
			Label: l.T("entered.state"), Means: GoesOn(l, goesOn), Do: l.T("entered.follow"), Tone: text.Info,
		}
	}

	label := certbook.LabelKey(books)
	switch books {
	case certbook.Unsigned:
		return text.StateWords{
			Label: l.T(label), Means: l.T("certify.waits_means"), Do: l.T("certify.ask_desk"), Tone: text.Wait,
		}
	case certbook.Void:
		return text.StateWords{
			Label: l.T(label), Means: l.T("certify.void_means"), Do: l.T("certify.ask_desk"), Tone: text.Bad,
		}
	case certbook.Unknown:
		return text.StateWords{
			Label: l.T(label), Means: l.T("untold.means"), Do: l.T("untold.do"), Tone: text.Quiet,
		}
	}
	return l.State(s)
}

// TrackStanding is the [Standing] of a track, whose office may not have answered.
func TrackStanding(l text.Lang, t view.Track) text.StateWords {
	fromOffice := t.Source == view.FromHolder || t.Source == view.FromCentre
	if fromOffice || t.Certification != "" || t.GoesOn != "" {
		return Standing(l, t.Status, t.Certification, t.GoesOn)
	}
	return bareStanding(l, t.Status)
}

// DossierStanding is the [Standing] of a dossier, of which only the last status may be known.
func DossierStanding(l text.Lang, v view.Dossier) text.StateWords {
	if v.LastStateOnly && v.Cause == 0 {
		return bareStanding(l, v.Status)
	}
	return Standing(l, v.Status, v.Certification(), v.GoesOn())
}

// bareStanding gives no advice that rests on the outcome: an unsigned certification has the status "returned" too,
// and a dossier that goes on in another system has "stopped".
func bareStanding(l text.Lang, s dossier.Status) text.StateWords {
	words := l.State(s)
	if s == dossier.StatusReturned || s == dossier.StatusStopped {
		words.Do = l.T("untold.do")
	}
	return words
}

// GoesOn translates a [dossier.State.GoesOn], which chains record in Vietnamese. Any other text stays as it is.
func GoesOn(l text.Lang, recorded string) string {
	rest, entered := strings.CutPrefix(recorded, "Đã nhập vào ")
	system, code, hasCode := strings.Cut(rest, " với mã ")
	if !entered || !hasCode {
		return recorded
	}
	return l.T("entered.reason", system, strings.TrimSuffix(code, "."))
}

// UnlessUnsigned is a tag of the desk, or else says that the dossier's result waits to be signed by hand.
func UnlessUnsigned(l text.Lang, tag ui.Tag, unsigned bool) ui.Tag {
	if unsigned {
		return ui.Tag{Label: l.T("by_hand.state"), Tone: text.Wait}
	}
	return tag
}

// UnlessChanged is a tag, or else says that the dossier of the code changedTo has taken this one's place.
func UnlessChanged(l text.Lang, tag ui.Tag, changedTo string) ui.Tag {
	if changedTo != "" {
		return ui.Tag{Label: l.T("change.state"), Tone: text.Quiet}
	}
	return tag
}

// StandingTag is the label of [Standing].
func StandingTag(l text.Lang, s dossier.Status, books certbook.State, goesOn string) ui.Tag {
	words := Standing(l, s, books, goesOn)
	return ui.Tag{Label: words.Label, Tone: words.Tone}
}
