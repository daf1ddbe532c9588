package counter

import (
	"encoding/json"
	"fmt"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/form"
	"motcua/node/dossier/localterms"
	"motcua/node/payment"
)

// Visit is one dossier that somebody brings, or that comes by post.
type Visit struct {
	Procedure string
	// Local is the procedure as the office has entered it. It is nil for one of the catalogue.
	Local *localterms.Entry `json:",omitempty"`
	// InCharge is the office that decides. Without one it is the only office that can, or else this one.
	InCharge  directory.OfficeCode
	Applicant dossier.Applicant
	Intake    dossier.Intake // its Officer and InCharge are filled in
	// Answers are a JSON object for the procedure's form. Any may be left out where the form is on paper.
	Answers []byte
	Papers  []dossier.Attachment // that this office holds already
	Reused  []dossier.Reused     // which of them came from other offices
	Lang    string
	Fee     payment.Choice

	// Chosen are the answers about the case: ids of options, by question. Any may be left out.
	Chosen map[string]string `json:",omitempty"`

	// Replaces is a dossier of the person under a wrong procedure. It ends, and this one gets its account, files,
	// payments and time of receipt.
	Replaces digest.Digest `json:",omitzero"`
	// After is set where this person's dossier was first received for somebody else.
	After *TakenOver `json:",omitempty"`

	// At most one of Done, Wants and Refusal is set. With none, the dossier is accepted and goes its route.
	Done    bool           // the result is handed back at once: see [dossier.AtOnce]
	Wants   []dossier.Want // what is missing
	Until   directory.Date // the last day to bring it
	Refusal string         // why it is not accepted
	Note    string         // with Done or Wants

	// Certifies are the papers of a certification. With Done they go into their book; otherwise they are kept until
	// the dossier is certified.
	Certifies []certentry.Entry `json:",omitempty"`
}

// The rules of a visit.
const (
	RulePerson    dossier.RuleCode = "person"
	RuleAuthority dossier.RuleCode = "authority"
	RulePapers    dossier.RuleCode = "papers"
	RuleAnswers   dossier.RuleCode = "answers"
	RuleInCharge  dossier.RuleCode = "in_charge"
)

func refusal(code dossier.RuleCode, vi, en string) error {
	return &dossier.Rule{Code: code, Message: directory.Text{VI: vi, EN: en}}
}

// checkPeople refuses a visit of which it is not clear whose it is, or by what right another brings it.
func (v Visit) checkPeople(officer directory.Account, today directory.Date) error {
	in, right := v.Intake, v.Intake.Authority
	switch {
	case v.Applicant.Name == "":
		return refusal(RulePerson, "Nhập tên chủ hồ sơ.", "Enter the name of the person concerned.")
	case v.Applicant.Account != "" && (v.Applicant.Account == officer.ID || v.Applicant.Account == in.Helper.Account):
		return refusal(RulePerson, "Hồ sơ đứng tên người dân, không dùng tài khoản của người tiếp nhận hay hỗ trợ.",
			"A dossier is filed in the person's own name, never under the account of who receives or helps.")
	case in.Filer.Name == "" && (right.Kind != 0 || in.Organisation && in.Channel != dossier.Postal):
		return refusal(RuleAuthority, "Nhập tên người nộp hồ sơ.", "Enter the name of who hands it in.")
	case in.Filer.Name != "" && right.Kind == 0, right.Kind == dossier.Related && right.Relation == "":
		return refusal(RuleAuthority, "Ghi giấy ủy quyền, hoặc quan hệ của người nộp với chủ hồ sơ.",
			"Give the authorisation, or how who hands it in is related to the person concerned.")
	case right.Kind == dossier.Authorised && right.Number == "" && right.Date == "":
		return refusal(RuleAuthority, "Nhập số hoặc ngày của giấy ủy quyền.",
			"Enter the number or the date of the authorisation.")
	case right.Date > today:
		return refusal(RuleAuthority, "Ngày của giấy ủy quyền không được sau hôm nay.",
			"The authorisation cannot be dated after today.")
	}
	return nil
}

// checkPapers refuses papers of another procedure, and one that is counted twice.
func (v Visit) checkPapers(p directory.Procedure) error {
	open := slices.Clone(p.Requirements)
	for _, h := range v.Intake.Papers {
		i := slices.IndexFunc(open, func(r directory.Requirement) bool { return r.ID == h.Requirement })
		switch {
		case h.Validate() != nil:
			return refusal(RulePapers, "Ghi tên và số bản của từng giấy tờ đã nhận.",
				"Give the title and the number of each document that was handed in.")
		case i >= 0:
			open = slices.Delete(open, i, i+1)
		case h.Requirement != "":
			return refusal(RulePapers, "Danh mục giấy tờ của thủ tục đã thay đổi. Hãy đánh dấu lại.",
				"The procedure's list of documents has changed. Tick them again.")
		}
	}
	return nil
}

// checkAnswers checks what was typed of the form. An assisted filing has no form on paper, and so needs all of it.
func (r *Reception) checkAnswers(v Visit, p directory.Procedure) error {
	var given map[string]json.RawMessage
	if err := json.Unmarshal(v.Answers, &given); err != nil {
		return fmt.Errorf("%w: %w", form.ErrAnswers, err)
	}
	whole := v.Intake.Channel == dossier.Assisted && v.accepts() && v.Replaces.IsZero()
	if len(given) == 0 && !whole {
		return nil
	}
	f, err := r.FormOf(p)
	if err != nil {
		return err
	}
	problems, err := f.Validate(v.Answers)
	for _, problem := range problems {
		if whole || problem.Field == "" || form.At(v.Answers, problem.Field) != "" {
			return &dossier.Rule{Code: RuleAnswers, Message: problem.Message}
		}
	}
	return err
}

func (v Visit) accepts() bool { return v.Refusal == "" && len(v.Wants) == 0 }
