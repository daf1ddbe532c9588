//go:build e2e

package verifier

import (
	"bytes"
	"cmp"
	"fmt"
	"image"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"motcua/crypto/machinekey"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/directory/edition"
	"motcua/node/base/i18n"
	"motcua/node/catalogue/printtemplate"
	"motcua/node/document/layout"
	"motcua/node/document/qrcode"
	"motcua/node/document/signedqr"
	"motcua/node/dossier/letter"
	"motcua/node/testkit/chromium"
	"motcua/node/testkit/printtest"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

var given = time.Date(2026, 11, 25, 9, 0, 0, 0, directory.Zone)

// province has keys in every state, and a code for each with its verdict; none for what is no stamp.
func province() (keys signedqr.Keys, genuine string, codes map[string]signedqr.Verdict) {
	e := edition.Edition{Number: 41, Cut: given.UnixMilli(), Province: directory.Text{VI: "tỉnh Khánh Hòa"}}
	e.Offices = []directory.Office{{Code: "H32.1", Names: []directory.Named{
		{Text: directory.Text{VI: "UBND xã </script>"}},
		{Text: directory.Text{VI: "UBND phường"}, Valid: directory.Period{From: "2026-11-26"}},
	}}}
	sign := func(n directory.Node, ref string) string {
		key := must(signed.NewKey(bytes.Repeat([]byte{byte(len(e.Nodes) + 1)}, signed.SeedSize)))
		n.Office, n.Identity = cmp.Or(n.Office, "H32.1"), machinekey.Public{Sign: key.Public().Bytes()}
		e.Nodes = append(e.Nodes, n)
		return must(signedqr.Sign(key, signedqr.Claim{
			Kind: "receipt", Title: "Giấy tiếp nhận hồ sơ và hẹn trả kết quả", Code: "H32.1-261125-0001", Ref: ref,
			Name: "Nguyễn Văn Hải", Identity: "056085001234", At: given, Due: given.AddDate(0, 0, 9), Amount: 1234000,
			Number: "261125-0001/GTN-TTPVHCC", Digest: signedqr.DigestOf(nil),
		}))
	}
	unknown, genuine := sign(directory.Node{}, ""), sign(directory.Node{}, "")
	codes = map[string]signedqr.Verdict{
		genuine: signedqr.Genuine, " " + strings.ToLower(genuine): signedqr.Genuine, unknown: signedqr.UnknownKey,
		strings.Replace(genuine, "20261204", "20261203", 1):               signedqr.Forged,
		genuine[:len(genuine)-103] + strings.Repeat("A", 103):             signedqr.Forged,
		sign(directory.Node{Revoked: given.Unix()}, ""):                   signedqr.DeadKey,
		sign(directory.Node{Revoked: given.Unix() + 60}, ""):              signedqr.LostKey,
		sign(directory.Node{Retired: given.Unix() + 60}, ""):              signedqr.Genuine,
		sign(directory.Node{Retired: given.AddDate(0, -2, 0).Unix()}, ""): signedqr.DeadKey,
		sign(directory.Node{}, "A"):                                       signedqr.Recalled,
		sign(directory.Node{}, "B"):                                       signedqr.Corrected,
		sign(directory.Node{Office: "H32.2"}, "A"):                        signedqr.Genuine,

		genuine[:200]: "", "MOTCUA2*X": "", "xin chào": "",
	}
	e.Nodes = e.Nodes[1:]
	keys = signedqr.KeysOf(&e)
	keys.Recalls = []signedqr.Recall{
		{Office: "H32.1", Ref: "A", At: given.Unix() + 600},
		{Office: "H32.1", Ref: "B", At: given.Unix() + 900, Corrected: true},
	}
	return keys, genuine, codes
}

// toldByANode is the text of a node's answer, but for the edition, which the page names in its foot.
func toldByANode(keys signedqr.Keys, code string) (string, signedqr.Verdict) {
	r, err := keys.Examine([]byte(code))
	if err != nil {
		return signedqr.Why(i18n.VI, err), ""
	}
	told := r.Tell(i18n.VI)
	out := told.Verdict.Label + told.Verdict.Means
	for _, row := range told.Rows {
		out += row.Label + row.Value
	}
	return out + strings.Join(told.Notes[:len(told.Notes)-1], ""), r.Verdict
}

const shownAnswer = `document.getElementById("answer").textContent`

// answerTo types a code, and returns the answer on the page.
func answerTo(phone *chromium.Tab, code string) string {
	phone.T.Helper()
	return phone.Eval(fmt.Sprintf(`document.forms[0].text.value = %q; document.forms[0].requestSubmit();`, code) +
		shownAnswer)
}

// files writes the page, a photo of a receipt that was copied twice, and a film of that copy.
func files(t *testing.T, page []byte, code string) (dir string) {
	s := printtemplate.BuiltinOn("2026-11-25").Fill(letter.Receipt, letter.Head{Name: "UBND xã"}, given, nil, nil).Sheet
	s.QR, dir = code, t.TempDir()
	copied := printtest.Copy(printtest.Copy(printtest.Picture(t, must(layout.PDF(s, layout.A4)), false), 1), 2)
	film := []byte("YUV4MPEG2 W1280 H720 F5:1 Ip A1:1 C420jpeg\nFRAME\n")
	for y := range 720 {
		film = append(film, copied.Pix[y*copied.Stride:][:1280]...)
	}
	film = append(film, bytes.Repeat([]byte{128}, 1280*720/2)...)
	photo := image.NewGray(image.Rect(0, 0, 1300, 2600)) // the code for paying is the clearer one
	copy(photo.Pix, copied.Pix)
	toPay := must(qrcode.Encode("00020101021238"))
	for i := range copied.Pix {
		x, y := i%1300/30-10, i/1300/30-10
		outside := min(x, y) < 0 || max(x, y) >= toPay.Size
		if outside || !toPay.Black(x, y) {
			photo.Pix[len(copied.Pix)+i] = 0xff
		}
	}
	for name, b := range map[string][]byte{
		"page.html": page, "photo.jpg": printtest.Photo(t, photo), "film.y4m": film,
	} {
		if err := os.WriteFile(filepath.Join(dir, name), b, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func TestAPhoneWithoutANetworkSaysWhatANodeSays(t *testing.T) {
	keys, genuine, codes := province()
	page := must(Page(i18n.VI, keys, time.Now()))
	dir := files(t, page, genuine)
	phone, saved := chromium.Start(t, chromium.Camera(filepath.Join(dir, "film.y4m"))), "file://"+dir+"/page.html"
	phone.Resize(380, 1250)
	phone.Open(saved)
	for code, want := range codes {
		words, verdict := toldByANode(keys, code)
		if got := answerTo(phone, code); verdict != want || got != words {
			t.Errorf("%s: want %q\nthe node: %s\nthe phone: %s", code, want, words, got)
		}
	}
	want, _ := toldByANode(keys, genuine)
	for way, show := range map[string]func(){
		"photo":  func() { phone.Upload(chromium.CSS("#picture"), filepath.Join(dir, "photo.jpg")) },
		"camera": func() { phone.Click(chromium.CSS("#scan")) },
	} {
		phone.Open(saved)
		staysPut := phone.StaysPut(chromium.CSS("#scan"))
		show()
		staysPut("while the " + way + " is read")

		phone.Await(`document.querySelector("#answer .box")?.checkVisibility()`)
		if got := phone.Eval(shownAnswer); got != want {
			t.Errorf("by %s: %s", way, got)
		}
		staysPut("after the " + way)
	}
	printtest.Save(t, "pocket.png", phone.Screenshot())

	portal := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if w.Header().Set("Cache-Control", "no-store"); r.URL.Path == "/pocket" {
			w.Write(page)
			return
		}
		w.Header().Set("Content-Type", "text/javascript")
		io.WriteString(w, Worker)
	}))
	defer portal.Close()
	phone.Open(portal.URL + "/pocket")
	phone.Await(`document.querySelector("#kept:not(:empty)")?.checkVisibility()`)
	phone.Open(saved)
	portal.Close()

	phone.Open(portal.URL + "/pocket")
	if answerTo(phone, genuine) != want {
		t.Error("the page does not work once its portal is gone")
	}
}
