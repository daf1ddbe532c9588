package account

import (
	"errors"
	"slices"
	"strconv"
	"strings"
	"sync"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
)

// maxNamed bounds the colleagues that a refusal names.
const maxNamed = 5

// NameWhoMay words a refusal for want of a role: which role in which field is asked for, and who has it here. Other
// errors stay.
func (rt *Rights) NameWhoMay(err error, k action.Kind, ws ...directory.Work) error {
	r, ok := errors.AsType[*dossier.Rule](err)
	if !ok || r.Code != dossier.RuleRole || len(ws) == 0 {
		return err
	}
	return rt.missingRole(r, k, ws, rt.Staff)
}

// NameRules is named for every action of a view.
func (rt *Rights) NameRules(as []dossier.Action, ws ...directory.Work) []dossier.Action {
	staff := sync.OnceValues(rt.Staff)
	for i, a := range as {
		if a.Why != nil && a.Why.Code == dossier.RuleRole {
			as[i].Why = rt.missingRole(a.Why, a.Kind, ws, staff)
		}
	}
	return as
}

// staffList reads the staff, when it is needed.
type staffList func() ([]directory.Account, error)

func (rt *Rights) missingRole(r *dossier.Rule, k action.Kind, ws []directory.Work, staff staffList) *dossier.Rule {
	roles := action.Of(k).Roles
	if len(roles) == 0 {
		return r
	}
	who := rt.whoMay(roles, ws, staff)
	vi := "Việc này cần vai trò " + roleNames(roles, "vi") + rt.inField(ws[0].Field, "vi") + "."
	en := "This needs the role of " + roleNames(roles, "en") + rt.inField(ws[0].Field, "en") + "."
	if k == action.StepDone || k == action.StepUndone {
		vi += " Cán bộ Một cửa chỉ được giao tiếp nhận và trả kết quả thì không làm bước này."
		en += " A desk officer who only receives and returns dossiers does not do this step."
	}
	if len(who) > 0 {
		vi += " Người có vai trò này: " + strings.Join(who, ", ") + "."
		en += " Who has it: " + strings.Join(who, ", ") + "."
	} else {
		vi += " Tại cơ quan này hôm nay chưa có ai giữ vai trò đó; đề nghị quản trị viên giao vai trò hoặc ủy quyền."
		en += " Nobody has it at this office today; ask the administrator for a role or a delegation."
	}
	return &dossier.Rule{Code: r.Code, Message: directory.Text{VI: vi, EN: en}}
}

// whoMay are the names of this office's staff who may do a piece of work today.
func (rt *Rights) whoMay(roles []directory.Role, ws []directory.Work, list staffList) (out []string) {
	staff, err := list()
	if err != nil {
		return nil
	}
	for _, a := range staff {
		if slices.ContainsFunc(ws, func(w directory.Work) bool { return rt.may(a, roles, w) }) {
			out = append(out, a.Name)
		}
	}
	if len(out) > maxNamed {
		out = append(out[:maxNamed], "… (+"+strconv.Itoa(len(out)-maxNamed)+")")
	}
	return out
}

func (rt *Rights) inField(field, lang string) string {
	for _, f := range rt.Catalogue.Fields(rt.Today()) {
		if f.ID == field && lang == "vi" {
			return " lĩnh vực " + f.Name.VI
		} else if f.ID == field {
			return " in the field " + f.Name.In(lang)
		}
	}
	return ""
}

func roleNames(roles []directory.Role, lang string) string {
	names := map[directory.Role]directory.Text{
		directory.DeskOfficer: {VI: "Cán bộ Một cửa", EN: "desk officer"},
		directory.Specialist:  {VI: "Chuyên viên", EN: "specialist"},
		directory.Signatory:   {VI: "Người ký duyệt", EN: "signatory"},
		directory.Admin:       {VI: "Quản trị hệ thống", EN: "administrator"},
	}
	var out []string
	for _, r := range roles {
		out = append(out, names[r].In(lang))
	}
	return strings.Join(out, map[string]string{"vi": " hoặc ", "en": " or "}[lang])
}
