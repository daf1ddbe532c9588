package dossier

import (
	"bytes"
	"errors"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier/action"
)

// MaxCorrections bounds the corrections of one dossier.
const MaxCorrections = 40

// Rectified corrects or completes the details of a dossier or submission. It moves neither status nor clock, and
// changes no result.
type Rectified struct {
	Was    Details `cbor:"1,keyasint"`
	Now    Details `cbor:"2,keyasint"`
	Reason string  `cbor:"3,keyasint"`
	From   Asker   `cbor:"4,keyasint,omitzero"` // zero where the root's own officer acts
	// KeepsSlip says that a changed number is the same person's. Without it, such a change makes the slip void.
	KeepsSlip bool `cbor:"5,keyasint,omitempty"`
}

// Asker is the officer of an asked office who has sent a correction, an apology or a scan to the root.
type Asker struct {
	ID      digest.Digest `cbor:"1,keyasint"` // of the request, chosen by that office
	Office  string        `cbor:"2,keyasint"`
	Officer string        `cbor:"3,keyasint"`
}

// Correction is a correction as its chain has it. Sheets carry it: keys are append only.
type Correction struct {
	Rectified `cbor:"1,keyasint"`
	Seq       uint64 `cbor:"2,keyasint"` // of its event
	At        int64  `cbor:"3,keyasint"` // Unix milliseconds
	By        string `cbor:"4,keyasint"` // the officer's name
}

// Validate checks form and bounds.
func (b Rectified) Validate() error {
	errs := []error{b.Now.Validate(), validText("reason", b.Reason, true), validNames(b.From.Officer)}
	if b.From != (Asker{}) {
		errs = append(errs, directory.OfficeCode(b.From.Office).Validate())
	}
	if b.Was.Equal(b.Now) || (len(b.Was.Answers) == 0) != (len(b.Now.Answers) == 0) {
		errs = append(errs, errors.New("nothing is corrected, or the old answers are not kept"))
	}
	return errors.Join(errs...)
}

func (b Rectified) facts() Facts { return Facts{Note: b.Reason, By: b.From.Officer} }

// The rules of corrections.
const (
	RuleUnchanged RuleCode = "unchanged" // the dossier says so already
	RuleMeanwhile RuleCode = "meanwhile" // somebody else has changed the same value
	RuleFixed     RuleCode = "fixed"     // this value cannot be corrected, or not now
)

// ChangedMeanwhile refuses a correction of a value that is not as its officer saw it.
func ChangedMeanwhile() *Rule {
	return said(RuleMeanwhile, "Nội dung này vừa được sửa ở nơi khác. Hãy xem lại hồ sơ rồi đính chính tiếp.",
		"This was changed elsewhere meanwhile. Look at the dossier again, and correct it from there.")
}

func rectifiable(t *attempt) *Rule {
	switch {
	case t.Question != "":
		return said(RuleOpinion, "Cơ quan được lấy ý kiến không đính chính hồ sơ. Hãy nêu sai sót trong ý kiến trả lời.",
			"A consulted office does not correct the dossier. Name the mistake in your opinion.")
	case t.Ended() && t.by.Account != "" && !t.by.signs():
		return said(RuleEnded, "Hồ sơ đã kết thúc nên chỉ người ký duyệt mới đính chính được.",
			"The dossier has ended, so only a signatory can correct it.")
	}
	return nil
}

// MayRectify is the rule that forbids the actor any correction from a chain, root or child; nil for none.
func MayRectify(s State, a Act) *Rule { return permit(action.Rectified, s, Plan{}, a) }

