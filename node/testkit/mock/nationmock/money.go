package nationmock

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"

	"motcua/crypto/digest"
	"motcua/node/integration/national"
	"motcua/node/payment/reconcile"
)

// BankPath is where the bank gives its notices.
const BankPath = "/bank/transactions"

type order struct {
	national.Order
	Paid bool
}

func (n *Nation) checkout(c call) (any, error) {
	var o order
	if err := json.Unmarshal(c.Data, &o.Order); err != nil || o.Amount == 0 || o.Reference == "" {
		return nil, errors.New("thiếu trường SoTien hoặc MaThamChieu")
	}
	id := digest.Of([]byte(n.config.Secret + o.Reference)).String()[:32]
	if old := n.data.Orders[id]; old == nil || !old.Paid {
		n.data.Orders[id] = &o
	}
	return "http://" + c.host + "/pay/" + id, nil
}

// servePayer is the platform's page. An order is paid once.
func (n *Nation) servePayer(w http.ResponseWriter, r *http.Request) {
	gaveUp := r.PostFormValue("cancel") != ""
	n.mu.Lock()
	defer n.mu.Unlock()
	o := n.data.Orders[r.PathValue("order")]
	if o == nil {
		http.NotFound(w, r)
		return
	}
	if r.Method == http.MethodPost && !o.Paid {
		p := national.Payment{ID: fmt.Sprint("GD", n.number()), Amount: o.Amount, At: n.now(), Outcome: national.Paid}
		if o.Paid = !gaveUp; gaveUp {
			p.Outcome = "24"
		}
		n.post(national.KindPayment, o.Office, o.Code, p)
	}
	if gaveUp {
		http.Redirect(w, r, o.Back, http.StatusSeeOther)
		return
	}
	pages.ExecuteTemplate(w, "pay", o)
}

// Transfer brings money to an account. The bank writes its own words around the payer's, as banks do.
func (n *Nation) Transfer(account string, amount int64, text string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	id := fmt.Sprint("FT", n.number())
	l := reconcile.Line{ID: id, Amount: amount, At: n.config.Now(),
		Text: "IBFT." + id + "." + text + ".CT toi " + account}
	if n.data.Accounts[account] = append(n.data.Accounts[account], l); n.strikes(Doubled, 1) {
		n.data.Accounts[account] = append(n.data.Accounts[account], l)
	}
}

func (n *Nation) serveBank(w http.ResponseWriter, r *http.Request) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if r.Header.Get("Authorization") != "Bearer "+n.config.Secret {
		http.Error(w, "wrong token", http.StatusUnauthorized)
		return
	}
	if n.strikes(Lost, 5) {
		http.Error(w, "busy", http.StatusBadGateway)
		return
	}
	after, s := r.FormValue("after"), reconcile.Statement{Lines: []reconcile.Line{}}
	for _, l := range n.data.Accounts[r.FormValue("account")] {
		if l.ID > after && len(s.Lines) < reconcile.MaxLines {
			s.Lines, s.Next = append(s.Lines, l), l.ID
		}
	}
	writeJSON(w, s)
}
