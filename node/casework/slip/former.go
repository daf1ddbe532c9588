package slip

import (
	"slices"

	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/overview"
	"motcua/node/store/ledger"
)

// hidden stands in the place of a former person's name or number.
const hidden = "***"

// ReplacedAt is when a correction last gave a counter's dossier to another person, 0 for never. What was filed online
// stays with its filer.
func ReplacedAt(s *overview.Overview) overview.Millis {
	from := dossier.OwnFrom(s.Corrections)
	i := slices.IndexFunc(s.Corrections, func(c dossier.Correction) bool { return c.Seq == from })
	if i < 0 || s.Intake == nil {
		return 0
	}
	return overview.Millis(s.Corrections[i].At)
}

// HideMessages turns the messages from before a moment into empty marks, which no page shows. They keep their places,
// because answers and copies count them.
func HideMessages(all []overview.Message, before overview.Millis) []overview.Message {
	all = slices.Clone(all)
	for i, m := range all {
		if m.At < before {
			all[i] = overview.Message{ID: m.ID, Kind: action.MessageSettled, At: m.At, Office: m.Office, Seen: m.Seen}
		}
	}
	return all
}

// HideFormerPerson takes out of the applicant's sheet what it said of somebody whom a correction has replaced.
func HideFormerPerson(s *overview.Overview) {
	from := dossier.OwnFrom(s.Corrections)
	if from == 0 {
		return
	}

	isEarlier := func(c dossier.Correction) bool { return c.Seq < from }
	s.Corrections = slices.DeleteFunc(slices.Clone(s.Corrections), isEarlier)
	first := &s.Corrections[0]
	first.Was = first.Now
	first.Was.Applicant.Name, first.Was.Applicant.Identity = hidden, hidden

	s.LookLog = slices.Clone(s.LookLog)
	for i, look := range s.LookLog {
		if look.Purpose == ledger.LookApplicant && look.At < first.At {
			s.LookLog[i].Name = hidden
		}
	}

	replaced := ReplacedAt(s)
	s.Messages = HideMessages(s.Messages, replaced)
	s.History = slices.DeleteFunc(slices.Clone(s.History), func(e overview.Event) bool {
		return e.At < replaced && (e.Kind.OfMessages() || e.Kind == action.DeliveryChosen)
	})
}
