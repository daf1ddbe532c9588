package casework_test

import (
	"bytes"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/consultation"
	"motcua/node/casework/counter"
	"motcua/node/dossier"
	"motcua/node/dossier/indicator"
	"motcua/node/integration/dataset"
	"motcua/node/oversight/statistics"
	"motcua/node/store/blob"
	"motcua/node/testkit/officetest"
	"motcua/replication"
)

// database follows a node as an export does, and keeps the last row of each table.
type database struct {
	node   *officetest.Node
	cursor string
	rows   map[string]string // by table and column
}

func follow(n *officetest.Node) *database { return &database{node: n, rows: map[string]string{}} }

func (db *database) update() map[string]string {
	for more := true; more; {
		b := officetest.MustOf(next(db.node, dataset.Request{
			Purpose: dataset.Register, Recipient: "Sở", Basis: "Luật", Cursor: db.cursor,
		}))
		db.cursor, more = b.Cursor, b.More
		for _, table := range b.Tables {
			for _, row := range table.Rows {
				for i, c := range table.Columns {
					db.rows[table.Name+"."+c.Name] = row.Value(i)
				}
			}
		}
	}
	return db.rows
}

// has checks pairs of a column of ho_so and its value; "*" is any but null.
func (db *database) has(t *testing.T, pairs ...string) {
	t.Helper()
	rows := db.update()
	for pair := range slices.Chunk(pairs, 2) {
		if got, ok := rows["ho_so."+pair[0]]; !ok || got != pair[1] && (pair[1] != "*" || got == "") {
			t.Errorf("%s is %q, want %q", pair[0], got, pair[1])
		}
	}
}

// receivedElsewhere is a birth that the island has received for the commune, where it arrives a day later.
func receivedElsewhere(t *testing.T) (p *officetest.Province, root dossier.State, part digest.Digest) {
	p = officetest.NewProvince(t).WithFields()
	root = p.Offices[officetest.Island].ReceivesBirth()
	p.Now = p.Now.AddDate(0, 0, 1)
	p.Carry()
	return p, root, root.Children[0].ID
}

func TestTheOfficeInChargeExportsItsOwnDecision(t *testing.T) {
	for words, outcome := range map[string]dossier.Outcome{
		"Phê duyệt": dossier.Approved, "Không chấp thuận": dossier.Rejected,
	} {
		t.Run(words, func(t *testing.T) {
			p, _, part := receivedElsewhere(t)
			n, officer, ctx := p.Offices[officetest.Commune], p.Officer(officetest.Commune), t.Context()
			here, there := follow(n), follow(p.Offices[officetest.Island])
			here.has(t, "ma_trang_thai", "processing", "ket_qua", "", "ma_co_quan_dang_xu_ly", string(n.Code),
				"han_giai_quyet", "*", "han_giai_quyet", there.update()["ho_so.han_giai_quyet"])

			p.Now = p.Now.Add(time.Hour)
			result := &blob.Upload{Name: "kết quả.pdf", Body: bytes.NewReader(officetest.PDF)}
			officetest.Must(t, n.Acts.FinishStep(ctx, officer, part, "", ""),
				n.Acts.Decide(ctx, officer, part, outcome, "Lý do", result, ""))
			here.has(t, "ma_trang_thai", "decided", "ket_qua", words, "ly_do", "Lý do", "ngay_quyet_dinh", "*",
				"ngay_giai_quyet_xong", "")

			officetest.Must(t, n.Acts.Report(ctx, officer, part, "", ""))
			p.Carry()
			here.has(t, "ma_trang_thai", "reported", "ngay_giai_quyet_xong", "*", "ma_co_quan_dang_xu_ly", "")
			p.Now = p.Now.Add(time.Hour)
			counted := n.CheckFigures(statistics.Query{From: n.Today(), To: n.Today(), Requests: true})
			if counted[indicator.Settled] != 1 {
				t.Errorf("its figures: %v", counted)
			}
			theirs := there.update()
			for _, column := range []string{
				"ho_so.ket_qua", "ho_tich.ket_qua", theirs["ho_so.bang_to_khai"] + ".ket_qua", "ho_so.ngay_hen_tra",
				"ho_so.han_giai_quyet", "ho_so.tien_do", "ho_so.so_phut_giai_quyet", "phan_viec.han_xu_ly",
			} {
				if here.rows[column] != theirs[column] || theirs[column] == "" {
					t.Errorf("%s is %q here, and %q at the receiving office", column, here.rows[column], theirs[column])
				}
			}
		})
	}
}

func TestWhatWasSentBackOrCalledOffIsNotOverdueForEver(t *testing.T) {
	p, _, part := receivedElsewhere(t)
	n := p.Offices[officetest.Commune]
	wants := []dossier.Want{officetest.NoPlan}
	officetest.Must(t, n.Acts.SendBack(t.Context(), p.Officer(n.Code), part, wants, "", ""))
	follow(n).has(t, "trang_thai", "Trả lại để yêu cầu bổ sung", "ket_qua", "", "ly_do", wants[0].Reason,
		"han_giai_quyet", "", "ngay_giai_quyet_xong", "", "ngay_hen_tra", "*")

	p, root, _ := receivedElsewhere(t)
	island := p.Offices[officetest.Island]
	officetest.Must(t, island.Endings.Discontinue(t.Context(), p.Officer(island.Code), root.Chain,
		dossier.Duplicate, "Trùng", ""))
	p.Carry()
	follow(p.Offices[officetest.Commune]).has(t, "ma_trang_thai", "stopped", "ly_do", "Trùng",
		"ngay_giai_quyet_xong", "*")
}

