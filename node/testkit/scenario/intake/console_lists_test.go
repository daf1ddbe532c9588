package intake_test

import (
	"fmt"
	"strings"
	"testing"

	"motcua/directory/catalogue"
	"motcua/node/office/console"
)

func TestTheAnnexOfListsIsLinted(t *testing.T) {
	for change, want := range map[string]string{
		`"code": "22366", "other_names": ["Lộc Thọ"], "source": "NQ 1"`: "",
		`"code": "22366", "other_names": ["Lộc Thọ"]`:                   "changes[0]",
		`"code": "22366", "end": true, "source": "NQ 1"`:                "end",
	} {
		f, err := console.ReadAnnex("a.json",
			[]byte(`{"annex": "lists", "body": {"changes": [{"list": "communes", `+change+`}]}}`))
		if err != nil {
			t.Fatal(err)
		}
		found := console.AnnexFindings([]console.AnnexFile{f}, catalogue.Tables{})
		if (len(found) == 0) != (want == "") || !strings.Contains(fmt.Sprintf("%#v", found), want) {
			t.Errorf("%s: %#v, want %q", change, found, want)
		}
	}
}
