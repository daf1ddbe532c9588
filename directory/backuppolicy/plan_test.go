package backuppolicy

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/replication"
)

// twoTiers has three servers, and 80 offices below one centre, each at the address that host gives.
func twoTiers(host func(i int) string) Province {
	p := Province{Above: func(directory.OfficeCode) directory.OfficeCode { return "H32.0" }}
	for i := range 3 {
		p.Servers = append(p.Servers, directory.Member{Name: fmt.Sprint("dir-", i), Addr: fmt.Sprintf("dir-%d.vn:1", i)})
	}
	for i := range 81 {
		p.Nodes = append(p.Nodes, directory.Node{
			Office: directory.OfficeCode(fmt.Sprint("H32.", i)), Addr: fmt.Sprintf("%s:%d", host(i), i), Enrolled: int64(i),
		})
	}
	return p
}

func ownMachine(i int) string { return fmt.Sprintf("office-%d.vn", i) }

func load(p Plan) map[replication.Name]int {
	wards := map[replication.Name]int{}
	for _, c := range p {
		if len(c.Guardians) > 0 {
			wards[c.Guardians[0]]++
		}
	}
	return wards
}

func TestNoNodeGuardsMoreThanItsShare(t *testing.T) {
	p := twoTiers(ownMachine)
	before := p.Plan()
	wards := load(before)
	if wards["H32.0"] != DefaultShare || min(wards["dir-0"], wards["dir-1"], wards["dir-2"]) < 15 {
		t.Errorf("wards: %v", wards)
	}
	p.Nodes = append(p.Nodes, directory.Node{Office: "H32.00", Addr: "late.vn:1", Enrolled: 100})
	for office, c := range p.Plan() {
		if old, was := before[office]; was && !slices.Equal(old.Guardians, c.Guardians) {
			t.Errorf("a later office moves %s from %v to %v", office, old.Guardians, c.Guardians)
		}
	}
	p.Policy = Policy{Share: 3, All: []replication.Name{"H32.1", "H32.2"}}
	if wards := load(p.Plan()); wards["H32.0"] != 3 || wards["H32.1"] != 3 || wards["H32.2"] != 3 {
		t.Errorf("with a share of 3: %v", wards)
	}
}

func TestAGuardianIsOnAnotherServer(t *testing.T) {
	p := twoTiers(func(int) string { return "DIR-0.vn" })
	p.Policy.Chosen = map[directory.OfficeCode]replication.Name{"H32.5": "dir-0", "H32.6": "H32.7"}
	for office, c := range p.Plan() {
		if got := slices.Sorted(slices.Values(c.Guardians)); !slices.Equal(got, []replication.Name{"dir-1", "dir-2"}) {
			t.Errorf("%s: %v", office, c.Guardians)
		}
	}
	if p.Servers = p.Servers[:1]; len(load(p.Plan())) > 0 {
		t.Errorf("all on one server: %v", load(p.Plan()))
	}
	p.Policy.Stores, p.Policy.All = []Store{{Name: "s3:main"}}, []replication.Name{"s3:main"}
	if wards := load(p.Plan()); wards["s3:main"] != 81 {
		t.Errorf("with a store: %v", wards)
	}
	if wards := load(twoTiers(func(int) string { return "127.0.0.1" }).Plan()); wards["H32.0"] != DefaultShare {
		t.Errorf("a trial on loopback: %v", wards)
	}
}

func TestABackupMovesOnlyWhereItMust(t *testing.T) {
	c := Choice{Guardians: []replication.Name{"H32.0", "dir-1"}}
	named := Choice{Guardians: c.Guardians, Named: true}
	got := []replication.Name{c.Wanted("dir-1"), c.Wanted("H32.9"), named.Wanted("dir-1"), Choice{}.Wanted("dir-1")}
	if !slices.Equal(got, []replication.Name{"", "H32.0", "H32.0", ""}) {
		t.Errorf("%q", got)
	}
}

func TestTheAnnexShowsNoSecret(t *testing.T) {
	store := `{"stores": [{"name": "s3:main", "server": %q, "secret": %q}]}`
	for body, want := range map[string]string{
		fmt.Sprintf(store, "https://s3.vn/b", "deposit:A"):           "",
		fmt.Sprintf(store, "https://s3.vn/b", "hunter2"):             "anybody can read",
		fmt.Sprintf(store, "https://a:hunter2@s3.vn/b", "deposit:A"): "anybody can read",
		fmt.Sprintf(store, "https://s3.vn", "deposit:A"):             "HOST/BUCKET",
		`{"all": ["s3:main"]}`:                                       "no store",
		`{"share": -1}`:                                              "from 1 to",
	} {
		found := Lint([]byte(body), catalogue.Tables{})
		said := fmt.Sprint(found)
		if (want == "") != (found == nil) || !strings.Contains(said, want) || strings.Contains(said, "hunter2") {
			t.Errorf("%s: %s, want %q", body, said, want)
		}
	}
}
