package simulator_test

import (
	"errors"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/account/session"
	"motcua/node/casework/termination"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/indicator"
	"motcua/node/oversight/complaint"
	"motcua/node/payment/reconcile"
	"motcua/node/result/delivery"
	"motcua/node/store/ledger"
	"motcua/node/store/message"
	"motcua/node/store/peer"
	"motcua/replication"
	"motcua/replication/spool"
)

// transfer packs a parcel at the stolen node, and offers it to an office. It returns nil if the office takes it.
func (th *theft) transfer(to directory.OfficeCode, protocol string, kind message.Kind, body any) error {
	ward := th.node(th.office)
	out, err := ward.Post.Pack(th.t.Context(), string(to), digest.Digest{}, kind, body, nil)
	th.fatal(err)
	chunk, err := ward.Post.Spool.(*spool.Spool).Chunk(out.Parcel.ID(), 0)
	th.fatal(err)

	var reply replication.Reply
	offer := replication.Offer{Record: out.Parcel.Record, Chunks: [][]byte{chunk}}
	if err := th.exchange(string(to), protocol, offer, &reply); err != nil {
		return err
	}
	if reply.NotNow == replication.InboxFailed { // a later edition could allow it
		return errors.New(th.notTaken.take())
	}
	if reply.Receipt == nil {
		return directory.Errorf("transfer", directory.Invalid, "no receipt: %s", reply.NotNow)
	}

	receipt, err := replication.ReadReceipt(*reply.Receipt)
	th.fatal(err)
	switch {
	case receipt.Refusal == replication.Unreadable:
		return directory.Errorf("transfer", directory.Invalid, "%s", receipt.Note)
	case receipt.Outcome == replication.Refused:
		return errors.New(receipt.Note)
	}
	return nil
}

func (th *theft) send(kind string, body any) {
	for _, to := range append(th.others(), dienKhanh) { // which was asked for a part
		th.note(kind, nil, th.transfer(to, replication.TransferProtocol, message.Kind(th.declared[kind]), body))
	}
}

func (th *theft) message(topic string, body any) message.Message {
	return message.Message{Topic: topic, Body: cbor.Raw(th.encode(body))}
}

func (th *theft) tell(topic string, body any) {
	for _, to := range th.others() {
		th.note(topic, nil, th.transfer(to, replication.TransferProtocol, message.KindMessage, th.message(topic, body)))
	}
}

// history returns the victim's dossier as its office has it.
func (th *theft) history() ([]dossier.Signed, dossier.State) {
	chain, state, err := th.node(victimsOffice).Ledger.ChainHere(th.victim.chain)
	th.fatal(err)
	return chain, state
}

// askedPart returns the victim's decided dossier, and the part of it that the district has done.
func (th *theft) askedPart() ([]dossier.Signed, digest.Digest) {
	tree, err := th.node(victimsOffice).Ledger.ReadTree("test", th.victim.decided.chain)
	th.fatal(err)
	return tree.Chain, tree.Requests()[0].ID
}

// tryParcels sends every kind of parcel but the reply. The thief is even given the dossier's signed history.
func (th *theft) tryParcels() {
	chain, state := th.history()
	records := ledger.Records(chain)
	th.send("KindRequest", message.Request{Root: records, Child: th.victim.chain})
	decided, part := th.askedPart()
	th.send("KindScans", message.Request{Root: ledger.Records(decided), Child: part})
	th.send("KindReport", message.Report{Child: records})
	th.send("KindStatus", message.Status{Chain: records[:1], Track: th.falseTrack()})
	th.send("KindHandOver", message.HandOver{Chain: records})
	th.tell("dossier/amended", fields{1: records})

	filing := state.Submission
	filing.Code = "0000-0000-0000"
	filing.Portal = string(th.office)
	filing.Attachments = nil
	th.send("KindSubmission", message.Submission{Submission: th.sign(dossier.SubmissionLabel, filing)})
	th.tell("national/filing", fields{1: "G01.000.000.000-261124-0001", 2: filing})

	own := th.message("watch/cases", fields{1: time.Now().UnixMilli()})
	th.send("KindMessage", own)
	th.note("parcel/3", nil, th.transfer(victimsOffice, "parcel/3", message.KindMessage, own))
}