func TestARequestThatWasTakenBackIsNotOpenForEver(t *testing.T) {
	p := officetest.NewProvince(t).WithFields()
	island := p.Offices[officetest.Island]
	island.ReceivesBirth()
	db := follow(island)
	if end := db.update()["phan_viec.ngay_xong"]; end != "" {
		t.Errorf("on its way, it has ended at %s", end)
	}
	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{officetest.Commune: officetest.Island})
	p.Book.Revoke(replication.Name(officetest.Commune), p.Now)
	officetest.Must(t, island.Liaison.TakeBackStranded(t.Context()))
	if db.update()["phan_viec.ngay_xong"] == "" {
		t.Error("taken back, it has no end")
	}
}

func TestAnOfficeOnTheRouteExportsItsDecisionAndItsRecall(t *testing.T) {
	for _, last := range []bool{true, false} {
		p := officetest.NewProvince(t)
		p.DecidesTwice = !last
		_, _, _, asked := p.WithFields().UnderWay()
		p.Carry()
		here := follow(p.Offices[officetest.District])
		here.has(t, "ma_trang_thai", "requested", "han_giai_quyet", "*")
		p.Decided(asked.ID)
		p.Carry()
		settled := map[bool]string{true: "*"}[last]
		here.has(t, "ket_qua", "Phê duyệt", "bi_thu_hoi", "false", "ngay_giai_quyet_xong", settled,
			"han_giai_quyet", settled)
		p.Recalls(asked.ID)
		here.has(t, "bi_thu_hoi", "true")
	}
}

func TestTheDueDateCountsTheStepsOfTheReceivingOffice(t *testing.T) {
	p := officetest.NewProvince(t).WithFields()
	route := &p.Procedures[0].Route
	*route = slices.Insert(slices.Clone(*route), 2, directory.Step{
		ID: "book", Name: directory.Text{VI: "Vào sổ"}, Kind: directory.StepCheck, Office: officetest.Island, Budget: 1,
	})
	island := p.Offices[officetest.Island]
	officetest.MustOf(island.Reception.Receive(t.Context(), p.Officer(island.Code), counter.Visit{
		Procedure: "1.001776", InCharge: officetest.Commune,
		Applicant: dossier.Applicant{Name: "Trần Thị Sáu", Identity: "056150000123"},
	}, ""))
	p.Carry()
	here, theirs := follow(p.Offices[officetest.Commune]), follow(island).update()
	here.has(t, "ngay_hen_tra", theirs["ho_so.ngay_hen_tra"])
	if here.rows["phan_viec.han_xu_ly"] >= theirs["ho_so.ngay_hen_tra"] {
		t.Errorf("the part is due with the dossier: %s", here.rows["phan_viec.han_xu_ly"])
	}
}

func TestAnotherVersionMakesAllRowsAgain(t *testing.T) {
	p, _, _ := receivedElsewhere(t)
	n, r := p.Offices[officetest.Commune], dataset.Request{Purpose: dataset.Statistics}
	r.Cursor = officetest.MustOf(next(n, r)).Cursor
	for version, want := range map[string]int{"": 0, "later": 1} {
		src := dataset.Source{Env: n.Env, Ledger: &n.Ledger, Looks: &n.Looks, Version: version}
		if got := officetest.MustOf(src.Next(t.Context(), r)).Dossiers; got != want {
			t.Errorf("version %q exports %d dossiers, want %d", version, got, want)
		}
	}
}

func TestTheLastActIsNotDatedByAWrongClockBeforeIt(t *testing.T) {
	p := officetest.NewProvince(t).WithFields()
	n, officer, ctx := p.Offices[officetest.Commune], p.Officer(officetest.Commune), t.Context()
	chain := n.ChainOf(p.Accepted(p.HandedIn(p.Citizen("anh"))))
	p.Now = p.Now.AddDate(0, 0, 10)
	officetest.Must(t, n.Acts.FinishStep(ctx, officer, chain, "", "a"))
	p.Now = p.Now.AddDate(0, 0, -10)
	officetest.Must(t, n.Acts.Forward(ctx, officer, chain, "", "b"))
	if got := follow(n).update()["ho_so.ngay_cap_nhat"]; !strings.HasPrefix(got, string(n.Today())) {
		t.Errorf("the act of %s is exported as of %q", n.Today(), got)
	}
}

func TestADossierSentOnPaperIsExportedWithItsHolder(t *testing.T) {
	p := officetest.NewProvince(t).WithFields()
	p.Book.Remove(replication.Name(officetest.Commune))
	island := p.Offices[officetest.Island]
	root := island.ReceivesBirth()
	db := follow(island)
	db.has(t, "ma_co_quan_dang_xu_ly", string(island.Code))

	on := consultation.On{Actor: p.Officer(island.Code), Chain: root.Chain}
	to := consultation.Addressee{Name: "UBND xã", Day: island.Acts.NextDay(2)}
	officetest.Must(t, island.Liaison.Dispatch(t.Context(), on, to, "Tờ khai"))
	db.has(t, "ma_trang_thai", "waiting", "ma_co_quan_dang_xu_ly", string(officetest.Commune),
		"noi_giu_ho_so_giay", to.Name)
}
