package dossier

import (
	"strings"
	"testing"

	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/dossier/action"
)

// completed is a life that meets everything between the offices and the applicant.
const completed = `
	xa accept
	xa step
	xa forward
	huyen receive
	huyen step
	huyen send back
	xa note
	xa ask
	xa complete
	xa extend
	xa forward
	huyen receive
	huyen approve
	huyen report
	xa note
	xa forward
	tinh receive
	tinh approve
	tinh report
	xa note
	xa return`

// withApplicant does the acts that belong to no step, and sends a child back.
func (s *scenario) withApplicant(st State, pl Plan, a Act, verb string) (e Event, known bool, err error) {
	wants := []Want{
		{Requirement: "form", Reason: "Thiếu chữ ký"}, {Field: "reason", Reason: "Ghi rõ"},
		{Title: "Bản vẽ", Reason: "Chưa có"},
	}
	switch verb {
	case "ask":
		e, err = Ask(st, pl, a, Asked{Wants: wants, Until: a.At/1000 + 86_400})
	case "ask for nothing":
		e, err = Ask(st, pl, a, Asked{Until: a.At/1000 + 86_400})
	case "ask without reason":
		e, err = Ask(st, pl, a, Asked{Wants: []Want{{Field: "reason", Reason: " "}}, Until: a.At/1000 + 86_400})
	case "ask until yesterday":
		e, err = Ask(st, pl, a, Asked{Wants: wants, Until: a.At / 1000})
	case "complete":
		a.Account = ""
		e, err = Complete(st, pl, s.reply(st, false), a, Resumption{Due: st.Due + 3600, Calendar: 3})
	case "complete late":
		a.Account = ""
		e, err = Complete(st, pl, s.reply(st, false), a, Resumption{Due: st.Due + 3600, Calendar: 3})
	case "complete at the desk":
		e, err = Complete(st, pl, s.reply(st, false), a, Resumption{Due: st.Due + 3600, Calendar: 3})
	case "extend":
		e, err = Extend(st, pl, a, st.Due+86_400, "Chờ xác minh")
	case "extend without reason":
		e, err = Extend(st, pl, a, st.Due+86_400, "")
	case "extend by nothing":
		e, err = Extend(st, pl, a, st.Due, "Chờ xác minh")
	case "withdraw":
		e, err = Withdraw(st, pl, a, "Không còn nhu cầu", nil)
	case "withdraw at a portal":
		a.Account = ""
		r := s.reply(st, true)
		e, err = Withdraw(st, pl, a, "", &r)
	case "give up":
		e, err = GiveUp(st, pl, a, "")
	case "send back":
		e, err = SendBack(st, pl, a, wants, "")
	case "send back for nothing":
		e, err = SendBack(st, pl, a, nil, "")
	default:
		return e, false, nil
	}
	return e, true, err
}

// reply is what the applicant says at a portal.
func (s *scenario) reply(st State, withdraw bool) signed.Record {
	v := Reply{Version: 1, Chain: st.Chain, Portal: huyen, At: s.at, Edition: 7, Account: "a1", Withdraw: withdraw}
	if !withdraw {
		v.Ask, v.Answers, v.Attachments = st.LastAsk, []byte(`{"reason":"mất thẻ"}`), []Attachment{paper(5)}
	}
	// there is nothing to reply to, and what is said of it must be a rule
	if st.Chain.IsZero() || v.Ask.IsZero() && !withdraw {
		v.Chain, v.Ask = s.sub.ID(), s.sub.ID()
		if withdraw {
			v.Ask = [32]byte{}
		}
	}
	r, err := SignReply(keyFor(huyen), v)
	if err != nil {
		s.t.Fatal(err)
	}
	return r
}

func TestAnApplicantCompletesADossier(t *testing.T) {
	s := story(t).run("xa accept\nxa step")
	due := s.root.Due
	s.run(`
		xa complete !not_asked
		xa ask for nothing !nothing
		xa ask without reason !reason
		xa ask until yesterday !date
		huyen ask !office
		xa ask
		xa ask !asked
		xa forward !asked
		xa extend !asked
		xa give up !in_time`)
	if s.plan.StatusIn(s.root) != StatusSupplement || !s.root.Paused() || s.root.Due != due {
		t.Errorf("asked: %+v", s.root)
	}
	s.run("xa complete")
	if s.root.Paused() || s.root.Due != due+3600 || string(s.root.Submission.Answers) != `{"reason":"mất thẻ"}` ||
		len(s.root.Papers()) != 2 {
		t.Errorf("completed: %+v", s.root)
	}
	late := s.root
	s.run("xa complete late\nxa step !elsewhere")
	if s.root.Due != late.Due || len(s.root.Papers()) != 3 || s.root.Paused() {
		t.Errorf("papers that came late: %+v", s.root)
	}
	s.roles = []directory.Role{directory.DeskOfficer, directory.Specialist}
	s.run("xa ask !again")
	s.roles = []directory.Role{directory.DeskOfficer, directory.Signatory}
	s.run("xa ask")
	if by := s.chain[len(s.chain)-1].Event.Actor.Role; by != string(directory.Signatory) {
		t.Errorf("asked a second time as %s", by)
	}
}

