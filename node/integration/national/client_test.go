package national

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"motcua/directory/catalogue"
	"motcua/node/base/loosejson"
)

// The exchange is written out, so that a mistake which client and mock share is seen.
func TestTheClientSpeaksAsTheAdapterIsDescribed(t *testing.T) {
	script := [][2]string{
		{`/mapi/login{"password":"s3cret","username":"H32"}`, `{"session":"a","error_code":0}`},
		{`"isUpdating":"False","madonvi":"H32","service":"DongBoHoSoMC","session":"a"}`,
			`{"error_code":-2,"message":"Session hết hạn"}`},
		{`/mapi/login`, "\ufeff" + `{"session":"b","error_code":"0"}`},
		{`/mapi/g{"data":[{`, `{"error_code":"-1","message":"Mã hồ sơ ĐÃ TỒN TẠI"}`},
		{`"isUpdating":"True"`, `{"error_code":"00"}`},
		{`"mahoso":"X-1","service":"TraCuuHoSo"`, `{"error_code":0,"result":[{"MAHOSO":"X-1 ","TrangThaiHoSo":4}]}`},
		{`"mahoso":"X-2"`, `{"error_code":-1,"message":"Không tìm thấy hồ sơ"}`},
		{`CapNhatTienDoHoSoMC`, `{"status":"ok"}`},
	}
	var calls atomic.Int32
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		b, _ := io.ReadAll(r.Body)
		line := script[calls.Add(1)-1]
		if !strings.Contains(r.URL.Path+string(b), line[0]) || r.Header.Get("dstcode") != "VN:1" {
			t.Errorf("got %s %s, want %s", r.URL.Path, b, line[0])
		}
		io.WriteString(w, line[1])
	}))
	defer s.Close()
	secret := filepath.Join(t.TempDir(), "secret")
	c := NewClient(Settings{URL: s.URL + "/", Secret: secret, Unit: "H32", Destination: "VN:1"})
	err := errors.Join(os.WriteFile(secret, []byte("s3cret\r\n"), 0o600),
		c.Put(t.Context(), Dossier{Code: "X-1"}, false))
	if h, _, errFind := c.Find(t.Context(), "X-1"); err != nil || h.State != Processing {
		t.Errorf("found %+v: %v, %v", h, err, errFind)
	}
	if _, exists, err := c.Find(t.Context(), "X-2"); exists || err != nil {
		t.Errorf("a dossier that is not found: %v, %v", exists, err)
	}
	if err := c.AddSteps(t.Context(), nil); !errors.Is(err, ErrSilent) {
		t.Errorf("an answer without error_code: %v", err)
	}
}

func TestTheImportReadsANationalEntry(t *testing.T) {
	b, _ := json.Marshal(Procedure{Code: "1.000001", Name: "Cấp giấy", Ways: []Way{
		{"1", []Term{{Amount: "3", Unit: "Ngày làm việc", Rates: []Rate{{Amount: "8000", Note: "Lệ phí"}}}}},
	}}.Record())
	c, err := catalogue.Read("nation.jsonl", b, catalogue.NewMap(catalogue.Tables{}), nil)
	for _, want := range []string{"1.000001", "Amount:3 Unit:working_day", "Amount:8000"} {
		if got := fmt.Sprintf("%+v", c); err != nil || !strings.Contains(got, want) {
			t.Errorf("no %s in %s: %v", want, got, err)
		}
	}
}

func FuzzWhatIsReadIsWrittenAndReadAgainTheSame(f *testing.F) {
	f.Add([]byte(`{"MaHoSo":1,"Han":20261125090000,"TienDo":[{"TrangThai":true}],"DanhSachLePhi":[{"Gia":8e3}]}`))
	f.Fuzz(func(t *testing.T, b []byte) {
		var first, second Held
		names := loosejson.Names{"NgayHenTra": "Han"}
		if names.Read(b, &first) != nil {
			return
		}
		b, err := names.Write(first)
		if err = errors.Join(err, names.Read(b, &second)); err != nil || Compare(first.Dossier, second) != nil {
			t.Errorf("%+v became %+v: %v", first, second, err)
		}
	})
}
