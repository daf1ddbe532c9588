package taxoffice

import (
	"bytes"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"motcua/crypto/xades"
	"motcua/node/base/probe"
	"motcua/node/payment/receipt"
	"motcua/node/testkit/mock/taxmock"
	"motcua/node/testkit/mock/trustmock"
)

func signedSummary(t *testing.T) []byte {
	now := time.Date(2027, 1, 4, 17, 0, 0, 0, time.UTC)
	key := trustmock.RSA()
	chain := trustmock.NewAuthority(trustmock.ECDSA(), func() time.Time { return now }).Issue("", key).Chain
	file, err := receipt.Summary{
		Day: "2027-01-04", Number: 2, Issuer: receipt.Party{TaxCode: "0000000000"},
		Lines: []receipt.Line{{Ref: receipt.Ref{Series: "27TAA", Number: 1}, Amount: 8000}},
	}.XML(xades.Signer{Key: key, Chain: chain, At: now}.Sign)
	if err != nil {
		t.Fatal(err)
	}
	return file
}

func TestASummaryGoesInAnEnvelopeOrBare(t *testing.T) {
	file := signedSummary(t)
	for sender, pending := range map[string]string{"V0000000000001": Received, "": ""} {
		var taken [][]byte
		s := httptest.NewServer(&taxmock.Office{
			Faults: []taxmock.Fault{taxmock.Pending, taxmock.WrongAnswer, taxmock.Refusing, taxmock.None, taxmock.None},
			Take:   func(_ string, b []byte) { taken = append(taken, b) },
		})
		for i, want := range []string{pending, "", Refused, Accepted, Accepted} {
			a, err := Gateway{URL: s.URL, Sender: sender}.Send(t.Context(), file)
			if a.Status != want || (err != nil) != (want == "") || want == Refused && !strings.Contains(a.Text, "Chứng thư") {
				t.Errorf("sender %q, attempt %d: %+v, %v", sender, i, a, err)
			}
		}
		if s.Close(); len(taken) != 1 || !bytes.Contains(file, taken[0]) {
			t.Errorf("sender %q: the tax office has %q", sender, taken)
		}
	}
}

func TestTheMockRefusesWhatTheFormatDoesNotAllow(t *testing.T) {
	file, s := signedSummary(t), httptest.NewServer(&taxmock.Office{Take: func(string, []byte) {}})
	defer s.Close()
	for old, wrong := range map[string]string{
		"04/01/2027": "2027-01-04", "<BSLThu>1</BSLThu>": "", "<DVTTe>VND</DVTTe>": "", "NNT>": "TCThu>",
		"#rsa-sha256": "#ecdsa-sha256", "SigningCertificate>": "SigningCertificateV2>",
	} {
		altered := bytes.ReplaceAll(file, []byte(old), []byte(wrong))
		if a, err := (Gateway{URL: s.URL, Sender: "K0000000000"}).Send(t.Context(), altered); a.Status != Refused {
			t.Errorf("%s for %s: %+v, %v", wrong, old, a, err)
		}
	}
	g := Gateway{URL: s.URL, Sender: "0000000000"}
	if a, _ := g.Send(t.Context(), file); a.Status != Refused || g.Validate() == nil {
		t.Errorf("a sender without its letter: %+v", a)
	}
}

const answerForm = `<TDiep><TTChung><MLTDiep>%s</MLTDiep><MTDTChieu>id</MTDTChieu></TTChung><DLieu>%s</DLieu></TDiep>`

func TestAnswersAreReadByTheirContent(t *testing.T) {
	for _, c := range []struct {
		kind, data string
		want       Answer
	}{
		{"204", "<TBao><DLTBao><LTBao>2</LTBao><MGDDTu>G1</MGDDTu></DLTBao></TBao>", Answer{"", Accepted, "G1"}},
		{"204", "<TBao><DLTBao><LTBao>2</LTBao><KQKTra>0</KQKTra></DLTBao></TBao>", Answer{"", Refused, ""}},
		{"-1", "<MLoi>7</MLoi><MTa>Sai\n&lt;thẻ&gt;</MTa>", Answer{"", Refused, "7; Sai <thẻ>"}},
		{"999", "<TBao></TBao>", Answer{}},
	} {
		got, err := readAnswer(fmt.Appendf(nil, answerForm, c.kind, c.data), "id")
		if got != c.want || (err != nil) != (c.want == Answer{}) {
			t.Errorf("%s: %+v, %v", c.data, got, err)
		}
	}
}

func FuzzAnAnswerIsAboutItsMessage(f *testing.F) {
	f.Add(fmt.Appendf(nil, answerForm, "999", "<TBao><TTTNhan>1</TTTNhan><DSLDo><LDo><MTa>a</MTa></LDo></DSLDo></TBao>"))
	f.Fuzz(func(t *testing.T, body []byte) {
		a, err := readAnswer(body, "id")
		if err == nil && !bytes.Contains(body, []byte("MTDTChieu")) || len([]rune(a.Text)) > maxReasons {
			t.Errorf("%+v", a)
		}
	})
}

func TestTheProbeSendsNoSummary(t *testing.T) {
	secret := filepath.Join(t.TempDir(), "token")
	if err := os.WriteFile(secret, []byte("hush"), 0o600); err != nil {
		t.Fatal(err)
	}
	refusing := http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusUnauthorized) })
	for _, c := range []struct {
		handler http.Handler
		up      bool
		want    probe.Verdict
	}{
		{&taxmock.Office{}, true, probe.Agrees}, {refusing, true, probe.Differs},
		{http.NotFoundHandler(), true, probe.Differs}, {&taxmock.Office{}, false, probe.Silent},
	} {
		s := httptest.NewServer(c.handler)
		found := Gateway{URL: s.URL, Secret: secret, Up: func() bool { return c.up }}.Probe(t.Context())
		if s.Close(); found[0].Verdict != c.want || strings.Contains(fmt.Sprint(found), "hush") {
			t.Errorf("%+v, want %s", found, c.want)
		}
	}
}
