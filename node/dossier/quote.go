package dossier

import (
	"cmp"

	"motcua/directory"
	"motcua/directory/catalogue/tariff"
)

// Tariff is the channel as tariffs know it. Filing with an officer's help is filing online.
func (c Channel) Tariff() tariff.Channel {
	switch c {
	case InPerson:
		return tariff.Direct
	case Postal:
		return tariff.Postal
	}
	return tariff.Online
}

// FeeDay is the day whose rates and reliefs hold: that of filing, or that of an earlier receipt.
func (s Submission) FeeDay() directory.Date {
	return dayOf(cmp.Or(s.FirstReceived(), s.At))
}

// FeeCase is what the fee of a submission depends on: its day, its channel and the counts among its answers.
func (s Submission) FeeCase() tariff.Case {
	return tariff.Case{On: s.FeeDay(), Channel: s.Channel().Tariff()}.WithAnswers(s.Answers)
}

// Propose is what a dossier costs by the catalogue, before any relief. The rules of this package check bills against
// it. Other packages of the node ask package terms, which gives the same.
func (p Plan) Propose(s State) tariff.Proposal {
	return p.Tariffs.Propose(p.Procedure, s.Case.Fees(s.Submission.FeeCase()))
}

// Recount returns the counted fees for which a bill has another amount and gives no reason. That happens when a
// supplement changes the number of copies after the fee was set.
func (b Bill) Recount(p tariff.Proposal) (out []tariff.Line) {
	if b.Reason != "" || b.Over {
		return nil
	}
	for _, c := range b.Items {
		if l, _ := p.Line(int(c.Fee)); l.Count > 0 && l.Amount != c.Amount {
			out = append(out, l)
		}
	}
	return out
}
