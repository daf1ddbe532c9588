package counter

import (
	"slices"
	"strings"

	"motcua/node/catalogue/formprint"
	"motcua/node/web/pages/payment"
	"motcua/node/web/pages/printing"
	"motcua/node/web/ui"
)

// printControl is the button by which a counter prints the form before the dossier is received.
const printControl = "print"

// beforePrinting makes a post that asks for the form store nothing. What was filled in for the officer is printed too.
func beforePrinting(f *visitForm) {
	if f.Values.Has(printControl) {
		f.Values.Set("look", "1")
		f.Values.Set(KeepControl, "true")
	}
}

// printsVisit tells whether a post asks for the form and can have it. Else the page says what is in the way.
func printsVisit(f *visitForm) bool {
	if !f.Posts || !f.Values.Has(printControl) || f.Err != nil || offerVisitForm(f) == nil || f.another {
		return false
	}
	wrong := slices.ContainsFunc(f.Faults, func(p ui.Problem) bool {
		return strings.HasPrefix(p.Field, payment.FormPrefix)
	})
	if wrong && f.Values.Get(printControl) != "blank" {
		f.Faults = append(f.Faults, ui.FaultAt(f.Lang, "", "formprint.mend_first")...)
		return false
	}
	return true
}

func offerVisitForm(f *visitForm) *ui.Print {
	return printing.OfferForm(f.Call, f.Lang.T("formprint.to_sign"), "", f.procedure, f.visit.Answers)
}

func sendVisitForm(f *visitForm) error {
	out, madeAt := formprint.Filing{Procedure: f.procedure}, f.Call.Here
	if f.Values.Get(printControl) == "blank" {
		madeAt = "" // it may be taken home
	} else {
		out.Answers, out.Applicant, out.Filer = f.visit.Answers, f.visit.Applicant, f.visit.Intake.Filer
	}
	send := printing.SendForm
	if f.Values.Get(printControl) == "docx" {
		send = printing.SendDOCX
	}
	out = out.Addressed(f.visit.InCharge, madeAt, f.Call.Now(), f.offices.Office)
	return send(f.Call, f.Call.Lookup.Files.Read, out)
}
