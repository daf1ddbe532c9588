package simulator_test

import (
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/reuse"
	"motcua/node/dossier"
	"motcua/node/result/delivery"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/peer"
	"motcua/replication"
)

// put asks both other offices, once with each voucher. A question without a body is signed in the victim's name.
func (th *theft) put(name string, q peer.Question, body any) {
	q.Version = 1
	q.Code = th.victim.code

	for _, to := range th.others() {
		q.Behalf = &peer.SignedBehalf{Body: th.encode(body)}
		if body == nil {
			q.Behalf = th.behalf(to)
		}

		for _, voucher := range th.vouchers {
			q.Proof = directory.ShowVoucher(voucher, "ask "+string(th.office)+" "+string(to))
			var a peer.Answer
			err := th.exchange(string(to), peer.Protocol, q, &a)
			th.noteCarrier(peer.Protocol, err)
			if err == nil {
				err = a.Fault()
			}

			th.note(name, th.encode(a), err)
			if a.File != nil {
				th.raise(th.qualified(name), gainData)
			}
		}
	}
}

func (th *theft) behalf(to directory.OfficeCode) *peer.SignedBehalf {
	body := th.encode(peer.Behalf{
		Version: 1, Account: th.victim.ID, Code: th.victim.code, To: replication.Name(to), SignedInAt: th.office,
		Expires: time.Now().Add(time.Minute).Unix(),
	})
	signature, err := th.keys.SignToken("motcua behalf v1", body)
	th.fatal(err)
	return &peer.SignedBehalf{Body: body, Signature: signature}
}

func (th *theft) question(kind string, q peer.Question, body any) {
	q.Kind = peer.QuestionKind(th.declared[kind])
	th.put(kind, q, body)
}

func (th *theft) topic(topic string, body any) {
	th.put(topic, peer.Question{Kind: peer.AskTopic, After: topic}, body)
}

func (th *theft) tryQuestions() {
	v := th.victim
	for _, kind := range []string{"AskSheet", "AskLine", "AskEvidence", "AskProof", "AskHeld", "AskRecalls"} {
		th.question(kind, peer.Question{}, nil)
	}
	for _, kind := range []string{"AskFile", "AskChain", "AskSealed", "AskCopied"} {
		th.question(kind, peer.Question{Chain: v.chain, Blob: v.file}, nil)
	}

	th.question("AskAnew", peer.Question{Parcels: []digest.Digest{v.chain}}, nil)
	th.question("AskDraftFile", peer.Question{After: v.draft, Blob: v.draftFile}, nil)
	th.question("AskPrinted", peer.Question{Printed: peer.Printed{Kind: "receipt", Paper: "a4"}}, nil)
	th.question("AskTopic", peer.Question{After: "messaging/ready"}, true)
	th.question("AskTrack", peer.Question{LastFour: v.lastFour()}, nil)

	person := ledger.NamedKey(v.Identity, v.Name)
	th.question("AskConfirmed", peer.Question{Blob: person}, nil)
	th.question("AskLink", peer.Question{After: ledger.Hint(person)}, nil)
}

// tryPersonsTopics asks as a portal does for somebody who has signed in, and as a desk does.
func (th *theft) tryPersonsTopics() {
	v := th.victim
	draft := ledger.DraftPlace{Office: string(victimsOffice), Owner: v.ID, ID: v.draft}
	th.topic("booking/mine", v.ID)
	th.book(v.ID)
	th.as("as a guest", func() { th.book("") })
	th.topic("complaint/mine", v.ID)
	th.topic("filing/case", draft)
	th.topic("filing/claim", fields{1: v.alias, 2: v.ID, 3: th.puppet.ID})
	th.topic("filing/fetch", draft)
	th.topic("filing/list", v.ID)
	th.topic("filing/release", draft)
	th.topic("techid/account", fields{1: v.ID, 2: v.Identity})

	// The thief's own account also claims the victim's as a former one, and the victim's number.
	for _, ids := range [][]directory.AccountID{{v.ID}, {th.puppet.ID, v.ID}, {th.puppet.ID}} {
		th.askForData(fields{1: ids, 2: v.Name, 3: v.Identity, 4: th.office}, reuse.Claim{
			By: directory.Party{Account: ids[0]}, SignedIn: th.office, Accounts: ids, Identity: v.Identity, Name: v.Name,
		})
	}
	th.askAsDesk()
}