// Correcting applies to a root what somebody has changed from in.Was to in.Now, and returns the correction that this
// comes to. Account names the account of a person whose number is corrected, "" for none.
func Correcting(root State, in Rectified, account func(Applicant) directory.AccountID) (Rectified, *Rule) {
	was := root.Details()
	now, ok := was.Merge(in.Was, in.Now)
	switch in.Reason = strings.TrimSpace(in.Reason); {
	case !ok:
		return in, ChangedMeanwhile()
	case now.Equal(was):
		return in, said(RuleUnchanged, "Không có gì khác với nội dung đang ghi trong hồ sơ.",
			"Nothing differs from what the dossier says.")
	case in.Reason == "":
		return in, rule(RuleReason)
	case !keepsPersons(root, now):
		return in, OtherPerson()
	}

	// What a counter received lies in the account of the person concerned. What was filed online stays with its filer.
	another := now.Applicant.Identity != was.Applicant.Identity
	if root.Submission.Intake != nil && (another || was.Applicant.Account == "") {
		now.Applicant.Account = account(now.Applicant)
	}
	if bytes.Equal(was.Answers, now.Answers) {
		was.Answers, now.Answers = nil, nil
	}
	in.Was, in.Now = was, now
	filerStays := now.Filer.Name != "" || was.Filer.Name == ""
	in.KeepsSlip = filerStays && (isAnother(was.Applicant, now.Applicant) || isAnother(was.Filer, now.Filer))
	return in, againstCorrection(root, in)
}

func againstCorrection(s State, b Rectified) *Rule {
	was, now := b.Was, b.Now
	numbers := was.Applicant.Identity != now.Applicant.Identity || was.Filer.Identity != now.Filer.Identity
	online := s.Submission.Intake == nil
	asksAnswers := slices.ContainsFunc(s.Pause.Wants, func(w Want) bool { return w.Field != "" })
	switch {
	case len(s.Corrections) >= MaxCorrections:
		return said(RuleOften, "Hồ sơ đã được đính chính quá nhiều lần.", "The dossier was corrected too often.")
	case was.Authority.Mandate != now.Authority.Mandate,
		was.Authority.Mandate && (numbers || was.Authority != now.Authority):
		return said(RuleFixed, "Hồ sơ nộp theo ủy quyền điện tử: số định danh và căn cứ nộp thay lấy từ ủy quyền đó, "+
			"không sửa được. Nếu nhầm người, hãy dừng hồ sơ và nộp lại.",
			"It was filed under a mandate, which gives both numbers and the authority. If the person is wrong, "+
				"stop the dossier and file again.")
	case online && (was.Authority.Kind != now.Authority.Kind || now.Subject != "" || now.Sets != 0 ||
		was.Applicant.Account != now.Applicant.Account || now.Authority.Kind == 0 && now.Filer != Applicant{}):
		return said(RuleFixed, "Hồ sơ nộp trực tuyến không đổi được người nộp hay tư cách nộp, và không ghi số bộ "+
			"hay nội dung yêu cầu.",
			"What was filed online keeps its filer and the kind of authority, and has no sets and no subject.")
	case len(now.Answers) > 0 && asksAnswers && was.Applicant.Account != "": // the reply would not fit any more
		return said(RuleFixed, "Người nộp đang được yêu cầu sửa tờ khai. Hãy ghi nhận bổ sung trước, rồi đính chính "+
			"tờ khai sau.",
			"The applicant is asked to amend the form. Record the reply first, and correct the answers afterwards.")
	}
	return unless(b.Validate() == nil, RuleText)
}

// Rectify records a correction that [Correcting] has returned.
func Rectify(root State, a Act, b Rectified) (Event, error) {
	if root.IsChild {
		return Event{}, rule(RuleRootOnly)
	}
	return a.permitted(root, action.Rectified, b)
}

func foldRectified(s State, e Signed, b Rectified) (State, error) {
	was := s.Details()
	if len(b.Was.Answers) == 0 {
		was.Answers = nil
	}
	if s.IsChild || !was.Equal(b.Was) {
		return s, chainError("a correction stands on the root chain, and keeps the values that it replaces")
	}
	if r := againstCorrection(s, b); r != nil {
		return s, chainError("the correction breaks the rule %q", r.Code)
	}
	c := Correction{Rectified: b, Seq: e.Event.Seq, At: e.Event.At, By: e.Event.Actor.Name}
	if b.From.Officer != "" {
		c.By = b.From.Officer
	}
	changesHands := isAnother(was.Applicant, b.Now.Applicant) || isAnother(was.Filer, b.Now.Filer)
	if s.Submission.Intake != nil && changesHands && !b.KeepsSlip {
		s.SlipFrom = e.Event.Seq
	}
	s.Submission, s.Corrections = s.Submission.with(b.Now), append(slices.Clip(s.Corrections), c)
	return s, nil
}
