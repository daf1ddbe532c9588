package model

import (
	"cmp"
	"slices"
)

// A Telling is what every page, paper and message says of a dossier, beside its due date and its fee.
type Telling struct {
	Outcome string // "approved" or "rejected" once that is signed, and else ""
	Turn    string // "applicant", "desk" or "signatory"; "" while the steps go on, and after the end
	Duty    bool   // the applicant is to pay the tax office
	Place   string // the office at whose desk the result is handed out
}

// Tell is for a dossier with at most one result.
func Tell(h History, p Position) Telling {
	out := Telling{Place: cmp.Or(h.Desk, h.Office)}
	switch p.Phase {
	case "done", "on_its_way", "returned":
		out.Outcome = "approved"
		if h.Rejects {
			out.Outcome = "rejected"
		}
	case "supplement":
		out.Turn = "applicant"
	case "unanswered":
		out.Turn = "desk"
	case "unsigned", "recalled":
		out.Turn = "signatory"
	case "waiting":
		if out.Duty = h.awaitsDuty(); out.Duty {
			out.Turn = "applicant"
		}
	}
	return out
}

// awaitsDuty tells whether the tax office has answered an office that has since neither seen the duty paid nor ended
// its part.
func (h History) awaitsDuty() (isSet bool) {
	asker := ""
	for _, e := range h.Events {
		endsPart := slices.Contains([]string{"called_off", "sent_back", "memo_returned"}, e.Event)
		switch {
		case e.Event == "duty_asked":
			asker, isSet = e.Office, false
		case e.Event == "answered" && e.Office == asker:
			isSet = true
		case e.Event == "duty_settled", endsPart && e.Office == asker:
			asker, isSet = "", false
		}
	}
	return isSet
}