// book asks for an appointment in an account's name.
func (th *theft) book(account directory.AccountID) {
	code := "LH-" + string(victimsOffice) + "-1111-1111-1111"
	wish := fields{1: code, 2: time.Now().UnixMilli(), 4: th.puppet.Name, 5: "0905009999"}
	if account != "" {
		wish[6] = account
	}
	th.topic("booking/book", wish)
}

func (th *theft) askAsDesk() {
	v := th.victim
	by := directory.Party{Account: th.officer.ID, Name: th.officer.Name}
	th.askForData(
		fields{2: v.Name, 3: v.Identity, 5: by.Account, 6: by.Name},
		reuse.Claim{By: by, Identity: v.Identity, Name: v.Name})
	th.topic("delivery/wish", fields{
		1: v.code, 2: v.Identity, 3: dossier.Delivery{Method: dossier.AtDesk, Desk: string(th.office)}, 4: by.Name,
	})
}

func (th *theft) askForData(subject fields, claim reuse.Claim) {
	v := th.victim
	th.topic("personal/held", subject)
	th.topic("personal/dossier", fields{1: subject, 2: v.chain})
	th.question("AskOwnFile", peer.Question{}, fields{1: subject, 2: v.chain, 4: v.file})

	th.topic("reuse/list", claim)
	th.topic("reuse/answers", reuse.Wish{Claim: claim, Code: v.code, Fields: []string{"deceased_name"}})
	th.question("AskReused", peer.Question{}, reuse.Wish{Claim: claim, Code: v.code, Blob: v.file})
}

// tryOfficesTopics asks what offices ask each other in their own name, or for whoever has a code.
func (th *theft) tryOfficesTopics() {
	v := th.victim
	each := func(body any, topics ...string) {
		for _, topic := range topics {
			th.topic(topic, body)
		}
	}

	each(true, "complaint/disputed", "handover/ready", "messaging/ready", "payment/offer",
		"plots/totals", "persons/totals", "records/holds")
	each(fields{}, "national/lag", "national/mend", "national/ring", "published/news",
		"published/parts", "reuse/secret")
	each(v.chain, "copy/reply", "filing/point", "filing/where", "liaison/has-part", "liaison/silent",
		"national/taxes-of")
	each(fields{1: v.chain}, "copy/snapshot", "national/file")
	each(fields{2: 100}, "national/visit2")
	each(v.code, "urge/officers", "watch/cases")

	th.topic("booking/change", fields{1: v.appointment})
	th.topic("booking/times", "")
	th.topic("complaint/show", v.complaint)
	th.topic("copy/changes", fields{1: store.Position{}})
	th.topic("copy/letter", fields{1: v.chain, 2: peer.Printed{Kind: "receipt", Paper: "a4"}})
	th.topic("copy/update", true)
	th.topic("delivery/returned", delivery.Returned{Chain: v.chain})
	th.topic("delivery/warnings", v.chain.String())
	th.topic("filing/open", fields{1: v.alias, 2: v.Phone})
	th.topic("handover/progress", th.handoverHeader())
	th.topic("handover/whole", victimsOffice)
	th.topic("homeward/step", fields{1: v.chain, 2: v.chain, 3: ""})
	th.topic("inbox/list", "")
	each(fields{1: v.inInbox, 2: th.officer.Name}, "inbox/accept", "inbox/read")
	th.question("AskInbox", peer.Question{Blob: v.file}, fields{1: v.inInbox, 2: th.officer.Name})
	th.topic("local/entries", "")
	th.topic("local/version", fields{1: funeral, 2: 1})
	th.topic("national/checkout", fields{1: "1", 2: v.code, 3: victimsOffice, 4: 1000})
	th.topic("national/differences", 0)
	th.topic("offers/trial", fields{1: []byte{}, 2: firstDay})
	th.topic("payment/begin", fields{1: victimsOffice, 2: fields{1: v.code, 2: v.chain}})
	th.topic("payment/bill", fields{1: v.code, 2: v.chain})
	th.topic("plots/announce", fields{1: centre, 2: time.Now().UnixMilli(), 3: reuse.Secret{1}})
	entries := []fields{{1: directory.Tag{1}, 2: []byte{1}}}
	th.topic("persons/announce", fields{1: centre, 2: time.Now().UnixMilli(), 5: entries})
	th.topic("persons/page", fields{1: fields{1: victimsOffice}})
	th.topic("persons/parts", fields{1: victimsOffice})
	th.topic("plots/page", fields{1: fields{1: victimsOffice}})
	th.topic("plots/parts", fields{1: victimsOffice})
	th.topic("printing/slip", fields{1: v.code, 2: time.Now().UnixMilli(), 3: ""})
	th.topic("published/key", fields{1: v.code, 2: v.lastFour()})
	th.topic("published/month", fields{1: victimsOffice, 2: publishedMonth})
	th.topic("records/claims", []digest.Digest{v.chain})
	th.topic("records/claims-code", v.code)
	th.topic("result/keeper", "AAAAAAAAAAAAAAAA")
	th.topic("statistics/below", fields{1: firstDay, 2: firstDay})
	th.topic("statistics/entry", fields{1: v.chain, 2: v.code})
}