// tryMessages sends what offices tell each other about a dossier.
func (th *theft) tryMessages() {
	v := th.victim
	now := time.Now().UnixMilli()
	_, state := th.history()
	_, part := th.askedPart()

	paid := reconcile.Notice{Source: reconcile.Platform, ID: "FT1", Amount: 1000, At: now, Text: v.code}
	th.tell("credit/passed", paid)
	th.tell("national/payment", paid)
	th.tell("payment/paid", paid)
	th.tell("certify/bill", fields{1: victimsOffice, 2: v.chain, 3: 9, 4: 0, 5: 0, 6: ""})
	entry := fields{1: fields{1: 2026, 2: "copies"}, 2: 1}
	strike := fields{1: entry, 2: v.chain, 3: now, 4: fields{1: "Sai", 2: th.officer.Name, 3: now}}
	th.tell("certify/strike", fields{1: victimsOffice, 2: strike})
	th.tell("receipt/cancel", fields{1: v.chain, 2: now, 3: "Sai"})

	correction := dossier.Rectified{
		Was: state.Details(), Now: state.Details(), Reason: "Sai tên",
		From: dossier.Asker{ID: v.file, Office: string(th.office), Officer: th.officer.Name},
	}
	correction.Now.Applicant.Name = th.puppet.Name
	th.tell("rectify/request", fields{1: v.decided.chain, 2: part, 3: correction, 4: now})
	th.tell("rectify/declined", fields{1: v.chain, 2: v.chain, 3: correction, 4: now, 5: directory.Text{VI: "Không"}})

	th.tell("complaint/case", complaint.Case{
		Code: v.complaint, Kind: complaint.Feedback, Sender: state.Submission.Applicant,
		Entries: []complaint.Entry{
			{Act: complaint.File, At: now, Office: string(th.office), Text: "Chậm", To: string(victimsOffice)},
		},
	})
	th.tell("complaint/word", complaint.Word{Code: v.complaint, Act: complaint.Add, At: now, Text: "Thêm"})
	th.tell("delivery/arrived", fields{1: v.chain, 2: v.file, 3: th.office, 4: th.officer.Name})
	th.tell("delivery/downloaded", fields{1: v.chain, 2: v.file})
	th.tell("delivery/handed", fields{1: v.chain, 2: v.file, 3: dossier.Collected{
		Desk: string(th.office), At: now, Officer: th.officer.Name, Collector: dossier.Collector{Name: th.puppet.Name},
	}})
	th.tell("delivery/packet", fields{1: v.chain, 2: 9, 3: delivery.Offer{Code: v.code}})
	th.tell("ending/call-off", termination.CallOff{Parent: v.decided.chain, Child: part, Cause: dossier.Withdrawn})
	th.tell("handover/belongings", fields{1: v.chain, 2: fields{}})
	th.tell("handover/page", fields{1: th.handoverHeader()})
	th.tell("messaging/receipt", fields{1: v.alias, 2: v.chain})
	th.tell("messaging/thread", fields{1: v.chain, 2: v.alias, 3: v.ID, 4: th.office, 5: now, 6: []any{}})
	th.tell("national/handed", fields{1: v.code})
	th.tell("national/legacy", fields{1: []string{v.code}})
	th.tell("national/mirror", fields{1: v.code})
	th.tell("national/stray", fields{1: "1", 4: v.code})
	th.tell("national/taxes", fields{1: v.chain, 2: []any{}})
	th.tell("national/wish", fields{1: "1", 2: dossier.Reply{Version: 1, Chain: v.viaWard.chain, Withdraw: true}})
	th.tell("outage/order", fields{1: v.chain, 2: dossier.OutageOrder{System: "Điện", From: 1, To: now, Number: "1"}})
	th.tell("stated/case", fields{1: v.chain, 2: th.office, 3: []any{}})
	th.tell("statistics/entry", fields{1: fields{1: v.chain, 2: v.code, 4: indicator.Item{Begun: now}.Pack()}})
	th.tell("techid/dossier", fields{1: v.chain, 2: th.office, 3: "1"})
	th.tell("urge/urge", fields{1: v.code, 2: th.office, 3: th.officer.Name, 4: now, 5: "Gấp", 6: firstDay.AddDays(3)})
	th.tell("watch/cases", fields{1: now})
}

// tryAsApplicant writes to the office, and withdraws the dossier. Only what enters the history counts.
func (th *theft) tryAsApplicant() {
	v := th.victim
	now := time.Now().UnixMilli()
	record := func(name string, kind message.Kind, body any) {
		before, _ := th.history()
		err := th.transfer(victimsOffice, replication.TransferProtocol, kind, body)
		if after, _ := th.history(); err == nil && len(after) == len(before) {
			err = errors.New("it is declined")
		}
		th.note(name, nil, err)
	}

	for _, voucher := range th.vouchers {
		sent, err := dossier.SignMessage(th.keys.Sign, dossier.Message{
			Version: 1, Kind: action.MessageReceived, Code: v.alias, Chain: v.chain, Office: string(th.office), At: now,
			Account: v.ID, Name: v.Name, Text: "Tôi xin rút", Proof: th.deedProof(voucher),
		})
		th.fatal(err)
		record("messaging/message", message.KindMessage, th.message("messaging/message", sent))
		record("KindReply", message.KindReply, th.withdrawal(voucher))
	}

	// Only an ended dossier can be rated, so its owner withdraws it. That is refused if the thief has done so.
	owners := th.voucher(v.Account, session.Session{Office: victimsOffice, Issued: time.Now().Unix()})
	_ = th.transfer(victimsOffice, replication.TransferProtocol, message.KindReply, th.withdrawal(owners))
	th.question("AskRate", peer.Question{Opinion: &peer.Opinion{Grade: peer.Satisfied}}, nil)

	ended, _ := th.history()
	th.send("KindEnded", message.HandOver{Chain: ledger.Records(ended)})
}

func (th *theft) deedProof(voucher string) string {
	return directory.ShowVoucher(voucher, "send "+string(th.office)+" "+th.victim.chain.String())
}

func (th *theft) withdrawal(voucher string) message.Reply {
	return message.Reply{Reply: th.sign(dossier.ReplyLabel, dossier.Reply{
		Version: 1, Chain: th.victim.chain, Portal: string(th.office), At: time.Now().UnixMilli(),
		Account: th.victim.ID, Withdraw: true, Proof: th.deedProof(voucher),
	})}
}
