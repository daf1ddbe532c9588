//go:build e2e && unix

package export

import (
	"fmt"
	"os/exec"
	"strings"
	"testing"

	"motcua/cmd/bench/scratchpg"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/testkit/officetest"
)

// roles are a database as the manual sets it up: one role owns it, and each office signs in by its own.
type roles struct {
	*officetest.Province
	owner   testDB
	offices map[directory.OfficeCode]testDB
}

func loginOf(c directory.OfficeCode) string {
	return strings.ToLower(strings.ReplaceAll(string(c), ".", "_"))
}

// signIn is a database as a role sees it that is no superuser.
func signIn(t *testing.T, s *scratchpg.Server, login, database string) testDB {
	to := strings.TrimSuffix(strings.Replace(s.URL, "//motcua:", "//"+login+":", 1), "postgres") + database
	return testDB{t, to, []string{"psql", "-XAtq", "-v", "ON_ERROR_STOP=1", to}}
}

func newRoles(p *officetest.Province, s *scratchpg.Server, database string) roles {
	root := signIn(p.T, s, "motcua", "postgres")
	r := roles{p, signIn(p.T, s, database, database), map[directory.OfficeCode]testDB{}}
	root.ask(fmt.Sprintf("CREATE ROLE %s LOGIN PASSWORD '%s'; CREATE DATABASE %[1]s OWNER %[1]s", database, s.Password))
	for code := range p.Offices {
		root.ask(fmt.Sprintf("CREATE ROLE %s LOGIN PASSWORD '%s'", database+loginOf(code), s.Password))
		r.offices[code] = signIn(p.T, s, database+loginOf(code), database)
	}
	return r
}

func (r roles) admit(role, office directory.OfficeCode) string {
	return fmt.Sprintf("SELECT motcua_admit((current_user || '%s')::name, '%s')", loginOf(role), office)
}

func (r roles) guard() {
	r.owner.ask(Guard)
	for code := range r.offices {
		r.owner.ask(r.admit(code, code))
	}
}

func (r roles) export(offices ...directory.OfficeCode) (unguarded bool) {
	r.T.Helper()
	for _, code := range offices {
		unguarded = exported(r.Offices[code], r.offices[code].to, register).Unguarded
	}
	return unguarded
}

// try runs statements that may be refused, and returns what the client says.
func (db testDB) try(statements string) string {
	cmd := exec.Command("psql", "-XAtq", db.to)
	cmd.Stdin = strings.NewReader(statements + ";\n")
	said, _ := cmd.CombinedOutput()
	return string(said)
}

// trespasses are what an office (ME) may not do to the rows of another (OWN).
const trespasses = `
	UPDATE ho_so SET trang_thai = 'x' WHERE OWN;
	UPDATE ho_so SET nguon = ME, ma_co_quan = ME WHERE OWN;
	UPDATE bao_tro_xa_hoi SET nguon = ME WHERE OWN;
	UPDATE giay_to SET nguon = ME WHERE OWN;
	UPDATE qua_trinh_xu_ly SET nguon = ME WHERE OWN AND ma_co_quan = nguon;
	INSERT INTO ho_so (id_ho_so, nguon) SELECT 'x', nguon FROM dong_bo WHERE OWN;
	INSERT INTO ho_so (id_ho_so, nguon) SELECT id_ho_so, ME FROM ho_so ON CONFLICT (id_ho_so) DO UPDATE SET nguon = ME;
	UPDATE dong_bo SET vi_tri = 'x' WHERE OWN;
	UPDATE dong_bo SET muc_dich = 'survey';
	DELETE FROM tu_dien;
	TRUNCATE ho_so;
	DROP TABLE ho_so;
	SELECT motcua_define('theirs', '[{"cot": "a", "kieu": "text"}]');
	SELECT motcua_define('ho_so', '[{"cot": "a", "kieu": "text, DISABLE ROW LEVEL SECURITY"}]');
	ALTER TABLE ho_so DISABLE ROW LEVEL SECURITY;
	INSERT INTO motcua_admitted SELECT session_user, nguon FROM dong_bo WHERE OWN;
	SELECT motcua_admit(session_user, nguon) FROM dong_bo WHERE OWN;
	CREATE TEMP TABLE motcua_admitted AS SELECT session_user AS login, nguon AS office FROM dong_bo;
	DELETE FROM ho_so WHERE OWN`

// keepsRows has the other offices try to change what the commune has exported of its own work.
func (r roles) keepsRows() {
	r.T.Helper()
	own := fmt.Sprintf("nguon = '%s'", commune)
	all := fmt.Sprintf(`SELECT * FROM ho_so WHERE %s ORDER BY 1; SELECT * FROM bao_tro_xa_hoi WHERE %[1]s ORDER BY 1;
		SELECT * FROM giay_to WHERE %[1]s ORDER BY 1; SELECT * FROM dong_bo WHERE %[1]s; SELECT * FROM tu_dien ORDER BY 1;
		SELECT * FROM qua_trinh_xu_ly WHERE %[1]s AND ma_co_quan = nguon ORDER BY 1; SELECT * FROM theirs`, own)
	r.owner.ask("CREATE TABLE theirs (nguon text, id_ho_so text); INSERT INTO theirs VALUES ('a')")
	before := r.owner.ask(all)
	for _, code := range []directory.OfficeCode{district, island} { // one works on the dossier, and one does not
		said := r.offices[code].try(strings.NewReplacer("OWN", own, "ME", "'"+string(code)+"'").Replace(trespasses))
		if strings.Contains(said, "syntax") || r.owner.ask(all) != before {
			r.T.Fatalf("%s has changed rows of the commune, or did not try:\n%s", code, said)
		}
	}
	r.owner.expect("SELECT DISTINCT muc_dich FROM dong_bo", "register")
}

