package nationmock

import (
	"cmp"
	"crypto/rand"
	_ "embed"
	"errors"
	"fmt"
	"html/template"
	"io"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/dossier"
	"motcua/node/integration/national"
)

//go:embed page.tmpl
var source string

var pages = template.Must(template.New("").Funcs(template.FuncMap{
	"state": func(s national.State) string { return s.Words(i18n.VI) },
	"money": i18n.VI.Money,
	"has":   slices.Contains[[]Fault],
}).Parse(source))

func (n *Nation) showPage(w http.ResponseWriter, r *http.Request) {
	all := sorting.SortedFunc(slices.Collect(maps.Values(n.Dossiers())), func(a, b national.Held) int {
		return cmp.Or(cmp.Compare(max(b.Filed, b.Accepted), max(a.Filed, a.Accepted)), cmp.Compare(b.Code, a.Code))
	})
	v := map[string]any{
		"Count": len(all), "Dossiers": all[:min(len(all), 100)], "Dark": n.isDark(), "Faults": Faults(),
		"Done": r.FormValue("done"), "Offices": n.config.Offices, "Procedures": n.config.Procedures,
		"Today": directory.DateOf(n.config.Now()),
	}
	n.mu.Lock()
	v["Pushes"], v["Statuses"] = n.province.address != "", maps.Clone(n.data.Statuses)
	v["On"], v["Until"] = n.faults, i18n.VI.Time(n.dark)
	n.mu.Unlock()
	pages.ExecuteTemplate(w, "page", v)
}

func (n *Nation) serveAct(w http.ResponseWriter, r *http.Request) {
	done, err := n.act(r)
	if err != nil {
		http.Error(w, err.Error(), http.StatusUnprocessableEntity)
		return
	}
	http.Redirect(w, r, "/?"+url.Values{"done": {done}}.Encode(), http.StatusSeeOther)
}

// act does what a form of the page asks for, and names what it has made.
func (n *Nation) act(r *http.Request) (string, error) {
	typed := func(name string) string { return input.Line(r.FormValue(name)) }
	d := national.Dossier{
		Code: typed("code"), Procedure: typed("procedure"), Applicant: typed("name"), Identity: typed("identity"),
		Phone: typed("phone"), State: national.State(typed("state")),
	}
	switch r.PathValue("act") {
	case "dark":
		long, err := time.ParseDuration(typed("for"))
		if err == nil {
			n.Darken(long)
		}
		return "", err
	case "faults":
		faults, err := ParseFaults(strings.Join(r.Form["faults"], ","))
		if err == nil {
			n.SetFaults(faults...)
		}
		return "", err
	case "file":
		d.Papers = n.uploaded(r, d.Procedure)
		return n.File(typed("office"), national.Filing{Dossier: d}), nil
	case "wish":
		wish := national.Wish{ID: rand.Text(), Withdraw: typed("withdraw") != "", Note: typed("note")}
		wish.Papers = n.uploaded(r, n.Dossiers()[d.Code].Procedure)
		n.Post(national.KindWish, "", d.Code, wish)
		return d.Code, nil
	case "promotion", "tax-notice", "tax-payment":
		return n.pushTyped(r, typed)
	case "ministry":
		return n.Ministry(typed("office"), d), nil
	case "spoil":
		return d.Code, n.Spoil(d.Code, d.State)
	case "transfer":
		amount, ok := input.Money(typed("amount"))
		if !ok || amount == 0 || amount > dossier.MaxMoney {
			return "", errors.New("amount: want a number of đồng")
		}
		n.Transfer(input.Code(typed("account")), int64(amount), typed("text"))
		return i18n.VI.Money(amount), nil
	}
	return "", errors.New("no such act")
}

// uploaded keeps the file of a form as the first paper that a procedure requires.
func (n *Nation) uploaded(r *http.Request, procedure string) []national.Paper {
	f, head, err := r.FormFile("paper")
	if err != nil {
		return nil
	}
	defer f.Close()
	b, _ := io.ReadAll(f) // it is in memory
	requirement := ""
	for _, p := range n.config.Procedures {
		if p.Code == procedure && len(p.Requirements) > 0 {
			requirement = p.Requirements[0].ID
		}
	}
	return []national.Paper{n.Paper(head.Filename, requirement, b)}
}

// pushTyped pushes what a form of the page has, and returns the province's answer.
func (n *Nation) pushTyped(r *http.Request, typed func(string) string) (_ string, err error) {
	var reply Reply
	amount, ok := input.Money(typed("amount"))
	tax := Tax{Dossier: typed("code"), Number: typed("number"), TaxCode: typed("identity"), Amount: amount}
	switch act := r.PathValue("act"); {
	case act == "promotion":
		p := Promotion{Trader: typed("name"), TaxCode: typed("identity"), Programme: typed("programme")}
		if f, _, err := r.FormFile("paper"); err == nil {
			defer f.Close()
			p.Notice, _ = io.ReadAll(f) // it is in memory
		}
		_, reply, err = n.PushPromotion(r.Context(), p)
	case !ok:
		err = errors.New("amount: want a number of đồng")
	case act == "tax-notice":
		reply, err = n.PushTaxNotices(r.Context(), tax)
	default:
		reply, err = n.PushTaxPayment(r.Context(), tax)
	}
	return fmt.Sprintf("error_code %d, %s", reply.Code, reply.Message), err
}
