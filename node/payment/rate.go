package payment

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue/tariff"
	"motcua/node/dossier"
	"motcua/node/dossier/label"
	"motcua/node/dossier/terms"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/lifecycle"
)

// OwnRate is the office's amount for a fee that the catalogue does not know. Keys are append only.
type OwnRate struct {
	Procedure string         `cbor:"1,keyasint"`
	Fee       string         `cbor:"2,keyasint"` // its Vietnamese name
	Amount    uint64         `cbor:"3,keyasint"` // đồng; 0 is an amount
	Per       tariff.Unit    `cbor:"4,keyasint"`
	Channel   tariff.Channel `cbor:"5,keyasint"` // "" for all
	From      directory.Date `cbor:"6,keyasint"` // the first day of filing for which it holds
	Basis     string         `cbor:"7,keyasint"`

	By      string              `cbor:"8,keyasint"`
	Account directory.AccountID `cbor:"9,keyasint"`
	At      int64               `cbor:"10,keyasint"` // Unix milliseconds
}

// ownRates are numbered in the order in which they were entered. None is ever changed or removed.
const ownRates = store.Book[OwnRate]("till/rates")

// MaxBasis bounds the legal source of a rate, in characters.
const MaxBasis = 200

// The rules about an office's rate.
const (
	RuleRateFee   dossier.RuleCode = "rate_fee"
	RuleRateBasis dossier.RuleCode = "rate_basis"
)

// OwnRates lists the office's rates, the one that was entered last first.
func (tl *Service) OwnRates() ([]OwnRate, error) {
	all, err := list(tl.Store, ownRates, "")
	slices.Reverse(all)
	return all, err
}

// MaySetRates tells whether somebody takes fees at the desk, or leads the office.
func (tl *Service) MaySetRates(a directory.Account) bool {
	return tl.Rights.Leads(a) || slices.Contains(tl.Roles(a), directory.DeskOfficer)
}

// SetRate enters an amount for the office. It takes the place of one with the same fee, channel and first day. What
// dossiers were charged before stays as it is. The same rate again changes nothing.
func (tl *Service) SetRate(ctx context.Context, actor directory.Account, in OwnRate) error {
	in.Basis = strings.TrimSpace(env.Visible(in.Basis))
	if err := tl.checkRate(actor, in); err != nil {
		return err
	}
	tl.rating.Lock()
	defer tl.rating.Unlock()
	all, err := tl.OwnRates()
	if err != nil {
		return err
	}
	if i := slices.IndexFunc(all, in.Replaces); i >= 0 {
		if old := all[i]; old.Amount == in.Amount && old.Per == in.Per && old.Basis == in.Basis {
			return nil
		}
	}
	if len(all) >= maxListed {
		return directory.Errorf("set rate", directory.Exhausted, "the office has entered %d rates", len(all))
	}
	in.By, in.Account, in.At = actor.Name, actor.ID, tl.Now().UnixMilli()
	name := fmt.Sprintf("%08d", len(all))
	if err := lifecycle.Put(ctx, tl.Store, ownRates, name, in); err != nil {
		return err
	}
	// A crash here loses nothing: the next start reads the rate.
	tl.useRates(slices.Insert(all, 0, in))
	return nil
}

// Replaces tells whether a rate takes the place of one that was entered before it.
func (r OwnRate) Replaces(old OwnRate) bool {
	return r.Procedure == old.Procedure && r.Fee == old.Fee && r.Channel == old.Channel && r.From == old.From
}

func (tl *Service) checkRate(actor directory.Account, in OwnRate) error {
	p, _ := tl.Catalogue.Current(in.Procedure, tl.Today())
	unknown := func(f directory.Fee) bool { return f.ByRule && f.Name.VI == in.Fee }
	switch {
	case !tl.MaySetRates(actor):
		return directory.Errorf("set rate", directory.Denied, "rates are entered by the desk, a signatory or the admin")
	case !slices.ContainsFunc(p.Fees, unknown):
		return label.Refusal(RuleRateFee, "own_rate.not_unknown")
	case in.Basis == "" || len([]rune(in.Basis)) > MaxBasis:
		return label.Refusal(RuleRateBasis, "own_rate.need_basis")
	case in.Amount > tariff.MaxAmount, in.From == "", directory.Period{From: in.From}.Validate() != nil,
		!slices.Contains([]tariff.Unit{tariff.Once, tariff.PerCopy, tariff.PerCase}, in.Per),
		!slices.Contains([]tariff.Channel{"", tariff.Direct, tariff.Online, tariff.Postal}, in.Channel):
		return directory.Errorf("set rate", directory.Invalid, "malformed amount, first day, unit or channel")
	case tl.Rights.Leads(actor):
		return nil
	}
	return tl.Rights.RequireSight("set rate", actor, p.Code, p.Version)
}

// LoadRates lets the stored rates hold. Without them officers type the amounts, so an error stops nothing.
func (tl *Service) LoadRates() {
	all, err := tl.OwnRates()
	if err != nil {
		tl.Log.Error("the office's own rates cannot be read: officers must type these fees", "err", err)
	}
	tl.useRates(all)
}

func (tl *Service) useRates(all []OwnRate) {
	var rates []tariff.Rate
	for _, r := range all {
		rates = append(rates, r.Rate())
	}
	tl.Routes.SetOwnRates(rates)
}

// Rate is the office's amount as package tariff counts it.
func (r OwnRate) Rate() tariff.Rate {
	out := tariff.Rate{Amount: r.Amount, Per: r.Per}
	out.Procedures, out.Fee, out.Valid.From, out.Basis = []string{r.Procedure}, r.Fee, r.From, r.Basis
	if r.Channel != "" {
		out.Channels = []tariff.Channel{r.Channel}
	}
	return out
}

// StandingCharge is what an accepted dossier owes by its terms. It is false where they leave something to an officer,
// and where the bill says as much already.
func StandingCharge(s dossier.State, pl dossier.Plan) (dossier.Charged, bool) {
	fees := terms.OfDossier(pl, s).Fees
	isSaid := s.Bill.Said || pl.Bill(s).Said && fees.Earned == ""
	if isSaid || !terms.FeesKnown(fees) {
		return dossier.Charged{}, false
	}

	owed, said, err := Choice{}.Charged(fees)
	return owed, said && err == nil && owed.Validate() == nil
}
