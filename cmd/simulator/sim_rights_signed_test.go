package simulator_test

import (
	"net/url"
	"slices"

	"motcua/directory"
	webclient "motcua/node/testkit/browser"
)

// trySignedEntries has the clerks try to change their entries, which a signer has just ticked. It uses no dice.
func (t *turn) trySignedEntries(code directory.OfficeCode, ticked []string) {
	for _, e := range t.money.entries {
		byClerk := e.enteredBy == clerk || e.enteredBy == second
		if byClerk && e.office == code && slices.Contains(ticked, e.ref()) {
			t.try(func() { t.trySignedEntry(e) })
		}
	}
}

// trySignedEntry holds that the signature ends a clerk's rights to strike her entry out and to name another signer.
func (t *turn) trySignedEntry(e *toldEntry) {
	const signed = "Đã ký, xác nhận lúc"
	b := t.desk(e.office, e.enteredBy).get(e.page()).ok()
	if !b.says(signed) {
		t.pass("%s still waits", e.ref())
	}
	for _, action := range []string{"/strike", "/signer", "/scan"} {
		if len(b.links(e.page()+action)) > 0 {
			t.fail("%s of %s is signed, and its clerk is offered %s", e.ref(), e.office, action)
		}
	}

	// She may have opened the forms before the signature.
	send := func(action string, values url.Values) *browser {
		values.Set("once", "signed-"+e.ref()+"-"+action)
		return b.send(webclient.Form{Action: "/vi" + e.page() + "/" + action, Values: values}, nil)
	}
	send("strike", url.Values{"why": {"Ghi nhầm"}}).checkRight(deskJob, false, "strike out the signed "+e.ref())
	if !send("signer", url.Values{"signer": {string(head.at(e.office).ID)}}).refused() {
		t.fail("%s of %s is signed, and its clerk names another signer", e.ref(), e.office)
	}

	b.get(e.page()).shows(signed)
	t.say("no change of %s", e.ref())
}
