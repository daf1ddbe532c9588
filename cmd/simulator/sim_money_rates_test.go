package simulator_test

import (
	"encoding/json"
	"fmt"
	"os"
	"slices"

	"motcua/cmd/simulator/model"
	"motcua/directory"
	"motcua/directory/catalogue/tariff"
	"motcua/directory/server"
)

const (
	civilExtract   = "2.000635" // has its own fee for each copy
	maritalStatus  = "1.004873"
	buildingPermit = "1.013225" // has each office's own rate
	fishingLicence = "1.004359" // has a fee for each of two cases
	trainLicence   = "1.005071" // has two fees at once
)

// pricedProcedures are in every ordinary story. Each is priced in another way.
var pricedProcedures = []string{
	civilExtract, maritalStatus, buildingPermit, fishingLicence, trainLicence, deathRegistration,
	"1.001612", // by the council's rate for each case
	"2.001583", // has a second fee at the counter, which doubles in 2027
}

const councilsResolution = "9/NQ-HĐND"

func councilScope(procedures []string, channels ...tariff.Channel) tariff.Scope {
	return tariff.Scope{Procedures: procedures, Channels: channels, Basis: councilsResolution}
}

// publishRates gives an ordinary story the national rates, and a council's rates and reductions.
func (t *turn) publishRates(p *server.Publication) {
	national, err := os.ReadFile("../../node/office/console/rates.json")
	t.fatal(err)
	var book tariff.Book
	t.fatal(json.Unmarshal(tariff.Builtin(), &book))
	t.fatal(json.Unmarshal(national, &book))

	book.Rates = append(book.Rates,
		tariff.Rate{Scope: councilScope([]string{"1.001612"}), Amount: 35_000, Per: tariff.PerCase},
		tariff.Rate{Scope: councilScope([]string{civilExtract}, tariff.Postal), Amount: 9_000, Per: tariff.PerCopy},
	)
	var unpriced []string
	for _, q := range p.Procedures {
		hasRate := slices.ContainsFunc(book.Rates, func(r tariff.Rate) bool { return slices.Contains(r.Procedures, q.Code) })
		byCouncil := len(tariff.OwnFees(q.Fees)) == 1 && q.Fees[0].ByRule && q.Code != buildingPermit
		if byCouncil && !hasRate {
			unpriced = append(unpriced, q.Code)
		}
	}
	book.Rates = append(book.Rates, changingRates(unpriced)...)

	examination := councilScope([]string{trainLicence})
	examination.Fee = "Phí sát hạch lái tàu"
	book.Reliefs = append(book.Reliefs,
		tariff.Relief{Scope: councilScope(pricedProcedures), ID: "flood", Name: directory.Text{VI: "vùng lũ"}, Percent: 30},
		tariff.Relief{Scope: examination, ID: "trainee", Name: directory.Text{VI: "học viên"}, Percent: 100},
	)

	body, err := json.Marshal(book)
	t.fatal(err)
	p.Annexes = append(p.Annexes, directory.Annex{Name: tariff.Annex, From: firstDay, Body: body})
}

// changingRates make each day of a story the first or last day of a rate, or the day between two.
func changingRates(procedures []string) []tariff.Rate {
	rates := []tariff.Rate{
		{Scope: councilScope(procedures), Amount: 30_000},
		{Scope: councilScope(procedures, tariff.Online), Amount: 12_000},
	}

	for i := range 40 {
		r := tariff.Rate{Scope: councilScope(procedures), Amount: uint64(40_000 + 1_000*i)}
		r.Valid.From = today().AddDays(3*i - 1)
		r.Valid.To = r.Valid.From.AddDays(1)
		if i%4 == 3 {
			r.Channels = []tariff.Channel{tariff.Online, tariff.Postal}
			r.Amount = 0
		}
		rates = append(rates, r)
	}
	return rates
}

// ownRate is what an office charges for a building permit in an ordinary story.
func (s *simulation) ownRate(code directory.OfficeCode) int {
	return 70_000 + 5_000*slices.Index(s.offices, code)
}

func (t *turn) enterOwnRate(code directory.OfficeCode) {
	b := t.desk(code, head).get("/desk/rates?fee=" + buildingPermit)
	b.fill("/rates", "amount", fmt.Sprint(t.ownRate(code)), "basis", councilsResolution).shows()
}

// tariffsAt are the tariffs of an office, as the model reads them.
func (s *simulation) tariffsAt(code directory.OfficeCode) model.Tariffs {
	if s.money.tariffs == nil {
		s.fatal(s.published().Annex(tariff.Annex, &s.money.tariffs))
	}
	if s.money.tariffs == nil {
		s.fatal(json.Unmarshal(tariff.Builtin(), &s.money.tariffs))
	}

	tariffs := *s.money.tariffs
	if s.ordinary {
		tariffs.Own = []model.Rate{{Procedures: []string{buildingPermit}, Amount: s.ownRate(code)}}
	}
	return tariffs
}