func TestASubmissionIsCompletedBeforeItIsAccepted(t *testing.T) {
	s := story(t).run("xa enter\nxa enter !begun\nxa extend !not_begun\nxa ask\nxa accept !asked")
	if s.root.AcceptedAt() != 0 || s.plan.StatusIn(s.root) != StatusSupplement {
		t.Errorf("asked: %+v", s.root)
	}
	s.run("xa complete\nxa accept")
	if s.root.Due != 1_796_000_000 || s.root.Asks != 0 ||
		string(s.root.Submission.Answers) != `{"reason":"mất thẻ"}` || len(s.root.Papers()) != 2 ||
		s.root.AcceptedAt() == 0 {
		t.Errorf("accepted: %+v", s.root)
	}
	if r := story(t).run("xa enter\nxa ask\nxa refuse\nxa complete !ended"); r.plan.StatusIn(r.root) != StatusRefused {
		t.Errorf("refused while the applicant was asked: %s", r.plan.StatusIn(r.root))
	}
	story(t).run("xa accept\nxa ask\nxa complete\nxa complete at the desk !not_asked")
	s = story(t).run("xa enter\nxa ask\nxa late\nxa give up\nxa accept !begun")
	if s.root.Status != StatusStopped || s.root.Cause != Unanswered || s.root.AcceptedAt() != 0 {
		t.Errorf("given up: %+v", s.root)
	}
}

// TestAnAskedOfficeSendsBack: it alone sees what is missing, and the root's desk alone talks to the applicant.
func TestAnAskedOfficeSendsBack(t *testing.T) {
	s := story(t).run(`
		xa accept
		xa step
		xa send back !child_only
		xa forward
		xa ask !waiting
		huyen receive
		huyen ask !root_only
		huyen step
		huyen send back for nothing !nothing
		huyen send back
		huyen approve !ended
		xa note`)
	i, _ := s.plan.Next(s.root)
	if next := s.plan.Procedure.Route[i].ID; next != "approve" || len(s.root.Wished) != 3 ||
		s.root.Status != StatusProcessing {
		t.Errorf("sent back: next %s, %+v", next, s.root)
	}
	s.run("xa ask\nxa complete\nxa forward\nhuyen receive\nhuyen approve\nhuyen report\nxa note")
	if s.root.Wished != nil || s.root.Outcome != Approved || s.root.Children[1].First != "approve" {
		t.Errorf("asked again: %+v", s.root)
	}
}

func TestADueDateIsPutOffOnce(t *testing.T) {
	s := story(t).run("xa accept\nxa step\nxa forward\nxa extend without reason !reason\nxa extend by nothing !date")
	due := s.root.Due
	s.roles = []directory.Role{directory.DeskOfficer, directory.Specialist}
	s.run("xa extend !role")
	s.roles = everyone
	s.run("xa extend\nxa extend !extended")
	if s.root.Due != due+86_400 || s.root.Status != StatusWaiting {
		t.Errorf("put off: %+v", s.root)
	}
}

func TestAnApplicantWithdraws(t *testing.T) {
	for _, how := range []string{"withdraw", "withdraw at a portal"} {
		for _, before := range []string{"xa enter", "xa enter\nxa ask", "xa accept", "xa accept\nxa step\nxa ask"} {
			s := story(t).run(before + "\nxa " + how + "\nxa step !ended")
			if s.root.Status != StatusStopped || s.root.Cause != Withdrawn || s.root.Paused() {
				t.Errorf("%s after %q: %+v", how, before, s.root)
			}
		}
	}
	story(t).run(strings.Split(completed, "xa return")[0] + "xa withdraw !concluded\nxa ask !concluded")
	story(t).run("xa accept\nxa step\nxa forward\nxa withdraw\nxa withdraw !stopping")
}

