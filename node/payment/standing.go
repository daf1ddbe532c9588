package payment

import (
	"errors"
	"math"
	"time"

	"motcua/directory"
	"motcua/node/base/atom"
	"motcua/node/base/i18n"
	"motcua/node/payment/receipt"
	"motcua/node/payment/receipt/taxoffice"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// Standing tells whether an office gives electronic receipts as the law asks.
type Standing struct {
	Setup     Setup  `json:"-"`
	Gaps      []Gap  `json:"-"`
	SetUp     bool   `json:"set_up"`
	Mandatory bool   `json:"mandatory"`  // paper receipts have ended
	TakesFees bool   `json:"takes_fees"` // it is set up, or has recorded a payment within the last month
	Signer    bool   `json:"signer"`     // the office has a signing program
	Gateway   bool   `json:"gateway"`    // else people deliver the summaries
	Next      string `json:"next,omitempty"`
	Left      uint32 `json:"left"`               // numbers of this year's range
	Skipping  uint32 `json:"skipping,omitempty"` // numbers that the next receipt leaves out, after a loss
	Doubled   int    `json:"doubled,omitempty"`  // numbers given twice, within the last month
	Unsigned  int    `json:"unsigned"`           // receipts that wait, if the oldest has for more than a minute
	Late      int    `json:"late"`               // summaries of earlier days that are not answered
	Refused   int    `json:"refused"`
	Held      int    `json:"held,omitempty"`      // summaries that wait for a cashier after a loss
	WrongKey  bool   `json:"wrong_key,omitempty"` // the tax office takes only RSA

	Provider ProviderStanding `json:"provider,omitzero"`
}

// ProviderStanding tells how the receipts stand that a provider numbers. The counts are of receipts.
type ProviderStanding struct {
	Name      receipt.Provider `json:"name,omitempty"`
	Connected bool             `json:"connected,omitempty"` // the node has the account for it
	Waiting   int              `json:"waiting,omitempty"`   // for the provider's answer
	Late      int              `json:"late,omitempty"`      // of those, from earlier days
	ToType    int              `json:"to_type,omitempty"`   // wait for a clerk to type their numbers
	Held      int              `json:"held,omitempty"`      // wait for a person, with a trouble of their own
	Left      int              `json:"left,omitempty"`      // stand although their payments were taken back
	Trouble   receipt.Trouble  `json:"trouble,omitempty"`   // why those that wait are not issued
	Code      string           `json:"code,omitempty"`      // the provider's, for that
}

func (s *ProviderStanding) count(all []queued, today directory.Date) {
	for _, q := range all {
		s.Held, s.Left = s.Held+q.Held, s.Left+q.Left
		for _, p := range q.Waiting {
			if p != s.Name || !p.IsOnline() {
				s.ToType++
			} else if s.Waiting++; directory.DateOf(time.UnixMilli(q.At)) < today {
				s.Late++
			}
		}
	}
}

// Warnings say what is wrong with the provider's receipts and what to do, the gravest first.
func (s ProviderStanding) Warnings(l i18n.Lang) (out []string) {
	warn := func(when bool, key string, args ...any) {
		if when {
			out = append(out, l.T(key, args...))
		}
	}
	warn(s.Name.IsOnline() && !s.Connected, "bl.warn_unconnected", s.Name.Words(l))
	warn(s.Held > 0, "bl.warn_held", s.Held)
	if s.Trouble != "" {
		out = append(out, l.T("bl.warn_waiting", s.Waiting)+" "+s.Trouble.Words(l, s.Name))
	}
	warn(s.Late > 0, "bl.warn_overdue", s.Late)
	warn(s.ToType > 0, "bl.warn_to_type", s.ToType)
	warn(s.Left > 0, "bl.warn_standing", s.Left)
	return out
}

// NumbersItself tells whether the node numbers, signs and reports the receipts.
func (s Standing) NumbersItself() bool { return s.SetUp && s.Provider.Name == receipt.Own }

// fewNumbers last an office some days.
const fewNumbers = 500

// Standing asks neither the token nor the line.
func (rp *Reporter) Standing() (Standing, error) {
	today := rp.Today()
	s := Standing{Mandatory: today >= receipt.Mandatory, Signer: rp.Receipts.Keys.SetUp()}
	s.Gateway, s.WrongKey = atom.Load(&rp.gateway) != nil, rp.Receipts.wrongKey.Load()
	open, lost, err := rp.Books("").open()
	s.Late = lost
	for _, r := range open {
		if r.Status == taxoffice.Refused {
			s.Refused++
		} else if r.IsHeld() {
			s.Held++
		} else if r.Summary.Day < today {
			s.Late++
		}
	}
	err = errors.Join(err, rp.Store.View(func(t *store.Tx) error { return s.read(t, rp.Now()) }))
	if c := atom.Load(&rp.Receipts.provider); c != nil {
		s.Provider.Connected = c.Provider == s.Provider.Name
	}
	if trouble := atom.Load(&rp.Receipts.trouble); trouble != nil && s.Provider.Waiting > 0 {
		s.Provider.Trouble, s.Provider.Code = trouble.Trouble, trouble.Code
	}
	if s.TakesFees = s.SetUp; !s.SetUp && err == nil {
		s.TakesFees, err = rp.paidLately()
	}
	return s, ledger.UnlessDamaged(err)
}

func (rp *Reporter) paidLately() (paid bool, err error) {
	err = rp.Store.View(func(t *store.Tx) error {
		chains, err := t.Rows().MoneyOf(string(rp.Code), rp.Now().Add(-recoverSpan).UnixMilli(), math.MaxInt64)
		paid = len(chains) > 0
		return err
	})
	return paid, err
}

func (s *Standing) read(t *store.Tx, now time.Time) error {
	n, ok, err := numberingOn(t, directory.DateOf(now))
	if err != nil {
		return err
	}
	s.SetUp, s.Setup, s.Provider.Name = ok, n.setup, n.setup.Provider
	if s.NumbersItself() {
		s.Next, s.Left, s.Skipping = n.next().String(), n.left(), n.lost
	}
	all, err := queue.List(t, "", maxListed)
	if err != nil {
		return err
	}
	s.Provider.count(all, directory.DateOf(now))
	if s.Gaps, err = gaps.List(t, "", maxListed); err != nil {
		return err
	}
	for _, g := range s.Gaps {
		if g.Doubled != "" && now.Sub(time.UnixMilli(g.At)) < recoverSpan {
			s.Doubled++
		}
	}
	waiting, err := unsigned.List(t, "", maxListed)
	if len(waiting) == 0 {
		return err
	}
	oldest, _, err := receipts.Get(t, waiting[0].String())
	if now.Sub(time.UnixMilli(oldest.At)) > time.Minute {
		s.Unsigned = len(waiting)
	}
	return err
}

// Warnings say what is wrong and what to do, the gravest first.
func (s Standing) Warnings(l i18n.Lang) (out []string) {
	warn := func(when bool, key string, args ...any) {
		if when {
			out = append(out, l.T(key, args...))
		}
	}
	warn(!s.SetUp && !s.Mandatory, "bl.warn_soon")
	warn(!s.SetUp && s.Mandatory, "bl.warn_now")
	warn((s.NumbersItself() || s.Unsigned > 0) && !s.Signer, "bl.warn_signer")
	warn(s.WrongKey, "bl.warn_key")
	warn(s.Doubled > 0, "bl.warn_doubled", s.Doubled)
	warn(s.Skipping > 0, "bl.warn_skipping", s.Next)
	warn(s.NumbersItself() && s.Left < fewNumbers, "bl.warn_left", s.Left)
	warn(s.Signer && s.Unsigned > 0, "bl.warn_unsigned", s.Unsigned)
	warn(s.Held > 0, "bl.warn_summary_held", s.Held)
	warn(s.Refused > 0, "bl.warn_refused", s.Refused)
	warn(s.Late > 0, "bl.warn_late", s.Late)
	return append(out, s.Provider.Warnings(l)...)
}

// Words explain a gap.
func (g Gap) Words(l i18n.Lang) string {
	last, day := receipt.Ref{Number: g.Last}.Digits(), l.Date(time.UnixMilli(g.At))
	switch {
	case g.Doubled != "":
		return l.T("bl.gap_doubled", g.First.String(), g.Doubled)
	case g.By != "":
		return l.T("bl.gap_set", g.First.String(), last, g.By, day)
	}
	return l.T("bl.gap_lost", g.First.String(), last, day)
}