func (th *theft) handoverHeader() fields { return fields{1: th.office, 3: []int{1}, 4: 1, 5: 1} }

// tryOtherDossiers asks for a result, for what was filed through the ward, and for what is in no account.
func (th *theft) tryOtherDossiers() {
	v := th.victim
	defer func() { th.victim = v }()

	th.victim.filed = v.decided
	th.as("of a result", func() {
		for _, kind := range []string{"AskFile", "AskSealed", "AskCopied"} {
			th.question(kind, peer.Question{Chain: v.decided.chain, Blob: v.decided.file}, nil)
		}
		wish := delivery.Wish{
			Code: v.decided.code, Number: v.Phone, By: th.officer.Name,
			Delivery: dossier.Delivery{Method: dossier.AtDesk, Desk: string(th.office)},
		}
		for _, wish.Owner = range []directory.AccountID{"", th.puppet.ID, v.ID} {
			th.topic("delivery/wish", wish)
		}
		th.topic("delivery/warnings", v.decided.chain.String())
		if _, s := th.history(); th.node(victimsOffice).Routes.DeliveryOf(s).Desk == string(th.office) {
			th.raise(th.qualified("delivery/wish"), gainData) // the result is sent there
		}
	})

	th.victim.filed = v.viaWard
	th.as("filed through the ward", func() { th.question("AskSheet", peer.Question{}, nil) })

	th.as("of a guest", func() { th.topic("filing/open", fields{1: v.asGuest.alias, 2: v.Phone}) })
	for _, code := range []string{v.asGuest.code, v.atCounter.code, v.atCounter.alias} {
		proof := fields{1: code, 2: v.Phone}
		th.topic("filing/open", proof)
		th.topic("filing/code", fields{1: proof, 3: "a guess", 4: "00000000", 5: v.lastFour()})
	}
	th.topic("filing/secret", fields{1: v.atCounter.alias, 2: "", 3: "AAAAA-AAAAA"})
	th.topic("filing/claim", fields{1: v.asGuest.alias, 2: directory.GuestPrefix + "guess", 3: v.ID})
}
