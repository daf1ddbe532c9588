package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestSetupTakesTheOfficesThatItGivesAsExamples(t *testing.T) {
	line := argumentsOf("setup --lang en --data DIR/data --kit DIR/kit --province H32 --offices", "DIR", shortTemp(t))
	_, _, errs := typed(t, append(line, "H32.22651")...)
	_, example, _ := strings.Cut(errs, "as in ")
	example, _, _ = strings.Cut(example, "\n")

	if _, _, errs = typed(t, append(line, example)...); !strings.Contains(errs, "give --admin") {
		t.Errorf("--offices %q: %s", example, errs)
	}
}

func TestSetupShowsWhatItHasUnderstoodOfAList(t *testing.T) {
	const line = "setup --lang en --data DIR/data --kit DIR/kit --means H15.103=closed " +
		"--province ../../node/integration/migrate/testdata/co-quan-dak-lak.csv"
	_, _, errs := typed(t, argumentsOf(line, "DIR", shortTemp(t))...)

	for _, want := range []string{"H15.02 department open Sở Nội vụ", "H15.103 commune closed", "give --offices"} {
		if !strings.Contains(strings.Join(strings.Fields(errs), " "), want) {
			t.Errorf("%q is not in %s", want, errs)
		}
	}
}

func TestSetupChecksItsAnswersBeforeItMakesAnything(t *testing.T) {
	dir := shortTemp(t)
	noError(t, os.MkdirAll(filepath.Join(dir, "used", "host", "H32.01"), 0o700))
	const good = "setup --lang en --data DIR/data --kit DIR/kit --offices H32.22366 --admin Hoa --address 127.0.0.1 "
	for line, want := range map[string]string{
		good:                                                   "give --backups",
		good + "--offices Atlantis":                            "type one word of its name",
		good + "--offices Trang":                               "H32.22366",
		good + "--offices H32.99999":                           "is no open office",
		good + "--admin NAME":                                  "full name of a person",
		good + "--address 203.0.113.7":                         "needs --domain",
		good + "--domain not_a_domain":                         "--domain",
		good + "--acme https://127.0.0.1/dir":                  "need --domain",
		good + "--domain a.test --acme yes":                    "https address",
		good + "--domain a.test --certificate DIR/c":           "--certificate",
		good + "--trusted-proxies all":                         "proxy's own address",
		good + "--port 80":                                     "from 1024",
		good + "--kit DIR/used":                                "not there yet",
		good + "--kit DIR/data/kit":                            "outside",
		good + "--backups here":                                "full path",
		good + "--backups DIR/used":                            "is not empty",
		good + "--backups DIR/data/b":                          "apart from the data",
		good + "--backups DIR/kit":                             "from the kit",
		good + "--backups DIR/b --signatory hoa":               "another person",
		good + "--backups DIR/b --signatory An,Ba":             "one name for each office",
		good + "--data DIR/used":                               "has data already",
		"join --lang en --data DIR/data motcua-join1.AAAAAAAA": "neither a whole token",
	} {
		if code, _, errs := typed(t, argumentsOf(line, "DIR", dir)...); code == 0 || !strings.Contains(errs, want) {
			t.Errorf("%s: exit %d, %q; want %q", line, code, errs, want)
		}
	}
	if left, _ := os.ReadDir(dir); len(left) != 1 {
		t.Errorf("the folder has %v, want only what it had", left)
	}
}
