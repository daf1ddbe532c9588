package cmd

import (
	"regexp"
	"strconv"
	"strings"
	"testing"
)

// measuredRow is a row of a table in Measuring.
type measuredRow struct {
	value   string // of the first column after its name
	command string // the last one above it
}

// measuredRows returns the rows by their names.
func measuredRows(t *testing.T) map[string]measuredRow {
	t.Helper()
	rows, command := map[string]measuredRow{}, ""
	for line := range strings.Lines(readTop(t, measuringPage)) {
		if cells := cellsOf(line); len(cells) > 1 {
			rows[cells[0]] = measuredRow{cells[1], command}
		} else if strings.HasPrefix(line, "    ") {
			command = strings.TrimSpace(line)
		}
	}
	return rows
}

// cellsOf returns nil for a line that is no row of a table.
func cellsOf(line string) (cells []string) {
	line = strings.TrimSpace(line)
	if !strings.HasPrefix(line, "|") {
		return nil
	}
	for cell := range strings.SplitSeq(line[1:len(line)-1], "|") {
		cells = append(cells, strings.TrimSpace(cell))
	}
	return cells
}

// tableUnder returns the rows of the table in a section of a page, without its head.
func tableUnder(t *testing.T, page, heading string) (rows [][]string) {
	t.Helper()
	_, section, _ := strings.Cut(strings.ReplaceAll(readTop(t, page), "\r", ""), "\n## "+heading+"\n")
	section, _, _ = strings.Cut(section, "\n## ")
	for line := range strings.Lines(section) {
		if cells := cellsOf(line); cells != nil {
			rows = append(rows, cells)
		}
	}

	const headRows = 2
	if len(rows) <= headRows {
		t.Fatalf("%s has no table under %q", page, heading)
	}
	return rows[headRows:]
}

func TestTheReadmesFiguresAreThoseMeasured(t *testing.T) {
	measured := measuredRows(t)
	for _, row := range tableUnder(t, "README.md", "Figures") {
		got := measuredRow{value: row[1], command: strings.Trim(row[2], "`")}
		if want := measured[row[0]]; got != want {
			t.Errorf("README.md has %q as %q, and %s as %q", row[0], got, measuringPage, want)
		}
	}
}

const hardwarePage = manualFolder + "province/installing.md"

func TestTheHardwareHasTheMeasuredMemory(t *testing.T) {
	sources := map[string]string{
		"a commune":                              "evening: anonymous memory of a commune",
		"a large ward":                           "rewrite: peak memory",
		"a host of 80 communes":                  "memory of the host in the evening",
		"each directory server, without backups": "evening: memory of a directory server",
	}

	measured := measuredRows(t)
	for _, row := range tableUnder(t, hardwarePage, "Hardware") {
		machine, memory, figure := row[0], row[3], row[5]
		want := ""
		if source, ok := sources[machine]; ok {
			want = measured[source].value
		}

		if figure != want {
			t.Errorf("%s: measured memory = %q, and %s has %q", machine, figure, measuringPage, want)
		} else if figure != "" && gigabytes(t, memory) < 2*gigabytes(t, figure) {
			t.Errorf("%s: %s is less than twice the measured %s", machine, memory, figure)
		}
	}
}

func TestTheHardwareHasTheDiskOfItsFormula(t *testing.T) {
	formula := regexp.MustCompile(`dossiers a day × (\S+) × years × (\S+) \+ (\d+)`)
	terms := formula.FindStringSubmatch(readTop(t, hardwarePage))
	if terms == nil {
		t.Fatalf("%s has no formula for the disk", hardwarePage)
	}

	const years = 5
	for _, row := range tableUnder(t, hardwarePage, "Hardware") {
		machine, dossiers, disk := row[0], row[1], strings.TrimSuffix(row[4], ", mirrored")
		if dossiers == "" {
			continue
		}

		need := numberIn(t, dossiers)*numberIn(t, terms[1])*years*numberIn(t, terms[2]) + numberIn(t, terms[3])
		if gigabytes(t, disk) < need {
			t.Errorf("%s: disk = %s, and the formula gives %.0f GB", machine, disk, need)
		}
	}
}

func numberIn(t *testing.T, text string) float64 {
	t.Helper()
	n, err := strconv.ParseFloat(strings.ReplaceAll(text, ",", ""), 64)
	if err != nil {
		t.Fatal(err)
	}
	return n
}

// gigabytes reads a size such as "1,200 MiB".
func gigabytes(t *testing.T, size string) float64 {
	t.Helper()
	number, unit, _ := strings.Cut(size, " ")
	factor, known := map[string]float64{"MB": 1e-3, "MiB": (1 << 20) / 1e9, "GB": 1, "TB": 1e3}[unit]
	if !known {
		t.Fatalf("%q has no known unit", size)
	}
	return numberIn(t, number) * factor
}
