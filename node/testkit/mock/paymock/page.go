package paymock

import (
	"html/template"
	"net/http"
	"path"
)

var page = template.Must(template.New("").Parse(`<!doctype html><html lang="vi"><meta charset="utf-8">
<meta name="viewport" content="width=device-width"><title>Nền tảng thanh toán (thử nghiệm)</title>
<main><h1>Nền tảng thanh toán (thử nghiệm)</h1><p>{{.Purpose}}: {{.Amount}} đồng. Không có tiền thật.</p>
{{if eq .State "1"}}<p>Đã thanh toán.</p>{{else}}{{if .State}}<p>Chưa thanh toán.</p>{{end}}
<form method="post"><button>Thanh toán</button> <button name="cancel" value="1">Hủy</button></form>{{end}}</main>`))

// servePage is the payer's page. It leads nowhere afterwards, for INIT names no address to return to.
func (p *Platform) servePage(w http.ResponseWriter, r *http.Request) {
	switch {
	case r.Method != http.MethodPost:
	case r.PostFormValue("cancel") != "":
		p.Pay(r.URL.Path, -1)
	default:
		p.Pay(r.URL.Path, 0)
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	a := p.attempts[path.Base(r.URL.Path)]
	if a == nil {
		http.NotFound(w, r)
		return
	}
	page.Execute(w, object{"Purpose": a.init["ThongTinGiaoDich"], "Amount": a.init["SoTien"], "State": a.state})
}