// sums writes a query for the checksum of each table. It leaves out who has exported a row, for under the guard an
// office's own row stays.
const sums = `SELECT DISTINCT format($$SELECT md5(string_agg(r, '' ORDER BY r))
	FROM (SELECT (to_jsonb(t) - 'nguon' - 'thu_hang')::text r FROM %I t) rows;$$, bang)
	FROM tu_dien WHERE bang <> 'dong_bo'`

func TestTheGuard(t *testing.T) {
	s := startPostgres(t)
	t.Run("offices write the same rows, and none of another", func(t *testing.T) {
		p := officetest.NewProvince(t).WithFields()
		guarded, open := newRoles(p, s, "a"), newRoles(p, s, "b")
		guarded.guard()
		agree := func() {
			t.Helper()
			for _, code := range []directory.OfficeCode{district, commune, island} {
				if exported(p.Offices[code], open.owner.to, register); guarded.export(code) {
					t.Error("an admitted office is warned")
				}
			}
			all := open.owner.ask(sums)
			guarded.owner.expect(all, open.owner.ask(all))
		}
		_, _, h, asked := p.UnderWay()
		p.Offices[island].ReceivesBirth()
		p.Carry()
		agree()
		p.Decided(asked.ID)
		p.Carry()
		must(t, p.Offices[commune].Acts.Return(t.Context(), p.Officer(commune), h.State.Chain, dossier.AtDesk, "r"))
		agree()
		guarded.owner.ask("DROP TABLE qua_trinh_xu_ly")
		agree()
		guarded.keepsRows()
		refused(t, newJob(p.Offices[commune], guarded.offices[island].to, register), "own role")
	})

	t.Run("a correction removes rows that another office has written", func(t *testing.T) {
		r := newRoles(officetest.NewProvince(t).WithOfficialForms(), s, "rows")
		r.guard()
		testRows(t, r.Province, r.owner, func(c directory.OfficeCode) { r.export(c) })
	})

	t.Run("a schema that its offices own is guarded with its rows", func(t *testing.T) {
		p := officetest.NewProvince(t).WithFields()
		r, root := newRoles(p, s, "c"), signIn(t, s, "motcua", "c")
		each := func(statement string) {
			for code := range p.Offices {
				root.ask(fmt.Sprintf(statement, "c"+loginOf(code)))
			}
		}
		each("GRANT c TO %s; ALTER ROLE %[1]s SET role = c")
		p.UnderWay()
		p.Carry()
		if r.export(commune) || !r.export(district) {
			t.Error("want a warning once a second office is there")
		}
		r.owner.ask(Guard)
		if said := r.owner.try(Guard); !strings.Contains(said, "c"+loginOf(island)) || strings.Contains(said, "ERROR") {
			t.Errorf("the owner is not told who can still change every row: %s", said)
		}
		if said := r.owner.try(r.admit(commune, commune)); !strings.Contains(said, "could lift the guard") {
			t.Errorf("a member of the owner is admitted: %s", said)
		}
		p.Offices[commune].ReceivesBirth()
		r.export(commune) // still as the owner, and with another table
		each("REVOKE c FROM %s; ALTER ROLE %[1]s RESET role")
		refused(t, newJob(p.Offices[commune], r.offices[commune].to, register), "motcua_admit")
		r.guard()
		if said := r.owner.try(Guard); strings.Contains(said, "WARNING") {
			t.Errorf("the owner is warned without cause: %s", said)
		}
		p.Offices[commune].ReceivesBirth()
		if report := exported(p.Offices[commune], r.offices[commune].to, register); report.Whole || report.Dossiers != 1 {
			t.Errorf("it does not go on where it was: %+v", report)
		}
		r.keepsRows()
	})

	t.Run("a successor is admitted for the closed office", func(t *testing.T) {
		const heir = officetest.Successor
		p := officetest.NewProvince(t).WithFields()
		p.UnderWay()
		p.Carry()
		p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{commune: heir})
		r := newRoles(p, s, "d")
		r.guard()
		r.export(commune)
		p.HandOver(commune, heir)
		p.Carry()
		refused(t, newJob(p.Offices[heir], r.offices[heir].to, register), "motcua_admit('d"+loginOf(heir))
		r.owner.ask(r.admit(heir, commune))
		r.export(heir)
		r.owner.expect("SELECT nguon FROM ho_so", string(heir))
	})
}
