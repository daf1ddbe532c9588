package nationmock

import (
	"bytes"
	"cmp"
	"encoding/json"
	"io"
	"net/http"
	"path"
)

// FrontPath is where the local front is, and FrontSteps its path for steps below that.
const (
	FrontPath  = "/KetNoiMotCuaQuocGia"
	FrontSteps = "/DongBoTienTrinh"
)

// mountFront mounts an address for each operation. A front has no sign-in, and cannot look a dossier up.
func (n *Nation) mountFront() {
	mount := func(method, path, service string) {
		n.Mount(method+" "+FrontPath+path, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			n.serveFront(w, r, service)
		}))
	}
	mount("POST", "/DongBoHoSoMC", "DongBoHoSoMC")
	mount("POST", FrontSteps, "CapNhatTienDoHoSoMC")
	mount("POST", "/DongBoTrangThaiHoSoKM", "DongBoTrangThaiHoSo")
	mount("GET", "/LayDanhSachTTHC", "LayDanhSachTTHC")
	mount("GET", "/LayThuTuc", "LayThuTuc")
	n.Mount("POST "+FrontPath+"/getfile", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var in struct{ DuongDan string }
		json.NewDecoder(r.Body).Decode(&in) // no file has an empty address
		if b, ok := n.file(in.DuongDan); ok {
			writeJSON(w, b)
		} else {
			http.NotFound(w, r)
		}
	}))
}

func (n *Nation) serveFront(w http.ResponseWriter, r *http.Request, service string) {
	q := r.URL.Query()
	c := call{
		Service: service, Unit: q.Get("MaDinhDanhDV"), IsUpdating: q.Get("isUpdating"), Procedure: q.Get("maTTHC"),
		Type: "2", byFront: true,
	}
	if service != "DongBoHoSoMC" {
		c.Unit = cmp.Or(c.Unit, "the front's own")
	}
	c.Data, _ = io.ReadAll(r.Body) // what is cut short is no JSON
	status, body := n.answerInTime(r, c)
	if !c.writes() && bytes.HasPrefix(body, []byte("{")) { // the adapter's answer comes as a text
		body, _ = json.Marshal(object{"message": string(body)})
	}
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	w.Write(body)
}

// file returns the file at an address that a push has named.
func (n *Nation) file(address string) ([]byte, bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	b, ok := n.data.Files[path.Base(address)]
	return b, ok
}