// TestAReplyChangesOnlyWhatWasAsked: not even its own office can put other answers into a dossier by it.
func TestAReplyChangesOnlyWhatWasAsked(t *testing.T) {
	s := story(t).run("xa accept\nxa ask")
	honest := Reply{
		Version: 1, Chain: s.root.Chain, Ask: s.root.Pause.Ask, Portal: huyen, At: s.at, Answers: []byte(`{"reason":"x"}`),
	}
	for what, r := range map[string]Reply{
		"":                   honest,
		"another answer":     altered(honest, func(r *Reply) { r.Answers = []byte(`{"name":"ai đó","reason":"x"}`) }),
		"another ask":        altered(honest, func(r *Reply) { r.Ask = s.root.Chain }),
		"another chain":      altered(honest, func(r *Reply) { r.Chain = s.root.Pause.Ask }),
		"answers of no form": altered(honest, func(r *Reply) { r.Answers = []byte(`[1]`) }),
	} {
		signed, err := SignReply(keyFor(huyen), r)
		if err != nil {
			t.Fatal(err)
		}
		_, decided := Complete(s.root, s.plan, signed, Act{At: s.at, Office: xa}, Resumption{Due: s.root.Due})
		e := Event{
			Version: 1, Chain: s.root.Chain, Seq: s.root.Length, Prev: s.root.Head, Office: xa, At: s.root.At,
			Kind: action.Supplemented,
		}
		_, folded := Apply(s.root, forge(t, xa, e, Supplemented{Reply: signed, Due: s.root.Due}))
		if (decided == nil) != (what == "") || (folded == nil) != (what == "") {
			t.Errorf("%s: decided %v, folded %v", what, decided, folded)
		}
	}
	forged, err := SignReply(keyFor(xa), honest)
	if err != nil {
		t.Fatal(err)
	}
	e := Event{
		Version: 1, Chain: s.root.Chain, Seq: s.root.Length, Prev: s.root.Head, Office: xa, At: s.root.At,
		Kind: action.Supplemented,
	}
	if Verify(append(s.chain[:len(s.chain):len(s.chain)],
		forge(t, xa, e, Supplemented{Reply: forged, Due: s.root.Due})), keys) == nil {
		t.Error("a reply that its portal did not sign verifies")
	}
}

func TestOneMissingDocumentIsEnoughToAsk(t *testing.T) {
	wants := []Want{{Title: "Bản vẽ", Reason: "Chưa có"}}
	s := story(t).run("xa accept\nxa step")
	if _, err := Ask(s.root, s.plan, s.by(xa), Asked{Wants: wants, Until: s.root.Due}); err != nil {
		t.Errorf("ask the applicant: %v", err)
	}

	s.run("xa forward\nhuyen receive")
	if _, err := SendBack(s.mine(huyen), s.plan, s.by(huyen), wants, ""); err != nil {
		t.Errorf("send back: %v", err)
	}
}

func TestAReplyEitherAnswersOrWithdrawsOrCorrects(t *testing.T) {
	id := paper(1).Blob
	for name, c := range map[string]struct {
		Reply
		valid bool
	}{
		"answers":               {Reply{Ask: id}, true},
		"withdraws":             {Reply{Withdraw: true}, true},
		"corrects":              {Reply{Revision: &Revision{}}, true},
		"does nothing":          {Reply{}, false},
		"answers and withdraws": {Reply{Ask: id, Withdraw: true}, false},
	} {
		c.Chain, c.Portal, c.At = id, huyen, 1
		if err := c.Validate(); (err == nil) != c.valid {
			t.Errorf("%s: error = %v, want valid = %v", name, err, c.valid)
		}
	}
}

func TestAPartialReplyAddsNoDemandAndMovesNoDate(t *testing.T) {
	s := story(t).run("xa accept\nxa ask")
	reply := s.reply(s.root, false)
	rest := s.root.Pause.Wants[2:]

	for name, c := range map[string]struct {
		open  []Want
		due   int64
		valid bool
	}{
		"the rest stays open": {rest, s.root.Due, true},
		"a later date":        {rest, s.root.Due + 1, false},
		"another demand":      {[]Want{{Title: "Ảnh", Reason: "Chưa có"}}, s.root.Due, false},
	} {
		_, err := foldSupplemented(s.root, Signed{}, Supplemented{Reply: reply, Open: c.open, Due: c.due})
		if (err == nil) != c.valid {
			t.Errorf("%s: error = %v, want valid = %v", name, err, c.valid)
		}
	}
}
